package io.quorate.benchmarks.cli;

import io.quorate.results.run.RunFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The processes that write into a run's folder: its forks, and a JMH that starts them. */
record ForkProcesses(Path run) {
    private List<ProcessHandle> find() {
        final String flag = "-D" + RunFolder.PROPERTY + "=" + run.toAbsolutePath() + " ";
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(flag))
                .toList();
    }

    /** Kills those that an interrupted runner has left. They would count as further forks. */
    void kill() {
        find().forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns a future that kills them as it completes after {@code delay}. */
    CompletableFuture<Void> killAfter(final Duration delay) {
        final CompletableFuture<Void> over = new CompletableFuture<Void>()
                .completeOnTimeout(null, delay.toMillis(), TimeUnit.MILLISECONDS);
        var _ = over.thenRun(this::kill);
        return over;
    }

    /** Names the processes after {@code delay}, unless the future is cancelled before. */
    CompletableFuture<Void> reportAfter(final Duration delay, final Consumer<String> report) {
        return CompletableFuture.runAsync(() -> report.accept("this fork has run for "
                + delay.toSeconds() + " s, far longer than expected."
                + " If it is stuck, stop it with:"
                + " kill -9" + find().stream().map(process -> " " + process.pid())
                        .collect(Collectors.joining())),
                CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS));
    }
}
