package io.quorate.benchmarks.cli;

import io.quorate.results.Links;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.host.Environment;
import io.quorate.results.page.IntervalAnswer;
import io.quorate.results.page.WorkloadPlot;
import io.quorate.results.peers.CommitTables;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.peers.Headline;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.RunJournal;
import io.quorate.server.BadInputException;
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
    private static final String END = "<!-- end of figures -->";
    private static final Pattern BEGIN =
            Pattern.compile("<!-- figures: (.+?), by quorate publish -->");

    private final PublishedRuns runs;
    private final Path page;
    private final List<String> paragraphs = new ArrayList<>();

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
        paragraphs.clear();
        if (mark.equals("summary")) {
            summary();
        } else if (mark.equals("machines")) {
            machines();
        } else if (mark.endsWith(" picture")) {
            intervalsPicture(named(mark.replace(" picture", "")));
        } else {
            tables(named(mark));
        }
        return paragraphs.stream().map(each -> each + "\n\n").collect(Collectors.joining());
    }

    private void summary() {
        add(Headline.table(runs.all(), this::link).markdown());
        runs.all().stream().map(ComparedSystems::new).forEach(systems -> new WorkloadTables(systems)
                .notSustained().map(note -> (systems.setting("durability").equals("fsync") ? "With"
                        : "Without") + " `fsync`: " + note).forEach(this::add));
    }

    private RecordedRun named(final String name) {
        if (!runs.byName().containsKey(name)) {
            throw new BadInputException(page + " asks for the figures '" + name + "', but "
                    + PublishedRuns.FILE + " names no run for them; add the line " + name
                    + " = \"FOLDER\" there");
        }
        return runs.byName().get(name);
    }

    private void tables(final RecordedRun run) {
        switch (run.info().name()) {
            case CommitTables.RUN -> commits(new ComparedSystems(run));
            case FailoverTable.RUN -> failovers(new ComparedSystems(run));
            case WorkloadTables.RUN -> workloads(new ComparedSystems(run));
            default -> intervals(run);
        }
        add("[The run](" + link(run) + ") on " + processor(run.environment()) + ": `"
                + RunInfo.shellCommand(run.info().commandLine()) + "`");
    }

    private void intervals(final RecordedRun run) {
        intervalsPicture(run);
        add(answer(run).table().markdown());
        RunNotes.of(run).forEach(note -> add("Note: " + note + "."));
    }

    private IntervalAnswer answer(final RecordedRun run) {
        return IntervalAnswer.of(run).orElseThrow(() -> new BadInputException(page
                + " cannot show " + run.path().getFileName() + ", because pages show only runs of"
                + " quick, experiment --processes, peers, peers failover and peers ycsb"));
    }

    private void intervalsPicture(final RecordedRun run) {
        picture(run, answer(run).plot().id(), "Election latency, failover time, commit throughput"
                + " and needless elections, by heartbeat and by check interval");
    }

    private void commits(final ComparedSystems systems) {
        final CommitTables tables = new CommitTables(systems);
        for (final int payload : tables.values("payload")) {
            for (final int window : tables.values("window")) {
                add(String.format(Locale.ROOT, "Commands of %,d bytes, %s:", payload, window == 1
                        ? "one at a time (lower is better)" : String.format(Locale.ROOT,
                                "%,d outstanding (more commits are better)", window)));
                add(tables.table(payload, window).markdown());
            }
        }
        notes(systems, systems.compilersNote().stream());
    }

    private void failovers(final ComparedSystems systems) {
        final FailoverTable table = new FailoverTable(systems);
        add("The median failover in ms (lower is better), from " + table.trials() + " trials in"
                + " each cell, with a timeout of " + systems.setting("electionTimeoutMs") + " ms:");
        add(table.medians().markdown());
        add("The longest failover in ms:");
        add(table.longest().markdown());
        notes(systems, table.notes().stream());
    }

    private void workloads(final ComparedSystems systems) {
        final WorkloadTables tables = new WorkloadTables(systems);
        add(WorkloadTables.SUSTAINED_CAPTION);
        add(tables.sustained().markdown());
        tables.workloads().stream().map(workload -> WorkloadPlot.of(tables, workload))
                .forEach(plot -> picture(systems.run(), plot.id(), plot.title()));
        notes(systems, tables.notes().stream());
    }

    private void notes(final ComparedSystems systems, final Stream<String> notes) {
        add(Stream.concat(Stream.of(ComparedSystems.describe(systems.setting("durability"))), notes)
                .collect(Collectors.joining(" ")));
        RunJournal.read(systems.run().path()).failures()
                .forEach(failure -> add("Note: " + failure.note() + "."));
    }

    private void machines() {
        add("The runs measured commit " + String.join(" and commit ", runs.commits()) + ", on "
                + joined(runs.all().stream().flatMap(run -> Stream.concat(
                        Stream.of(run.environment()), run.environment().hosts().stream()))
                        .map(PageFigures::machine), " and on ")
                + ". Links: " + joined(runs.all().stream()
                        .flatMap(run -> NetworkSetup.statedLinks(run).stream())
                        .map(Links::description), "; ")
                + ". Versions: " + joined(runs.all().stream().map(ComparedSystems::new)
                        .flatMap(PageFigures::versions), ", ") + ".");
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

    private void picture(final RecordedRun run, final String id, final String title) {
        if (Files.exists(run.path().resolve(id + ".svg"))) {
            add("![" + title + "](" + link(run) + "/" + id + ".svg)");
        }
    }

    private String link(final RecordedRun run) {
        return page.toAbsolutePath().normalize().getParent()
                .relativize(run.path().toAbsolutePath().normalize()).toString().replace('\\', '/');
    }

    private void add(final String paragraph) {
        paragraphs.add(paragraph.strip());
    }
}
