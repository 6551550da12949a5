package io.quorate.server;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A user's command that must not outlive its lock. A kill of this process frees the lock at once,
 * so a shell stands guard: it reads from a pipe of this process, and kills the command and its
 * children if the pipe ends before the command has.
 */
final class LockGuardedProcess {
    private static final String GUARD = """
            trap '' INT TERM HUP USR1
            end() { kill -STOP "$1"; for c in $(pgrep -P "$1"); do end "$c"; done; kill -9 "$1"; }
            read -r pid || exit
            while read -r signal; do
                [ "$signal" = done ] && exit
                kill -s "$signal" "$pid"
            done
            end "$pid"
            """;

    private final List<String> words;
    private final String lock;
    private final Duration grace;
    private OutputStream guard;                          // null unless the command runs

    /** The grace is the time from TERM to KILL. */
    LockGuardedProcess(final List<String> words, final String lock, final Duration grace) {
        this.words = words;
        this.lock = lock;
        this.grace = grace;
    }

    /**
     * Runs the command with this process's standard streams, and returns its exit code. Ends the
     * command if {@code stop} completes or the thread is interrupted.
     */
    int run(final long token, final CompletableFuture<?> stop) throws InterruptedException {
        final Process process = start(token);
        try {
            final CountDownLatch over = new CountDownLatch(1);
            final CompletableFuture<?> unused =
                    CompletableFuture.anyOf(process.onExit(), stop).thenRun(over::countDown);
            over.await();
        } finally {
            end(process);
            dismissGuard();
        }
        return process.exitValue();
    }

    private synchronized Process start(final long token) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        final ProcessBuilder command = new ProcessBuilder(words).inheritIO();
        command.environment().put("QUORATE_LOCK", lock);
        command.environment().put("QUORATE_TOKEN", Long.toString(token));
        try {
            guard = new ProcessBuilder("sh", "-c", GUARD).redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD).start().getOutputStream();
            final Process process = command.start();
            tellGuard(Long.toString(process.pid()));
            return process;
        } catch (final IOException e) {
            CloseHelper.quietClose(guard);
            guard = null;
            throw new BadInputException(e.getMessage() + "; check the command behind --", e);
        }
    }

    /** Sends the command a signal, such as TERM; returns false if it does not run. */
    synchronized boolean signal(final String name) {
        return guard != null && tellGuard(name);
    }

    private boolean tellGuard(final String line) {
        try {
            guard.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            guard.flush();
            return true;
        } catch (final IOException guardWasKilled) {
            return false;
        }
    }

    private synchronized void dismissGuard() {
        tellGuard("done");
        CloseHelper.quietClose(guard);
        guard = null;
    }

    private void end(final Process process) {
        if (!process.isAlive()) {
            return;
        }
        final List<ProcessHandle> all =
                Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit)
                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, grace.toNanos(), TimeUnit.NANOSECONDS).join();
        Stream.concat(all.stream(), process.descendants()).forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }
}
