package io.quorate.results.page;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Links;
import io.quorate.results.ResultsException;
import io.quorate.results.TextTable;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonSummary;
import io.quorate.results.compare.ComparisonTable;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.compare.NoiseTable;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.run.Figure;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.RunView;
import io.quorate.results.run.Trial;
import io.quorate.results.view.Figures;
import io.quorate.results.view.Pivot;
import io.quorate.results.view.PivotPlots;
import io.quorate.results.view.PivotTables;
import io.quorate.results.view.SamplePlots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.commons.io.IOUtils;
import org.apache.commons.text.StringEscapeUtils;

/**
 * Writes one page of HTML about some runs, which needs no script and no other file: the answer, the
 * pictures, all figures, and where they were measured. The first run is the baseline of the others.
 */
public record HtmlReport(List<RecordedRun> runs, Pivot pivot) {
    private static final double NOISY_PERCENT = 1;
    private static final double PRESSED_PERCENT = 20;

    /** A report that shows the runs as the first one's plan asks. */
    public HtmlReport(final List<RecordedRun> runs) {
        this(runs, Pivot.of(runs));
    }

    /** Returns the report's default path: {@code report.html} with the first run. */
    public Path place() {
        return runs.getFirst().folder().resolve("report.html");
    }

    /**
     * Writes the page, and beside it the pictures, whose names begin like its own. Returns those:
     * the one with all metrics first, and then one for each metric.
     */
    public List<Path> write(final Path file) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            AtomicFileWriter.replace(file, page(IOUtils.resourceToString(
                    "/io/quorate/results/report.css", StandardCharsets.UTF_8)));
        } catch (final IOException e) {
            throw AtomicFileWriter.unwritable(file, e);
        }
        final PivotPlots plots = new PivotPlots(pivot);
        final String stem = file.getFileName().toString().replaceFirst("(?i)\\.html?$", "");
        final Map<Path, String> pictures = new LinkedHashMap<>();
        plots.together().forEach(
                plot -> pictures.put(file.resolveSibling(stem + plot.id() + ".svg"), plot.svg(2)));
        plots.byMetric().forEach(plot -> pictures
                .put(file.resolveSibling(stem + "-" + plot.id() + ".svg"), plot.svg(1)));
        pictures.forEach(AtomicFileWriter::replace);
        return List.copyOf(pictures.keySet());
    }

    private String page(final String style) {
        final String title =
                String.join(" / ", runs.stream().map(run -> run.info().name()).toList());
        final StringBuilder page = new StringBuilder("<!doctype html>\n<html lang='en'>\n<meta"
                + " charset='utf-8'>\n<meta name='viewport' content='width=device-width'>\n"
                + tag("title", title) + "<style>\n" + style + "</style>\n" + tag("h1", title));
        runs.stream().skip(1).forEach(other -> page.append(comparison(other,
                each -> ComparisonSummary.sentences(each) + String.join("\n", each.caveats()))));
        page.append(tag("pre", pivot.isEmpty() ? "There are no figures yet."
                : new PivotTables(pivot).render(PivotTables.Format.TEXT)));
        new PivotPlots(pivot).together().forEach(plot -> page.append(plot.svg(3)));
        page.append(tag("h2", "What limits these figures"));
        runs.forEach(run -> RunNotes.of(run).stream().filter(note -> !run.warnings().contains(note))
                .forEach(note -> page.append(tag("p", run.info().name() + ": " + note + "."))));
        caveats(runs).forEach(caveat -> page.append(tag("p", caveat)));
        page.append(tag("h2", "Tails, phases and order"));
        new SamplePlots(runs).all().forEach(plot -> page.append("<figure>")
                .append(tag("figcaption", plot.title())).append(plot.svg(1)).append("</figure>"));
        runs.forEach(run -> page.append(details(run)));
        runs.stream().skip(1).forEach(other -> page
                .append(comparison(other, ComparisonTable::render)));
        return page.append("</html>\n").toString();
    }

    private String comparison(final RecordedRun other, final Function<Comparison, String> text) {
        final String title = tag("h2", "B is " + other.info().name() + " of "
                + other.info().startedUtc() + ", and A is " + runs.getFirst().info().name() + " of "
                + runs.getFirst().info().startedUtc());
        try {
            return title + tag("pre", !other.isFinished() || !runs.getFirst().isFinished()
                    ? "not compared: a run is INCOMPLETE"
                    : text.apply(Comparison.of(runs.getFirst(), other,
                            Comparison.Options.DEFAULT)));
        } catch (final ResultsException e) {
            return title + tag("p", "not compared: " + e.getMessage());
        }
    }

    private static String details(final RecordedRun run) {
        final RunInfo info = run.info();
        final TextTable facts = new TextTable().left("").left("fact").left("value");
        info.settings().forEach((name, value) -> facts.row("setting", name, value));
        info.noise().forEach((name, value) -> facts.row("noise", name, value));
        run.environment().sections().forEach((section, all) ->
                all.forEach((name, value) -> facts.row(section, name, value)));
        return tag("h2", "All figures of " + info.name())
                + tag("p", RunInfo.shellCommand(info.commandLine()) + ", at commit "
                        + info.git().label() + ", started " + info.startedUtc())
                + tag("pre", (run.peerTables() + "\n" + allFigures(run)).strip())
                + tag("pre", facts.toString());
    }

    /** Returns tables of every figure of a run, and of those without its disturbed samples. */
    public static String allFigures(final RecordedRun run) {
        final List<Figure> all = Figures.of(List.of(run));
        return new PivotTables(new Pivot(all, new RunView(null, List.of(),
                all.stream().map(Figure::label).distinct().toList(), List.of()))).text()
                + NoiseTable.render(run);
    }

    private static String tag(final String name, final String text) {
        return "<" + name + ">" + StringEscapeUtils.escapeHtml4(text) + "</" + name + ">\n";
    }

    /** The limits of these figures, a sentence each. */
    private static Set<String> caveats(final List<RecordedRun> runs) {
        final Set<String> caveats = new LinkedHashSet<>();
        if (runs.stream()
                .allMatch(run -> run.environment().hosts().isEmpty() && !run.isOfPlainJmh())) {
            caveats.add("All members ran on one machine, so no figure includes a real network.");
        }
        for (final RecordedRun run : runs) {
            final String name = run.info().name();
            run.warnings().forEach(note -> caveats.add(name + ": " + note + "."));
            if (run.isOfPlainJmh()) {
                continue;
            }
            NetworkSetup.statedLinks(run).forEach(links ->
                    caveats.add(name + " used the links " + links.label() + ": "
                    + links.description() + (run.series().stream().anyMatch(series -> series
                            .params().containsKey("transport.aeron.mtu"))
                                    ? ", but transport.aeron.mtu set their length." : ".")));
            if (!run.info().settings().containsKey(Links.KEY)) {
                caveats.add(name + " did not record its links; any UDP traffic used "
                        + Links.LOOPBACK_64K.description() + ".");
            }
            if (Boolean.TRUE.equals(run.info().git().dirty())) {
                caveats.add(name + " was built from a working tree with uncommitted changes.");
            }
            over(run, "steal_percent", NOISY_PERCENT).ifPresent(percent -> caveats.add(name
                    + ": the hypervisor took " + percent + " % of the processors' time."));
            over(run, "cpu_pressure_percent", PRESSED_PERCENT).ifPresent(percent -> caveats.add(
                    name + ": for " + percent + " % of the time, a task was waiting for a"
                            + " processor."));
            if (!run.environment().fact("host", "hypervisor").equals("none seen")) {
                caveats.add(name + " ran on a virtual machine, which may share its processors with"
                        + " others.");
            }
            run.trials().stream().filter(trial -> trial.flags().contains(Trial.FAILED)).findFirst()
                    .ifPresent(trial -> caveats.add(name + " has failed trials, which all figures"
                            + " leave out."));
        }
        return caveats;
    }

    private static Optional<Double> over(
            final RecordedRun run, final String noise, final double limit) {
        return Optional.ofNullable(run.info().noise().get(noise))
                .filter(percent -> percent > limit);
    }
}
