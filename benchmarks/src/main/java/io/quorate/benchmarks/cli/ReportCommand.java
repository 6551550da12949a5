package io.quorate.benchmarks.cli;

import io.quorate.results.compare.RunNotes;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.run.EarlierRuns;
import io.quorate.results.run.Figure;
import io.quorate.results.run.ForkLedger;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunView;
import io.quorate.results.view.Figures;
import io.quorate.results.view.Pivot;
import io.quorate.results.view.PivotTables;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate report}: tables and pictures of recorded runs. */
@Command(name = "report",
        header = "Prints a table of recorded runs, and writes their pictures and an HTML page.",
        synopsisHeading = "%nUsage: ",
        description = """

        The table goes to the standard output. The pictures are SVG files beside the page, named
        like it: one with all metrics, and one that is 85 mm wide for each. If you name several
        runs, "run" is one more parameter, and the page compares them with the first.
        """,
        footer = """

        Examples:
          quorate report
          quorate report --x check.interval --lines nodes --format latex
          quorate report --metric 'failover,failover p90' --where nodes=5 --format csv
          quorate report results/runs/A results/runs/B --out ab.html""")
final class ReportCommand extends Verb {
    @Option(names = "--x", paramLabel = "KEY", description = "The parameter along the x axis.")
    private String x;

    @Option(names = "--lines", paramLabel = "KEY", split = ",",
            description = "The parameters that tell curves apart, and the columns of the table.")
    private List<String> lines = List.of();

    @Option(names = "--metric", paramLabel = "NAME", split = ",",
            description = "The figures to show, such as 'failover p99' or 'latency'.")
    private List<String> metrics = List.of();

    @Option(names = "--where", paramLabel = "KEY=V1,V2",
            description = "Shows only the cells with one of these values.")
    private List<String> where = List.of();

    @Option(names = "--format", paramLabel = "FORMAT", defaultValue = "text",
            description = "text (the default), markdown, latex or csv.")
    private String format;

    @Option(names = "--out", paramLabel = "FILE",
            description = "The page to write; default: report.html in the first run's folder.")
    private Path file;

    @Parameters(arity = "0..*", paramLabel = "RUN",
            description = "Folders of runs, or JSON files of JMH; default: the latest run.")
    private List<Path> named = List.of();

    @Override
    public Integer call() {
        final PivotTables.Format form = Stream.of(PivotTables.Format.values())
                .filter(each -> each.name().equalsIgnoreCase(format)).findFirst()
                .orElseThrow(() -> new BadInputException("--format must be text, markdown, latex or"
                        + " csv, not '" + format + "'"));
        if (file != null && file.toString().matches("(?i).*\\.(tex|csv|md|svg|txt)")) {
            throw new BadInputException("--out names the HTML page; save the table with > " + file);
        }
        if (named.size() == 1 && EarlierRuns.isSweep(named.getFirst())) {
            IgnoredOptions.note(spec, "with a sweep, which has only a table", "--out");
            out().print(new PivotTables(pivot(EarlierRuns.sweep(named.getFirst()), RunView.NONE))
                    .render(form));
            out().flush();
            return ExitCode.OK;
        }
        final List<RecordedRun> runs = (named.isEmpty() ? List.of(latest()) : named).stream()
                .map(RecordedRun::openSoFar).toList();
        final List<Figure> all = Figures.of(runs);
        final HtmlReport report =
                new HtmlReport(runs, pivot(all, Pivot.viewOf(runs, all)).withCaveatsOf(runs));
        out().print(report.pivot().isEmpty() ? "" : new PivotTables(report.pivot()).render(form));
        out().flush();
        final PrintWriter words =
                form == PivotTables.Format.TEXT ? out() : spec.commandLine().getErr();
        runs.forEach(run -> RunNotes.of(run).forEach(note -> NarrowText.note(words,
                runs.size() == 1 ? note : run.folder().getFileName() + ": " + note)));
        final Path page = file == null ? report.place() : file;
        report.write(page).forEach(svg -> words.println("picture " + NarrowText.shortened(svg)));
        words.println("report  " + NarrowText.shortened(page));
        words.flush();
        return ExitCode.OK;
    }

    /** The run of a plan's file counts even while it is unfinished, as if a cell has failed. */
    private static Path latest() {
        final Path finished = RecordedRun.locate(RunRecorder.results().resolve("runs/latest"));
        return InterruptedRun.all(RunRecorder.results()).findFirst()
                .filter(run -> !run.isFinished() && !ForkLedger.read(run.path()).forks().isEmpty()
                        && Files.exists(run.path().resolve(RunFolder.PLAN)))
                .map(InterruptedRun::path).orElse(finished);
    }

    /** Typed axes replace both of the plan's. */
    private Pivot pivot(final List<Figure> all, final RunView ofPlan) {
        final boolean hasAxes = x != null || !lines.isEmpty();
        List<Figure> figures = all;
        for (final var wanted : GivenParameters.parse(where).entrySet()) {
            final String key = wanted.getKey();
            final List<String> values = figures.stream().flatMap(each -> valuesOf(each, key))
                    .distinct().toList();
            if (!values.containsAll(wanted.getValue())) {
                throw new BadInputException("--where " + key + "="
                        + String.join(",", wanted.getValue()) + " names a value that no cell has; "
                        + (values.isEmpty() ? "there is no parameter " + key
                                : "there are: " + String.join(", ", values)));
            }
            figures = figures.stream().filter(each -> valuesOf(each, key).findAny().isEmpty()
                    || valuesOf(each, key).anyMatch(wanted.getValue()::contains)).toList();
        }
        return new Pivot(figures, new RunView(hasAxes ? x : ofPlan.x(),
                hasAxes ? lines : ofPlan.lines(), metrics.isEmpty() ? ofPlan.metrics() : metrics,
                List.of()));
    }

    private static Stream<String> valuesOf(final Figure figure, final String key) {
        return Stream.ofNullable(key.equals("benchmark") ? figure.benchmark()
                : figure.rules().getOrDefault(key, figure.params().get(key)))
                .map(io.quorate.results.run.Parameters::brief);
    }
}
