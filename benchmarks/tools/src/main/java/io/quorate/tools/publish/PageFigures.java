package io.quorate.tools.publish;

import io.quorate.results.Links;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.host.Environment;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.peers.WorkloadPlot;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.RunJournal;
import io.quorate.results.run.RunView;
import io.quorate.results.view.Figures;
import io.quorate.results.view.Pivot;
import io.quorate.results.view.PivotPlots;
import io.quorate.results.view.PivotTables;
import io.quorate.server.cli.BadInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fills the places that a page has marked for figures. A mark names one of the
 * {@link PublishedRuns}, and gets its tables. {@code NAME picture} gets only the picture of
 * intervals, {@code summary} the README's table, and {@code machines} what all runs ran on.
 */
final class PageFigures {
    /** The picture of a run, which is drawn anew with the pages. */
    static final String PICTURE = "report.svg";

    private static final String END = "<!-- end of figures -->";
    private static final Pattern BEGIN =
            Pattern.compile("<!-- figures: (.+?), by quorate publish -->");

    private final PublishedRuns runs;
    private final Path page;

    PageFigures(final PublishedRuns runs, final Path page) {
        this.runs = runs;
        this.page = page;
    }

    static boolean hasMarks(final String text) {
        return BEGIN.matcher(text).find();
    }

    /** Returns the page's text with what stands between each pair of marks replaced. */
    String fill(final String text) {
        final StringBuilder filled = new StringBuilder();
        final String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        final Matcher begin = BEGIN.matcher(text);
        int at = 0;
        while (begin.find(at)) {
            final int end = text.indexOf(END, begin.end());
            if (end < 0 || hasMarks(text.substring(begin.end(), end))) {
                throw new BadInputException(page + " has no line '" + END + "' after '"
                        + begin.group() + "'; add it to mark where those figures end");
            }
            filled.append(text, at, begin.end())
                    .append(("\n\n" + figures(begin.group(1))).replace("\n", lineEnd));
            at = end;
        }
        return filled.append(text, at, text.length()).toString();
    }

    private String figures(final String mark) {
        final List<String> paragraphs = switch (mark) {
            case "summary" -> summary();
            case "machines" -> List.of(machines());
            default -> mark.endsWith(" picture")
                    ? intervalsPicture(named(mark.replace(" picture", ""))) : tables(named(mark));
        };
        return paragraphs.stream().map(each -> each.strip() + "\n\n").collect(Collectors.joining());
    }

    private List<String> summary() {
        final List<String> text = new ArrayList<>();
        text.add(Headline.table(runs.all(), this::link).markdown());
        runs.all().stream().map(ComparedSystems::new).forEach(systems -> new WorkloadTables(systems)
                .notSustained().map(note -> (systems.setting("durability").equals("fsync") ? "With"
                        : "Without") + " `fsync`: " + note).forEach(text::add));
        return text;
    }

    private RecordedRun named(final String name) {
        if (!runs.byName().containsKey(name)) {
            throw new BadInputException(page + " asks for the figures '" + name + "', but "
                    + PublishedRuns.FILE + " names no run for them; add the line " + name
                    + " = \"FOLDER\" there");
        }
        return runs.byName().get(name);
    }

    private List<String> tables(final RecordedRun run) {
        final List<String> text = new ArrayList<>(switch (run.info().name()) {
            case CommitTables.RUN -> commits(new ComparedSystems(run));
            case FailoverTable.RUN -> failovers(new ComparedSystems(run));
            case WorkloadTables.RUN -> workloads(new ComparedSystems(run));
            default -> intervals(run);
        });
        text.add("[The run](" + link(run) + ") on " + processor(run.environment())
                + (run.info().commandLine().getFirst().matches("quick|run|peers")
                        ? ": `" + RunInfo.shellCommand(run.info().commandLine()) + "`" : "."));
        return text;
    }

    private List<String> intervals(final RecordedRun run) {
        final List<String> text = new ArrayList<>(intervalsPicture(run));
        text.add(new PivotTables(new Pivot(Figures.of(List.of(run)), RunView.NONE))
                .render(PivotTables.Format.MARKDOWN));
        RunNotes.of(run).forEach(note -> text.add("Note: " + note + "."));
        return text;
    }

    private List<String> intervalsPicture(final RecordedRun run) {
        return new PivotPlots(Pivot.of(List.of(run))).together().stream().limit(1)
                .map(plot -> "![" + plot.title() + "](" + link(run) + "/" + PICTURE + ")").toList();
    }

    private static List<String> commits(final ComparedSystems systems) {
        final CommitTables tables = new CommitTables(systems);
        final List<String> text = new ArrayList<>();
        for (final int payload : tables.values("payload")) {
            for (final int window : tables.values("window")) {
                final String load = window == 1 ? "one at a time (lower is better)" : String.format(
                        Locale.ROOT, "%,d outstanding (more commits are better)", window);
                text.add(String.format(Locale.ROOT, "Commands of %,d bytes, %s:", payload, load));
                text.add(tables.table(payload, window).markdown());
            }
        }
        return withNotes(text, systems, systems.compilersNote().stream());
    }

    private static List<String> failovers(final ComparedSystems systems) {
        final FailoverTable table = new FailoverTable(systems);
        final String caption = "The median failover in ms (lower is better), from " + table.trials()
                + " trials in each cell, with a timeout of " + systems.timeoutMs()
                + " ms:";
        return withNotes(List.of(caption, table.medians().markdown(), "The longest failover in ms:",
                table.longest().markdown()), systems, table.notes().stream());
    }

    private List<String> workloads(final ComparedSystems systems) {
        final WorkloadTables tables = new WorkloadTables(systems);
        final List<String> text = new ArrayList<>(
                List.of(WorkloadTables.SUSTAINED_CAPTION, tables.sustained().markdown()));
        tables.workloads().stream().map(workload -> WorkloadPlot.of(tables, workload))
                .forEach(plot -> text.addAll(picture(systems.run(), plot.id(), plot.title())));
        return withNotes(text, systems, tables.notes().stream());
    }

    private static List<String> withNotes(final List<String> tables, final ComparedSystems systems,
            final Stream<String> notes) {
        final List<String> text = new ArrayList<>(tables);
        text.add(Stream.concat(Stream.of(ComparedSystems.describe(systems.setting("durability"))),
                notes).collect(Collectors.joining(" ")));
        RunJournal.read(systems.run().path()).failures()
                .forEach(failure -> text.add("Note: " + failure.note() + "."));
        return text;
    }

    private String machines() {
        return "The runs measured commit " + String.join(" and commit ", runs.commits()) + ", on "
                + joined(runs.all().stream().flatMap(run -> Stream.concat(
                        Stream.of(run.environment()), run.environment().hosts().stream()))
                        .map(PageFigures::machine), " and on ")
                + ". Links: " + joined(runs.all().stream()
                        .flatMap(run -> NetworkSetup.statedLinks(run).stream())
                        .map(Links::description), "; ")
                + ". Versions: " + joined(runs.all().stream().map(ComparedSystems::new)
                        .flatMap(PageFigures::versions), ", ") + ".";
    }

    private static Stream<String> versions(final ComparedSystems systems) {
        return systems.peers().stream().flatMap(peer -> systems.version(peer).stream()
                .map(version -> ComparedSystems.title(peer) + " " + version));
    }

    private static String joined(final Stream<String> words, final String between) {
        return words.distinct().collect(Collectors.joining(between));
    }

    private static String machine(final Environment of) {
        return of.fact("cpu", "logical_count") + " processors (" + processor(of) + ") with JDK "
                + of.fact("jvm", "version");
    }

    /** A virtual machine may give only the family as its model, so the speed tells them apart. */
    private static String processor(final Environment of) {
        final String megahertz = of.fact("cpu", "nominal_mhz").replaceFirst("\\..*", "");
        return of.fact("cpu", "model")
                + (megahertz.equals(Environment.UNKNOWN) ? "" : " at " + megahertz + " MHz");
    }

    /** Returns nothing if the run has no such picture. */
    private List<String> picture(final RecordedRun run, final String id, final String title) {
        return Files.exists(run.path().resolve(id + ".svg"))
                ? List.of("![" + title + "](" + link(run) + "/" + id + ".svg)") : List.of();
    }

    private String link(final RecordedRun run) {
        return page.toAbsolutePath().normalize().getParent()
                .relativize(run.path().toAbsolutePath().normalize()).toString().replace('\\', '/');
    }
}
