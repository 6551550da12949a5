package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.LoadParams;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.page.IntervalAnswer;
import io.quorate.results.run.RecordedRun;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate quick}: what the heartbeat and the check interval change, in minutes. */
@Command(name = "quick",
        header = "Shows what the heartbeat and the check interval change, in a few minutes.",
        synopsisHeading = "%nUsage: ",
        description = """
        Measures election time, failover time, commit throughput and needless elections, for three
        heartbeats and then for three check intervals. Three members run in one JVM, with Aeron
        UDP and mapped files. The result is a table, a picture and a report, in a folder under
        results/runs/.
        """,
        footer = """
        Next steps:
          quorate run FailoverTime -p check.interval=5ms,20ms      your own values, more trials
          quorate run DeployedFailover -p heartbeat=10ms,50ms      members as processes
          quorate run 'Floor|CommitThroughput' --config floor      the machine's limit, and fsync
          quorate tune                                             timeouts that are safe here""")
final class QuickCommand extends Verb {
    private static final List<Integer> INTERVALS_MS = List.of(2, 10, 50);
    private static final int HEARTBEAT_WITH_CHECKS_MS = 10;
    /** With one, a drift of the machine would look like the cost of an interval. */
    private static final int ROUNDS_OF_COMMITS = 3;

    @Option(names = "--smoke",
            description = "Only checks that everything works, in a minute. The figures are not"
            + " reliable.")
    private boolean isSmoke;

    @Option(names = "--resume", description = "Resumes an interrupted run with the same arguments."
            + " Completed forks are not run again.")
    private boolean isResumed;

    @Override
    public Integer call() {
        final List<BenchmarkCase> cases = new PlanResolver(new HostsOptions(), typed())
                .accept(cases(), GivenParameters.NONE);
        try (SharedJvm jvm = new SharedJvm(warmUp());
                PlanRunner runner = PlanRunner.open(MeasurementPlan.of(
                        isSmoke ? List.of("quick", "--smoke") : List.of("quick"),
                        new MeasurementPlan.Side(isSmoke ? "smoke" : "quick", cases, jvm)),
                        isResumed)) {
            runner.measure(ProgressLine.of(runner.forksLeft()).brief());
            print(runner.finish().get(0), out());
        }
        return ExitCode.OK;
    }

    /** Commits with and without checks, in turns, so that the compiled code suits both. */
    private List<BenchmarkCase> warmUp() {
        final List<BenchmarkCase> commits = cases(1, LoadParams.WARMUP_SECONDS / 4, 1)
                .filter(each -> !each.isOfTrials()).toList();
        final BenchmarkCase plain = commits.get(0);
        final BenchmarkCase checked = commits.get(commits.size() / 2);
        return isSmoke ? List.of() : List.of(checked, plain, checked, plain);
    }

    private void print(final Path folder, final PrintWriter out) {
        final RecordedRun run = RecordedRun.open(folder);
        final IntervalAnswer answer = IntervalAnswer.of(run).orElseThrow();
        final HtmlReport report = HtmlReport.of(List.of(folder));
        report.write(report.place());
        out.println(answer.table());
        (isSmoke ? List.of("Everything works. This run was too short for reliable figures.")
                : answer.sentences()).forEach(sentence -> NarrowText.print(out, "", sentence));
        out.println();
        NarrowText.print(out, "", "The election-timeout is 5 to 10 heartbeats. The checks use"
                + " detector = leader-check, a check.timeout of one interval, and a heartbeat of "
                + HEARTBEAT_WITH_CHECKS_MS + "ms.");
        NarrowText.print(out, "",
                IntervalAnswer.INTERVALS + " All cells and members share that JVM, and"
                        + " nothing is synced to disk. A needless election replaces a healthy"
                        + " leader; rare"
                        + " ones need the longer watch of \"quorate tune\".");
        RunNotes.of(run).forEach(note -> NarrowText.note(out, note));
        out.println("picture " + NarrowText.shortened(answer.plot().writeSvg(folder)));
        out.println("report  " + NarrowText.shortened(report.place()));
        out.flush();
    }

    /** Whether standard output is a terminal; false if the system does not tell. */
    static boolean isTerminal() {
        try {
            final Path output = Files.readSymbolicLink(Path.of("/proc/self/fd/1"));
            return output.startsWith("/dev/pts") || output.toString().startsWith("/dev/tty");
        } catch (final IOException e) {
            return false;
        }
    }

    /** Commits come first, because elections would change how their code is compiled. */
    private List<BenchmarkCase> cases() {
        return Stream.concat(
                cases(isSmoke ? 1 : ROUNDS_OF_COMMITS, 1, isSmoke ? 1 : 2)
                        .filter(each -> !each.isOfTrials()),
                cases(1, 0, 1).filter(BenchmarkCase::isOfTrials)).toList();
    }

    private Stream<BenchmarkCase> cases(final int rounds, final int warmups, final int iterations) {
        final List<Integer> intervals = isSmoke ? List.of(HEARTBEAT_WITH_CHECKS_MS) : INTERVALS_MS;
        final List<IntervalPlan.Cell> cells = Stream.concat(
                intervals.stream().map(ms -> new IntervalPlan.Cell(ms, 0)),
                intervals.stream().map(ms -> new IntervalPlan.Cell(HEARTBEAT_WITH_CHECKS_MS, ms)))
                .toList();
        return JmhStage.cases(new IntervalPlan(cells, rounds, isSmoke ? 5 : 8, warmups, iterations,
                0.5, Map.of("storage", List.of("mapped"), "calmMs",
                        List.of(isSmoke ? "0" : "1000")),
                0).stages()).stream();
    }
}
