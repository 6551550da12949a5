package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.benchmarks.cli.JmhLauncher;
import io.quorate.benchmarks.cli.MeasurementPlan;
import io.quorate.benchmarks.cli.PlanRunner;
import io.quorate.benchmarks.cli.ProgressLine;
import io.quorate.benchmarks.cli.RunRecorder;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.JmhJson;
import io.quorate.results.Plot;
import io.quorate.results.RecordedRun;
import io.quorate.results.RunPlotBuilder;
import io.quorate.results.TextTable;
import io.quorate.server.ExitCode;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Hands a comparison to the {@link PlanRunner}, then prints its tables and records them. */
record PeerComparisonRun(PeerComparisonPlan plan, List<String> commandLine, PrintWriter out) {
    /** The name of such runs. */
    static final String NAME = "peers";

    /** Returns the exit code. A run in which a fork has failed stays incomplete. */
    int measure(final UserSuppliedPeers external, final boolean isResumed) throws IOException {
        final MeasurementPlan forks = MeasurementPlan.of(commandLine,
                new MeasurementPlan.Side(NAME, plan.cases(), new PeerForkStarter(plan, external)));
        try (PlanRunner runner = PlanRunner.open(forks, isResumed)) {
            final Path folder = runner.folders().get(0);
            final Map<BenchmarkCase, String> failures = run(runner);
            printTables(new PeerResults(runner.series(), JmhJson.secondaries(folder), failures),
                    folder);
            if (!failures.isEmpty()) {
                out.println("recorded in " + folder + ", which stays INCOMPLETE and has the errors"
                        + " in broken/failures.txt" + RunRecorder.resumeHint(commandLine));
                return ExitCode.FAILED;
            }
            runner.finish();
            printLatencyByLoad(folder);
            out.println("recorded in " + folder);
            return ExitCode.OK;
        } finally {
            out.flush();
        }
    }

    private Map<BenchmarkCase, String> run(final PlanRunner runner) throws IOException {
        final Map<BenchmarkCase, String> failures = new LinkedHashMap<>();
        final Closeable lock = JmhLauncher.lockMachine();
        try (lock) {
            runner.measure(ProgressLine.of(runner.forksLeft()), (of, reason) -> {
                failures.put(of, reason);
                out.println("\n" + PeerResults.error(of, reason));
                out.flush();
            });
        }
        return failures;
    }

    private void printTables(final PeerResults results, final Path folder) {
        final PeerResultTables tables = new PeerResultTables(plan, results);
        final String text = tables.text();
        out.print(text);
        AtomicFileWriter.replace(folder.resolve("peers.txt"), text);
        final TextTable layouts = tables.layouts();
        if (!layouts.isEmpty()) {
            AtomicFileWriter.replace(folder.resolve("layouts.txt"), layouts + "\n");
        }
    }

    private void printLatencyByLoad(final Path folder) {
        if (plan.rates().isEmpty()) {
            return;
        }
        final List<Plot> plots = new RunPlotBuilder(List.of(RecordedRun.open(folder))).byLoad();
        if (plots.isEmpty()) {
            out.println("no latency by load: no peer was measured that answers in order");
        }
        for (final Plot plot : plots) {
            out.println("\nLatency by offered load:\n" + plot.table() + "picture "
                    + plot.writeSvg(folder));
        }
    }
}
