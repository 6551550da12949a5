package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.LoadParams;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate quick}: measures elections, failovers, commits and the floor in minutes. */
@Command(name = "quick",
        header = "Runs the main benchmarks in four to six minutes, and records the results.",
        synopsisHeading = "%nUsage: ",
        description = """

        Runs three members in one JVM on this machine, with Aeron UDP and Chronicle Queue.
        Measures election time, failover time, commit throughput and latency, and the floor (what
        this machine achieves without any protocol). The run is recorded in a folder under
        results/runs/.
        """)
final class QuickCommand extends Verb {
    private static final String AFTERWORD = """

            Next steps:
              quorate run FailoverTime -f 10 -i 40             run enough trials for a p99
              quorate run Election -p heartbeatMs=10,50        does the heartbeat matter?
              quorate run Commit -p storage=mapped,chronicle   does the storage matter?
              quorate compare A B                              compare two folders of results/runs

            Limits of this run:
              - There is no real network: all members share one machine and, for commits, a thread.
              - Data in the page cache survives a killed process, but not a power failure.
              - With few forks on a shared machine, trust only the first digit of each figure.
              - The load is a closed loop, so latencies depend on the window size.""";

    @Option(names = "--smoke",
            description = "Only checks that everything works, in a minute. The figures are not"
            + " reliable.")
    private boolean isSmoke;

    @Option(names = "--resume", description = "Resumes an interrupted run with the same arguments."
            + " Completed forks are not run again.")
    private boolean isResumed;

    @Override
    public Integer call() {
        final MeasurementPlan plan = MeasurementPlan.of(isSmoke ? "smoke" : "quick",
                isSmoke ? List.of("quick", "--smoke") : List.of("quick"), stages());
        final PrintWriter out = out();
        out.println("Three nodes in one JVM, Aeron UDP, Chronicle Queue, 32-byte commands; about "
                + plan.seconds() + " s.");
        out.flush();
        new RunSummary(PlanRunner.record(plan, isResumed).get(0)).printFigures(out);
        out.println(AFTERWORD);
        out.flush();
        return ExitCode.OK;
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

    private List<JmhStage> stages() {
        final int forks = isSmoke ? 1 : 3;
        final int trials = isSmoke ? 5 : 20;
        final int warmups = isSmoke ? 2 : LoadParams.WARMUP_SECONDS;
        final int iterations = isSmoke ? 1 : 3;
        final Map<String, List<String>> windows = Map.of("window", List.of("1", "1024"));
        return List.of(
                new JmhStage("election after a crash", "ElectionLatencyBenchmark",
                        Map.of(), forks, 0, trials, 0.35),
                new JmhStage("failover as a client sees it", "FailoverTimeBenchmark",
                        Map.of(), forks, 0, trials, 0.4),
                new JmhStage("floor", "FloorBenchmark", windows, 1, warmups, iterations, 1),
                new JmhStage("commits, page cache", "CommitThroughputBenchmark",
                        windows, isSmoke ? 1 : 2, warmups, iterations, 1),
                new JmhStage("commits, fsync", "CommitThroughputBenchmark",
                        Map.of("window", List.of("1024"), "durability", List.of("fsync")), 1,
                        warmups, iterations, 1));
    }
}
