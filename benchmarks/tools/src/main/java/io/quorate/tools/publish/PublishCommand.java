package io.quorate.tools.publish;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.host.Environment;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RedactedRunCopy;
import io.quorate.results.run.RunInfo;
import io.quorate.results.view.Pivot;
import io.quorate.results.view.PivotPlots;
import io.quorate.results.view.PivotTables;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * tables of the docs are made from the recorded runs.
 */
@Command(name = "publish",
        header = "Copies finished runs to results/recorded/, and puts their figures into the docs.",
        synopsisHeading = "%nUsage: ",
        description = """

        Each recorded run gets a README.md with its tables. results/published.toml names the run
        behind each table of the docs, and a page marks where that table goes. The project's
        README gets a summary of the named runs; where they disagree, it shows the one that is
        least favourable to Quorate. Without a RUN, only the pages are written again.
        """,
        footer = """

        Example:
          quorate publish results/runs/20261122T221530Z_quick_3f2c1ab_vm2""")
public final class PublishCommand extends Verb {
    /** Where the recorded runs lie, from the project's directory. */
    static final String RECORDED = "results/recorded/";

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
        final PublishedRuns shown = PublishedRuns.read(home);
        for (final Map.Entry<Path, String> page : pages(home, shown).entrySet()) {
            final Path file = page.getKey();
            if (!Files.exists(file) || !Files.readString(file).equals(page.getValue())) {
                AtomicFileWriter.replace(file, page.getValue());
                out().println("updated the figures in " + file);
            }
        }
        shown.all().forEach(run -> names.remove(run.path().getFileName().toString()));
        names.forEach(name -> out().println("No page shows " + name + " until you name it in "
                + PublishedRuns.FILE + ". Its tables are in its own README.md."));
        shown.all().stream().map(ComparedSystems::new)
                .filter(systems -> !systems.peers().isEmpty() && !systems.isFair())
                .forEach(systems -> out().println("WARNING: the README leaves out "
                        + systems.run().path().getFileName() + ", because it shows only runs on"
                        + " hosts, with sound links and the same timeouts for all systems."));
        Headline.without(shown.all()).forEach(title -> out().println("WARNING: the README has no"
                + " row for the " + title + ", because no published run has that figure."));
        if (shown.commits().size() > 1) {
            out().println("WARNING: the pages mix runs of the commits "
                    + String.join(", ", shown.commits()) + ".");
        }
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

    /** Returns the text of each page with figures, and of each recorded run's README. */
    static SortedMap<Path, String> pages(final Path home, final PublishedRuns shown)
            throws IOException {
        final SortedMap<Path, String> pages = new TreeMap<>();
        try (Stream<Path> docs = Files.walk(home.resolve("docs"))) {
            for (final Path page : Stream.concat(Stream.of(home.resolve("README.md")),
                    docs.filter(file -> file.toString().endsWith(".md"))).toList()) {
                final String text = Files.readString(page);
                if (PageFigures.hasMarks(text)) {
                    pages.put(page, new PageFigures(shown, page).fill(text));
                }
            }
        }
        try (Stream<Path> runs = Files.list(home.resolve(RECORDED))) {
            runs.filter(Files::isDirectory).map(RecordedRun::open).forEach(run -> {
                pages.put(run.path().resolve("README.md"), readMe(run));
                if (run.peerTables().isEmpty()) {
                    new PivotPlots(Pivot.of(List.of(run))).together().stream().limit(1).forEach(
                            plot -> pages.put(run.path().resolve(PageFigures.PICTURE),
                                    plot.svg(2)));
                }
            });
        }
        return pages;
    }

    private static String readMe(final RecordedRun run) {
        final Environment where = run.environment();
        return "# " + run.path().getFileName() + "\n\n" + where.fact("cpu", "model") + ", "
                + where.fact("cpu", "logical_count") + " processors, hypervisor: "
                + where.fact("host", "hypervisor") + ", JDK " + where.fact("jvm", "version") + ", `"
                + RunInfo.shellCommand(run.info().commandLine()) + "`\n\n"
                + (!run.peerTables().isEmpty() ? "```\n" + run.peerTables().strip() + "\n```\n"
                        : new PivotTables(Pivot.of(List.of(run)))
                                .render(PivotTables.Format.MARKDOWN)
                                + RunNotes.of(run).stream().map(note -> "\nNote: " + note + ".\n")
                                        .collect(Collectors.joining()));
    }
}
