package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.benchmarks.cli.JmhLauncher;
import io.quorate.benchmarks.cli.MeasurementPlan;
import io.quorate.benchmarks.cli.PlanRunner;
import io.quorate.benchmarks.cli.ProgressLine;
import io.quorate.benchmarks.cli.RunRecorder;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.TextTable;
import io.quorate.results.page.Plot;
import io.quorate.results.page.RunPlotBuilder;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunJournal;
import io.quorate.server.ExitCode;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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
            printTables(runner.soFar().get(0), failures);
            if (!failures.isEmpty()) {
                final boolean isFinal = RunJournal.read(folder).failures().stream()
                        .filter(RunJournal.FailedFork::violation).count() == failures.size();
                out.println("recorded in " + folder + ", which stays INCOMPLETE and has the errors"
                        + " in broken/failures.txt"
                        + (isFinal ? "" : RunRecorder.resumeHint(commandLine)));
                return ExitCode.FAILED;
            }
            runner.finish();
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

    private void printTables(final RecordedRun run, final Map<BenchmarkCase, String> failures) {
        final Path folder = run.path();
        final PeerResults results =
                new PeerResults(run.series(), JmhJson.secondaries(folder), failures);
        final PeerResultTables tables = new PeerResultTables(plan, results);
        final String text = tables.text() + repeatedForks(folder, failures) + latencyByLoad(
                new RecordedRun(folder, run.info(), run.environment(), results.series().all()));
        out.print(text);
        AtomicFileWriter.replace(folder.resolve("peers.txt"), text);
        final TextTable layouts = tables.layouts();
        if (!layouts.isEmpty()) {
            AtomicFileWriter.replace(folder.resolve("layouts.txt"), layouts + "\n");
        }
    }

    private static String repeatedForks(final Path folder,
            final Map<BenchmarkCase, String> failures) {
        final List<String> failed = failures.keySet().stream().map(BenchmarkCase::id).toList();
        return RunJournal.read(folder).failures().stream()
                .filter(fork -> !failed.contains(fork.of()))
                .map(fork -> "note: " + fork.note() + "\n").collect(Collectors.joining());
    }

    /** Draws latency against offered load, and returns it as a table. */
    private String latencyByLoad(final RecordedRun run) {
        if (plan.rates().isEmpty()) {
            return "";
        }
        final StringBuilder text = new StringBuilder();
        for (final Plot plot : new RunPlotBuilder(List.of(run)).byLoad()) {
            text.append("\nLatency by offered load:\n" + plot.table() + "picture "
                    + plot.writeSvg(run.path()) + "\n");
        }
        final List<String> drawn = run.series().stream()
                .filter(series -> series.benchmark().equals(PeerLatencyBenchmark.LATENCIES))
                .map(series -> series.params().get("peer")).toList();
        plan.able().stream().filter(kind -> !drawn.contains(kind.label())).forEach(kind -> text
                .append(kind + ": no latency by load, as it failed or answers out of order\n"));
        return text.toString();
    }
}
