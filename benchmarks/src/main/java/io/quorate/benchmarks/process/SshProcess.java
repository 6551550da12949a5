package io.quorate.benchmarks.process;

import io.quorate.server.cli.BadInputException;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A running {@code ssh}, which is killed if the other side stays silent for too long. */
final class SshProcess implements AutoCloseable {
    private static final int TOLD_LINES = 5;
    private static final int LAST_LINES_SECONDS = 2;

    /** What the host writes. */
    final DataInputStream in;
    /** What the host reads. */
    final DataOutputStream out;

    private final Process process;
    private final Deque<String> errors = new ConcurrentLinkedDeque<>();
    private final CompletableFuture<Void> errorsEnded = new CompletableFuture<>();
    private volatile long heardNs = System.nanoTime();
    private volatile boolean isTimedOut;

    SshProcess(final List<String> command) {
        final ProcessBuilder builder = new ProcessBuilder(command);
        // The ssh for a jump host does not inherit BatchMode, and would prompt at the terminal.
        builder.environment().put("SSH_ASKPASS", "false");
        builder.environment().put("SSH_ASKPASS_REQUIRE", "force");
        try {
            process = builder.start();
        } catch (final IOException e) {
            throw new BadInputException("--hosts needs the program ssh, which cannot be started ("
                    + e.getMessage() + "); install OpenSSH's client", e);
        }
        in = new DataInputStream(process.getInputStream());
        out = new DataOutputStream(process.getOutputStream());
        inBackground(this::keepErrors);
        inBackground(this::killIfSilent);
    }

    /** Runs a job on a thread of its own, which does not keep the JVM alive. */
    static void inBackground(final Runnable job) {
        final Thread thread = new Thread(job, "quorate-ssh");
        thread.setDaemon(true);
        thread.start();
    }

    private void keepErrors() {
        try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isBlank() && !line.startsWith("\tat ")) {
                    errors.add(line.strip());
                }
                if (errors.size() > TOLD_LINES) {
                    errors.remove();
                }
            }
        } catch (final IOException e) {
            errors.add(e.toString());
        }
        errorsEnded.complete(null);
    }

    private void killIfSilent() {
        while (process.isAlive()) {
            LockSupport.parkNanos(HostAgent.PING_NS);
            if (System.nanoTime() - heardNs > HostAgent.SILENCE_NS) {
                isTimedOut = true;
                kill();
            }
        }
    }

    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);       // to a jump host
        process.toHandle().destroyForcibly();
    }

    /** Notes that the other side has shown life. */
    void onHeard() {
        heardNs = System.nanoTime();
    }

    /** Explains why the connection has ended, with the last errors that ssh has printed. */
    String whyEnded() {
        errorsEnded.completeOnTimeout(null, LAST_LINES_SECONDS, TimeUnit.SECONDS).join();
        final String said = String.join(" | ", errors);
        if (isTimedOut) {
            return "no answer for " + TimeUnit.NANOSECONDS.toSeconds(HostAgent.SILENCE_NS) + " s"
                    + (said.isEmpty() ? "" : " after: " + said);
        }
        return said.isEmpty() ? "it was closed without a message" : said;
    }

    /** Ends the host's input, and waits until the host has cleaned up. */
    @Override
    public void close() {
        try {
            out.close();
        } catch (final IOException hasEnded) {
            kill();
        }
        if (!ChildProcess.awaitExit(process)) {
            kill();
        }
    }
}
