package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.doctor.HostPauseSampler;
import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.results.election.HostPauseLog;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The sample of this host's pauses that {@code quorate tune} keeps and adds to. One process
 * samples at a time; it holds a lock file that says how long the sample is to become.
 */
final class HostPauseStore {
    /** An older minute says too little of today's host. */
    static final Duration OLDEST = Duration.ofDays(30);
    private static final Duration BETWEEN_LINES = Duration.ofSeconds(5);
    private static final int MOST_LINES = 60;
    private static final double MILLIS_PER_HOUR = 3.6e6;

    private final Path hlog;
    private final boolean isBusy;
    private final PrintWriter out;

    /** The sample in that file; a busy one is taken beside a cluster under load. */
    HostPauseStore(final Path hlog, final boolean isBusy, final PrintWriter out) {
        this.hlog = hlog;
        this.isBusy = isBusy;
        this.out = out;
    }

    /** Reads the pauses that were sampled in the last 30 days. */
    HostPauseLog read() {
        return HostPauseLog.read(hlog).since(Instant.now().minus(OLDEST));
    }

    /**
     * Samples host pauses until the stored sample is {@code wanted} long. Samples nothing while
     * another process does so.
     */
    void fill(final Duration wanted) throws IOException {
        final Path lockFile = hlog.resolveSibling(hlog.getFileName() + ".lock");
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.CREATE,
                StandardOpenOption.WRITE); FileLock lock = channel.tryLock()) {
            final double hours = read().hours();
            final Duration missing = wanted.minusMillis(Math.round(hours * MILLIS_PER_HOUR));
            if (lock == null && hours > 0) {
                say("Another process is sampling: " + TuneCommand.time(hours) + " of "
                        + Files.readString(lockFile) + " are done. This is the answer so far"
                        + (missing.toMillis() > 0 ? "; --sample has no effect meanwhile."
                                : "."));
            } else if (lock == null) {
                throw new BadInputException("another process has just started sampling into "
                        + hlog + "; run the command again in a minute");
            } else if (!missing.isNegative() && !missing.isZero()) {
                channel.truncate(0).write(StandardCharsets.UTF_8.encode(time(wanted)));
                say("sampling this host's pauses for " + time(missing) + " into " + hlog
                        + (hours == 0 && Files.exists(hlog) ? ", because the existing sample ("
                                + HostPauseLog.read(hlog).days() + ") is too old" : "")
                        + "; if you interrupt it, the next run continues from there");
                take(missing);
            }
        }
    }

    /**
     * Starts a background process that samples host pauses until the sample is {@code length}
     * long. That process then writes the result of {@code tune} with {@code options} to a file.
     */
    void fillInBackground(final String length, final List<String> options) throws IOException {
        final Path answer = hlog.resolveSibling(isBusy ? "tune-busy.txt" : "tune.txt");
        final List<String> command = new ArrayList<>(List.of("nohup"));
        command.addAll(ChildProcess.java(List.of(), Main.class, List.of("tune", "--pauses",
                hlog.toAbsolutePath().getParent().toString(), "--sample", length)));
        command.addAll(options);
        final Process sampler = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(answer.toFile()).start();
        say("Process " + sampler.pid() + " is sampling in the background until the sample"
                + " covers " + length + ", and will write its answer to " + answer + ".");
    }

    private void take(final Duration missing) {
        final long everyMs =
                Math.max(BETWEEN_LINES.toMillis(), missing.toMillis() / MOST_LINES);
        final long startNs = System.nanoTime();
        final ScheduledExecutorService progress = Executors.newSingleThreadScheduledExecutor();
        var _ = progress.scheduleAtFixedRate(
                () -> say("  " + time(Duration.ofSeconds(
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs))) + " of "
                        + time(missing)), everyMs, everyMs, TimeUnit.MILLISECONDS);
        try {
            if (isBusy) {
                HostPauseSampler.sampleUnderLoad(hlog, missing,
                        hlog.toAbsolutePath().getParent());
            } else {
                HostPauseSampler.sample(hlog, missing);
            }
        } finally {
            progress.shutdownNow();
        }
    }

    private static String time(final Duration duration) {
        return TuneCommand.time(duration.toMillis() / MILLIS_PER_HOUR);
    }

    private void say(final String line) {
        out.println(line);
        out.flush();
    }
}
