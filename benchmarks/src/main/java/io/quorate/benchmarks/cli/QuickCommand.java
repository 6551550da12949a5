package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.LoadParams;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.view.PivotTables;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate quick}: the shipped plan of that name, in one JVM, with its conclusions. */
@Command(name = "quick",
        header = "Shows what the heartbeat and the check interval change, in two minutes.",
        synopsisHeading = "%nUsage: ",
        description = """
        Measures election time, failover time, commit throughput and needless elections for three
        heartbeats: with a fixed election timeout, with one of 5 to 10 heartbeats, and with leader
        checks. Three members run in one JVM, with Aeron UDP and mapped files. The result is a
        table, a picture and a report, in a folder under results/runs/.
        """,
        footer = """
        Next steps:
          quorate run PLAN                                   edit the plan.toml in that folder
          quorate run failover check.interval=5ms,20ms       your own values, more trials
          quorate run failover members=processes heartbeat=10ms,50ms
          quorate tune                                       timeouts that are safe here""")
final class QuickCommand extends Verb {
    private static final String PLAN = "quick";

    @Option(names = "--smoke",
            description = "Only checks that everything works. The figures are not reliable.")
    private boolean isSmoke;

    @Option(names = "--resume", description = "Resumes an interrupted run with the same arguments."
            + " Completed forks are not run again.")
    private boolean isResumed;

    @Override
    public Integer call() {
        final Plan plan = Plan.read(PLAN, !isSmoke ? Map.of() : GivenParameters
                .parse(List.of("heartbeat=10ms", "forks=1", "calm=0", "warm-up=0")));
        final List<BenchmarkCase> cases = new PlanResolver(new HostsOptions(), typed())
                .resolve(cases(plan), plan.given());
        try (SharedJvm jvm = new SharedJvm(isSmoke ? List.of() : warmUp());
                PlanRunner runner = PlanRunner.open(MeasurementPlan.of(
                        isSmoke ? List.of(PLAN, "--smoke") : List.of(PLAN),
                        new MeasurementPlan.Side(isSmoke ? "smoke" : PLAN, cases, jvm, plan.view()))
                        .withNotes(List.of("all forks and members share one JVM, and nothing is"
                                + " synced to disk")), isResumed)) {
            AtomicFileWriter.replace(runner.folders().getFirst().resolve(RunFolder.PLAN),
                    plan.text());
            runner.measure(ProgressLine.of(runner.forksLeft()).brief());
            print(RecordedRun.open(runner.finish().getFirst()), out());
        }
        return ExitCode.OK;
    }

    private static List<BenchmarkCase> cases(final Plan plan) {
        return plan.cases(new OptionsBuilder().build(), Map.of(), _ -> true);
    }

    /** Commits with and without checks, in turns, so that the compiled code suits both. */
    private static List<BenchmarkCase> warmUp() {
        final List<BenchmarkCase> commits = cases(Plan.read(PLAN, GivenParameters.parse(
                List.of("heartbeat=2ms", "warm-up=" + (LoadParams.WARMUP_SECONDS / 4 - 2) + "s"))))
                .subList(0, 2);
        return Collections.nCopies(2, commits).stream().flatMap(List::stream).toList();
    }

    private void print(final RecordedRun run, final PrintWriter out) {
        out.print(new PivotTables(QuickAnswer.pivot(run)).text());
        (isSmoke ? List.of("Everything works. This run was too short for reliable figures.")
                : QuickAnswer.sentences(run)).forEach(line -> NarrowText.print(out, "", line));
        NarrowText.print(out, "", "Medians; parentheses hold 95 % intervals. A check times out"
                + " after one interval, and with commits after 500ms. All forks share one JVM, and"
                + " nothing is synced to disk.");
        final HtmlReport report = new HtmlReport(List.of(run));
        report.write(report.place()).stream().limit(1)
                .forEach(picture -> out.println("picture " + NarrowText.shortened(picture)));
        out.println("report  " + NarrowText.shortened(report.place()));
        out.flush();
    }
}
