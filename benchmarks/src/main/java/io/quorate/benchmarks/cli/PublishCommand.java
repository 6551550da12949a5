package io.quorate.benchmarks.cli;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RedactedRunCopy;
import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code quorate publish}: a run of this machine becomes a recorded one that the docs can cite. The
 * results page and the README's table are made from the recorded runs.
 */
@Command(name = "publish",
        header = "Copies finished runs to results/recorded/, and puts their figures into the docs.",
        synopsisHeading = "%nUsage: ",
        description = """

        Each published run gets a README.md with its tables, and is listed in
        docs/authors/RESULTS.md. The results page, docs/RESULTS.md, shows the most complete run of
        each kind, or the newest if several are equally complete. The project's README gets that
        page's summary. Without a RUN, the pages are regenerated from results/recorded/.
        """,
        footer = """

        Example:
          quorate publish results/runs/20261122T221530Z_quick_3f2c1ab_vm2""")
final class PublishCommand extends Verb {
    /** Where the recorded runs lie, from the project's directory. */
    static final String RECORDED = "results/recorded/";
    private static final String RESULTS = "docs/RESULTS.md";
    private static final String BEGIN = "<!-- figures of results/recorded, by quorate publish -->";
    private static final String END = "<!-- end of figures -->";

    @Parameters(arity = "0..*", paramLabel = "RUN", description = "Folders of finished runs.")
    private List<Path> runs = List.of();

    @Override
    public Integer call() throws IOException {
        final Path home = Path.of(System.getProperty("quorate.home", ""));
        final Path recorded = Files.createDirectories(home.resolve(RECORDED));
        final List<String> names = new ArrayList<>();
        for (final Map.Entry<Path, RecordedRun> run : openAll(recorded).entrySet()) {
            final Path to = run.getKey();
            RedactedRunCopy.copy(run.getValue(), to, home);
            names.add(to.getFileName().toString());
            out().println("recorded " + to);
        }
        final SortedMap<Path, String> pages = pages(home);
        for (final Map.Entry<Path, String> page : pages.entrySet()) {
            final Path file = page.getKey();
            if (!Files.exists(file) || !Files.readString(file).equals(page.getValue())) {
                AtomicFileWriter.replace(file, page.getValue());
                out().println("updated the figures in " + file);
            }
        }
        names.stream().filter(name -> !pages.get(home.resolve(RESULTS)).contains(name))
                .forEach(name -> out().println(name + " is not shown in " + RESULTS + ", which"
                        + " shows only the most complete 'peers' and 'experiment' run of each kind."
                        + " Its tables are in its own README.md."));
        out().println("The pages match the recorded runs.");
        out().flush();
        return ExitCode.OK;
    }

    /** Opens and checks all runs before any is copied, and returns them by their new folders. */
    private Map<Path, RecordedRun> openAll(final Path recorded) {
        final Map<Path, RecordedRun> opened = new LinkedHashMap<>();
        for (final Path run : runs) {
            final RecordedRun finished = RecordedRun.open(run);
            final Path to = recorded.resolve(finished.path().getFileName());
            if (Files.exists(to)) {
                throw new BadInputException(to + " already exists, and a published run is never"
                        + " overwritten");
            }
            if (opened.put(to, finished) != null) {
                throw new BadInputException("the run " + to.getFileName() + " is named twice;"
                        + " name it only once");
            }
        }
        return opened;
    }

    /** Returns the text of each page with figures, generated from the recorded runs. */
    static SortedMap<Path, String> pages(final Path home) throws IOException {
        final List<RunSummary> newestFirst = new ArrayList<>();
        try (Stream<Path> runs = Files.list(home.resolve(RECORDED))) {
            runs.filter(Files::isDirectory).sorted(Comparator.reverseOrder())
                    .forEach(run -> newestFirst.add(new RunSummary(run)));
        }
        final SortedMap<Path, String> pages = new TreeMap<>();
        final List<RecordedRun> opened = newestFirst.stream().map(RunSummary::run).toList();
        put(pages, home.resolve("README.md"), ResultsPage.summary(opened, ""));
        pages.put(home.resolve(RESULTS), ResultsPage.of(opened));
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
                    + "' after it; add both lines to mark where the figures go");
        }
        return text.substring(0, begin) + BEGIN + "\n\n" + figures + "\n" + text.substring(end);
    }
}
