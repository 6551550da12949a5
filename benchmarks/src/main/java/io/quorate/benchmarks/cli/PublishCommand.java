package io.quorate.benchmarks.cli;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RedactedRunCopy;
import io.quorate.results.stats.FigureFormat;
import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code quorate publish}: a run of this machine becomes a recorded one that the docs can cite, and
 * the README's table if it has other systems beside Quorate.
 */
@Command(name = "publish",
        header = "Copies finished runs to results/recorded/, and puts their figures into the docs.",
        synopsisHeading = "%nUsage: ",
        description = """

        Each recorded run gets a README.md with its tables, docs/authors/RESULTS.md lists the runs,
        and the project's README has a short table of another system beside Quorate. All are made by
        this command, never typed. Without a run they are made again from what is recorded.
        """,
        footer = """

        Example:
          quorate publish results/runs/20261122T221530Z_quick_3f2c1ab_vm2""")
final class PublishCommand extends Verb {
    /** Where the recorded runs lie, from the project's directory. */
    static final String RECORDED = "results/recorded/";
    private static final String BEGIN = "<!-- figures of results/recorded, by quorate publish -->";
    private static final String END = "<!-- end of figures -->";
    private static final String OURS = "quorate-deployed";
    private static final String THEIRS = "aeron-cluster-deployed";

    /**
     * One row of the README's table.
     *
     * @param unit   what a figure is divided by to be shown
     * @param figure finds the figure of the named system
     */
    private record Row(String title, String durability, double unit,
            BiFunction<PeerSeries, String, Optional<Figure>> figure) {
    }

    @Parameters(arity = "0..*", paramLabel = "RUN", description = "Folders of finished runs.")
    private List<Path> runs = List.of();

    @Override
    public Integer call() throws IOException {
        final Path home = Path.of(System.getProperty("quorate.home", ""));
        final Path recorded = Files.createDirectories(home.resolve(RECORDED));
        for (final Path run : runs) {
            final RecordedRun finished = RecordedRun.open(run);
            final Path to = recorded.resolve(finished.path().getFileName());
            if (Files.exists(to)) {
                throw new BadInputException(to + " is there already; nothing recorded is written"
                        + " over");
            }
            RedactedRunCopy.copy(finished, to, home);
            out().println("recorded " + to);
        }
        for (final Map.Entry<Path, String> page : pages(home).entrySet()) {
            AtomicFileWriter.replace(page.getKey(), page.getValue());
            out().println("figures in " + page.getKey());
        }
        out().flush();
        return ExitCode.OK;
    }

    /** Returns the text of each page with figures, generated from the recorded runs. */
    static SortedMap<Path, String> pages(final Path home) throws IOException {
        final List<RunSummary> newestFirst = new ArrayList<>();
        try (Stream<Path> runs = Files.list(home.resolve(RECORDED))) {
            runs.filter(Files::isDirectory).sorted(Comparator.reverseOrder())
                    .forEach(run -> newestFirst.add(new RunSummary(run)));
        }
        final SortedMap<Path, String> pages = new TreeMap<>();
        put(pages, home.resolve("README.md"), readmeTable(newestFirst));
        put(pages, home.resolve("docs/authors/RESULTS.md"), newestFirst.stream()
                .map(run -> "- [" + run.name() + "](../../" + RECORDED + run.name() + ")\n")
                .collect(Collectors.joining()));
        newestFirst.forEach(run -> pages.put(home.resolve(RECORDED + run.name() + "/README.md"),
                run.markdown().strip() + "\n"));
        return pages;
    }

    private static void put(final Map<Path, String> pages, final Path page, final String figures)
            throws IOException {
        pages.put(page, withFigures(page, Files.readString(page), figures));
    }

    /** Returns {@code text} with the part between the two markers replaced by {@code figures}. */
    static String withFigures(final Path page, final String text, final String figures) {
        final int begin = text.indexOf(BEGIN);
        final int end = text.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new BadInputException(page + " has no line '" + BEGIN + "' with a line '" + END
                    + "' after it, between which the figures belong");
        }
        return text.substring(0, begin) + BEGIN + "\n\n" + figures + "\n" + text.substring(end);
    }

    /**
     * Formats the README's table: Quorate compared with Aeron Cluster, with a process for each
     * node. Each row comes from the first of {@code runs} that has both systems.
     */
    static String readmeTable(final List<RunSummary> runs) {
        final TextTable table = new TextTable().left("").right("Quorate").right("Aeron Cluster")
                .right("Quorate relative to Aeron Cluster").left("links");
        rows().forEach(row -> runs.stream()
                .filter(run -> run.setting("durability").equals(row.durability))
                .flatMap(run -> cells(row, run).stream()).findFirst().ifPresent(table::row));
        return table.markdown() + "\nBrackets hold the 95 % interval of a figure, which is then"
                + " the geometric mean of the forks.\n";
    }

    private static List<Row> rows() {
        final List<Row> rows = new ArrayList<>();
        for (final String durability : List.of("page-cache", "fsync")) {
            for (final int payload : List.of(32, 1024)) {
                final String what = (payload == 32 ? "32 B, " : "1 KiB, ") + durability + ": ";
                rows.add(new Row(what + "p50 in us, one at a time", durability, 1e3,
                        (run, peer) -> run.figure(peer, payload, 1, Statistic.P50)));
                rows.add(new Row(what + "commits/s, 1,024 outstanding", durability, 1,
                        (run, peer) -> run.figure(peer, payload, 1024, Statistic.THROUGHPUT)));
            }
        }
        rows.add(new Row("failover after `kill -9`, timeout 500 ms: p50 in ms", "page-cache", 1e6,
                (run, peer) -> run.medianFailover(peer, "common")));
        return rows;
    }

    private static Optional<List<String>> cells(final Row row, final RunSummary run) {
        final PeerSeries series = new PeerSeries(run.series());
        // A latency log's name leaves out links=loopback, and older runs state no links at all.
        final Links unnamed =
                run.setting(Links.KEY).isEmpty() ? Links.LOOPBACK_64K : Links.LOOPBACK;
        return row.figure.apply(series, OURS).flatMap(ours -> row.figure.apply(series, THEIRS)
                .map(theirs -> List.of(
                        "[" + row.title + "](" + PublishCommand.RECORDED + run.name() + ")",
                        FigureFormat.of(ours.interval().dividedBy(row.unit)),
                        FigureFormat.of(theirs.interval().dividedBy(row.unit)),
                        FigureFormat.of(ours.over(theirs)),
                        ours.series().params().getOrDefault(Links.KEY, unnamed.label()))));
    }
}
