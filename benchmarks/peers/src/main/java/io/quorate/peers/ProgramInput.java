package io.quorate.peers;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The standard input of a user's program. A write to a pipe has no deadline, so a thread kills the
 * program if it stops reading.
 */
final class ProgramInput extends FilterOutputStream {
    private final Process process;
    private final Duration timeout;
    private final AtomicLong steps = new AtomicLong();   // odd during a write
    private volatile boolean wasStuck;

    /** The program is killed when a write has taken once to twice the {@code timeout}. */
    ProgramInput(final Process process, final Duration timeout) {
        super(process.getOutputStream());
        this.process = process;
        this.timeout = timeout;
        final Thread watcher = new Thread(this::watch, "program-input");
        watcher.setDaemon(true);
        watcher.start();
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) throws IOException {
        steps.incrementAndGet();
        try {
            out.write(bytes, offset, length);
            out.flush();
        } catch (final IOException e) {
            throw wasStuck ? new IOException("it read no input for " + timeout.toSeconds()
                    + " s, and was killed", e) : e;
        } finally {
            steps.incrementAndGet();
        }
    }

    private void watch() {
        long seen = 0;
        try {
            while (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                if (seen % 2 == 1 && steps.get() == seen) {
                    wasStuck = true;
                    kill(process);
                }
                seen = steps.get();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills a program and all that it has started. */
    static void kill(final Process program) {
        final List<ProcessHandle> started = program.descendants().toList();
        program.toHandle().destroyForcibly();            // the Process would wait for the write
        started.forEach(ProcessHandle::destroyForcibly);
    }
}
