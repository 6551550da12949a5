package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.benchmarks.cli.MachineLock;
import io.quorate.benchmarks.cli.MeasurementPlan;
import io.quorate.benchmarks.cli.PlanRunner;
import io.quorate.benchmarks.cli.ProgressLine;
import io.quorate.benchmarks.cli.RunRecorder;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunJournal;
import io.quorate.server.cli.ExitCode;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Hands a comparison to the {@link PlanRunner}, then prints and records its tables. */
record PeerRun(String name, List<String> commandLine, List<BenchmarkCase> cases,
        PeerForkStarter starter, PrintWriter out) {
    /** About how long a cluster takes to start, in seconds. */
    private static final double START_SECONDS = 6;

    /** Formats what a run has measured. */
    @FunctionalInterface
    interface Report {
        /** Returns the text, and may write more files. {@code failures} has each one's reason. */
        String of(RecordedRun run, Map<BenchmarkCase, String> failures);
    }

    /** Returns the only case of a stage, whose fork runs for that long once its cluster is up. */
    static BenchmarkCase caseOf(final JmhStage stage, final double runSeconds) {
        return stage.asCase().describedAs(stage.title(), START_SECONDS + runSeconds);
    }

    /** Returns about how many minutes these cases take. */
    static long minutes(final List<BenchmarkCase> cases, final int forks) {
        return Math.max(1,
                Math.round(forks * cases.stream().mapToDouble(BenchmarkCase::seconds).sum() / 60));
    }

    /** Returns the exit code. A run in which a fork has failed stays incomplete. */
    int measure(final boolean isResumed, final Report report) throws IOException {
        final MeasurementPlan forks =
                MeasurementPlan.of(commandLine, new MeasurementPlan.Side(name, cases, starter));
        try (PlanRunner runner = PlanRunner.open(forks, isResumed)) {
            final Path folder = runner.folders().get(0);
            final Map<BenchmarkCase, String> failures = run(runner);
            final RecordedRun run = runner.soFar().get(0);
            final String text = report.of(run, failures) + repeatedForks(folder, failures)
                    + run.warnings().stream().map(note -> "WARNING: " + note + "\n")
                            .collect(Collectors.joining());
            out.print(text);
            AtomicFileWriter.replace(folder.resolve(RecordedRun.PEER_TABLES), text);
            if (!failures.isEmpty()) {
                final boolean isFinal = RunJournal.read(folder).failures().stream()
                        .filter(RunJournal.FailedFork::violation).count() == failures.size();
                out.println("recorded in " + folder + ", which stays INCOMPLETE; the errors are in"
                        + " broken/failures.txt"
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
        final Closeable lock = MachineLock.ofJmh();
        try (lock) {
            runner.measure(ProgressLine.of(runner.forksLeft()), (of, reason) -> {
                failures.put(of, reason);
                out.println("\n" + PeerResults.error(of, reason));
                out.flush();
            });
        }
        return failures;
    }

    private static String repeatedForks(final Path folder,
            final Map<BenchmarkCase, String> failures) {
        final List<String> failed = failures.keySet().stream().map(BenchmarkCase::id).toList();
        return RunJournal.read(folder).failures().stream()
                .filter(fork -> !failed.contains(fork.of()))
                .map(fork -> "note: " + fork.note() + "\n").collect(Collectors.joining());
    }
}
