package io.quorate.results.page;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import io.quorate.results.Links;
import io.quorate.results.ResultsException;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonTable;
import io.quorate.results.compare.DisplayUnit;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.compare.NoiseTable;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.compare.SummaryTable;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.Series;
import io.quorate.results.run.Trial;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes one page of HTML that holds everything about some runs and needs nothing else: figures
 * with their data and the command that made each, the verdicts, the environment. It opens from a
 * file, without a network. The chart library comes from its own artifact when a page is written.
 */
public final class HtmlReport {
    private static final String CHARTS = "/META-INF/resources/webjars/echarts/";
    private static final double NOISY_PERCENT = 1;
    private static final double PRESSED_PERCENT = 20;

    private final List<RecordedRun> runs;

    private HtmlReport(final List<RecordedRun> runs) {
        this.runs = runs;
    }

    /**
     * Creates a report on the finished runs in {@code folders}, in order. The first run is the
     * baseline.
     *
     * @throws ResultsException if a folder holds no complete run
     */
    public static HtmlReport of(final List<Path> folders) {
        return new HtmlReport(folders.stream().map(RecordedRun::open).toList());
    }

    /** Returns the report's default path: {@code report.html} with the first run. */
    public Path place() {
        final Path first = runs.get(0).path();
        return runs.get(0).isOfPlainJmh() ? first.resolveSibling("report.html")
                : first.resolve("report.html");
    }

    /** Returns the number of figures in the report. */
    public int figures() {
        return data().size();
    }

    /** Returns the HTML anchors of the report's figures. */
    public List<String> ids() {
        return data().stream().map(ReportChart::id).toList();
    }

    /** Returns the figures that can be drawn without a browser. */
    public List<Plot> plots() {
        return new RunPlotBuilder(runs).all();
    }

    private List<ReportChart> data() {
        final List<ReportChart> figures = new ArrayList<>();
        plots().forEach(plot -> figures.add(ReportChart.of(plot, ReportLabels.commands(runs))));
        figures.addAll(new RunPlotBuilder(runs).opening().size(),
                new ReportOverview(runs).charts());
        figures.addAll(new HeadlineCharts(runs).all());
        figures.addAll(new TrialCharts(runs).all());
        figures.addAll(new ThroughputAndLatencyCharts(runs).all());
        return figures;
    }

    /**
     * Writes the report to {@code file}. Replaces an older report there, which can be made again
     * from its data.
     */
    public void write(final Path file) {
        final Map<String, Object> page = new LinkedHashMap<>();
        page.put("title", runs.size() == 1 ? runs.get(0).info().name()
                : String.join(" / ", runs.stream().map(run -> run.info().name()).toList()));
        page.put("answer", new ReportOverview(runs).answer());
        page.put("tables", tables(runs));
        page.put("figures", data());
        page.put("environment", runs.stream().map(HtmlReport::environment).toList());
        page.put("caveats", caveats(runs));
        write(file, page);
    }

    static void write(final Path file, final Map<String, Object> page) {
        final String html = resource("/io/quorate/results/report.html")
                .replace("/*STYLE*/", resource("/io/quorate/results/report.css"))
                .replace("/*CHARTS*/", charts())
                .replace("/*SCRIPT*/", resource("/io/quorate/results/report.js"))
                .replace("/*DATA*/", Json.text(page).replace("<", "\\u003c"));
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
        } catch (final IOException e) {
            throw new ResultsException("cannot create the folder for " + file + ": "
                    + Json.reason(e), e);
        }
        AtomicFileWriter.replace(file, html);
    }

    /** Returns the unmodified source of the chart library. */
    private static String charts() {
        return resource(CHARTS + version() + "/echarts.min.js");
    }

    private static String version() {
        return resource("/io/quorate/results/echarts.version").strip();
    }

    private static String resource(final String path) {
        try (InputStream in = HtmlReport.class.getResourceAsStream(path)) {
            if (in == null) {
                throw new IllegalStateException(path + " is not on the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + path, e);
        }
    }

    /** Returns text tables of each run's figures and noise, and of each run against the first. */
    private static List<Map<String, String>> tables(final List<RecordedRun> runs) {
        final List<Map<String, String>> tables = new ArrayList<>();
        for (final RecordedRun run : runs) {
            if (!run.peerTables().isEmpty()) {
                tables.add(table("The systems of " + run.info().name() + " side by side",
                        run.peerTables().strip(), ReportLabels.commands(List.of(run))));
            }
            tables.add(table("All figures of " + run.info().name(),
                    SummaryTable.render(run.series()), ReportLabels.commands(List.of(run))));
            final String noise = NoiseTable.render(run);
            if (!noise.isEmpty()) {
                tables.add(table("Disturbances in " + run.info().name(), noise,
                        ReportLabels.commands(List.of(run))));
            }
        }
        for (final RecordedRun other : runs.subList(1, runs.size())) {
            tables.add(table(other.info().name() + " compared with " + runs.get(0).info().name(),
                    comparison(runs.get(0), other),
                    RunInfo.shellCommand(List.of("compare", runs.get(0).path().toString(),
                            other.path().toString()))));
        }
        return tables;
    }

    private static Map<String, String> table(final String title, final String text,
            final String command) {
        final Map<String, String> table = new LinkedHashMap<>();
        table.put("title", title);
        table.put("text", text);
        table.put("command", command);
        return table;
    }

    private static String comparison(final RecordedRun a, final RecordedRun b) {
        try {
            return ComparisonTable.render(Comparison.of(a, b, Comparison.Options.DEFAULT));
        } catch (final ResultsException e) {
            return "not compared: " + e.getMessage();
        }
    }

    /** A run's settings and machine. */
    private static Map<String, Object> environment(final RecordedRun run) {
        final Map<String, Object> environment = new LinkedHashMap<>();
        environment.put("name", run.info().name());
        environment.put("folder", run.path().getFileName().toString());
        environment.put("commit", run.info().git().label());
        environment.put("started", run.info().startedUtc());
        environment.put("finished", run.info().finishedUtc());
        environment.put("command", ReportLabels.commands(List.of(run)));
        environment.put("settings", run.info().settings());
        environment.put("noise", run.info().noise());
        environment.put("sections", run.environment().sections());
        return environment;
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
            RunNotes.untimed(run).ifPresent(note -> caveats.add(name + ": " + note + "."));
        }
        return caveats;
    }

    private static Optional<Double> over(
            final RecordedRun run, final String noise, final double limit) {
        return Optional.ofNullable(run.info().noise().get(noise))
                .filter(percent -> percent > limit);
    }

    /** A bar chart for each headline: its medians with their intervals, by run and parameters. */
    private static final class HeadlineCharts {
        private final List<RecordedRun> runs;

        HeadlineCharts(final List<RecordedRun> runs) {
            this.runs = runs;
        }

        List<ReportChart> all() {
            final Map<String, List<Map<String, Object>>> bars = new LinkedHashMap<>();
            final Map<String, DisplayUnit> scales = new LinkedHashMap<>();
            for (final RecordedRun run : runs) {
                for (final Series series : run.series()) {
                    if (series.metric().isAverage() || series.metric().quantiles().size() > 1) {
                        final String title = series.title() + " " + series.metric().name();
                        final DisplayUnit scale = scales.computeIfAbsent(title,
                                first -> DisplayUnit.of(series.metric().unit(),
                                        series.observations().quantile(0.5)));
                        bars.computeIfAbsent(title, first -> new ArrayList<>())
                                .add(bar(run, series, scale));
                    }
                }
            }
            final List<ReportChart> charts = new ArrayList<>();
            bars.forEach((title, of) -> charts.add(new ReportChart(
                    "headline-" + title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"),
                    "headline", title + ": medians",
                    "Lines are 95 % intervals across forks; a single fork has no interval.",
                    ReportLabels.commands(runs),
                    Map.of("bars", of, "unit", scales.get(title).symbol()))));
            return charts;
        }

        private Map<String, Object> bar(final RecordedRun run, final Series series,
                final DisplayUnit scale) {
            final Map<String, Object> bar = new LinkedHashMap<>();
            final String name = (ReportLabels.name(runs, run)
                    + ReportLabels.varying(run, series.benchmark(), series.params())).strip();
            bar.put("name", name.isEmpty() ? run.info().name() : name);
            final Interval median = series.figure(0.5)
                    .orElse(Interval.unbounded(series.observations().quantile(0.5)))
                    .dividedBy(scale.size());
            bar.put("value", ReportLabels.round(median.estimate()));
            bar.put("text", FigureFormat.of(median));
            bar.put("forks", series.observations().forks());
            if (median.isBounded() && median.low() < median.high()) {
                bar.put("low", ReportLabels.round(median.low()));
                bar.put("high", ReportLabels.round(median.high()));
            }
            return bar;
        }
    }
}
