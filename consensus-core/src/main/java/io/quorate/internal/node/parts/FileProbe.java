package io.quorate.internal.node.parts;

import io.quorate.OsErrorClassifier;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.port.DiskProbe;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;

/**
 * Tests the disk: writes a few bytes to a small file at intervals, and syncs it if the log syncs
 * too, as Elasticsearch's health service does. It has a thread of its own, which a dead disk may
 * block; the duty cycle only checks how long it has waited.
 */
public final class FileProbe implements DiskProbe {
    private static final String NAME = "health.probe";
    private static final long NOT_WAITING = Long.MAX_VALUE;
    private static final long CLOSE_MS = 1000;

    /** Tests the disk once. */
    @FunctionalInterface
    public interface Question {
        /** Writes to the disk, and blocks until that is done. */
        void ask() throws IOException;
    }

    private final long intervalNs;
    private final Question question;
    private final Thread thread;
    private volatile long sinceNs = NOT_WAITING;             // written by the thread alone
    private volatile boolean isClosed;

    /** Starts a thread that asks the question again and again, that long after each answer. */
    public FileProbe(final String name, final long intervalNs, final Question question) {
        this.intervalNs = intervalNs;
        this.question = question;
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Creates a probe of that directory.
     *
     * @param isSynced whether each write must survive a power failure
     */
    public static FileProbe of(final int member, final Path directory, final long intervalNs,
            final boolean isSynced) {
        return new FileProbe("quorate-probe-" + member, intervalNs, file(directory, isSynced));
    }

    /** Writes a small file in that directory, and syncs it if asked to. */
    public static Question file(final Path directory, final boolean isSynced) {
        final Path file = directory.resolve(NAME);
        return () -> write(file, isSynced);
    }

    /**
     * Overwrites the probe's file in place. A full disk is ignored, as it still responds; the log
     * reports a lack of space itself.
     */
    private static void write(final Path file, final boolean isSynced) throws IOException {
        try {
            writeNumber(file, isSynced);
        } catch (final IOException e) {
            if (!OsErrorClassifier.isDiskFull(e)) {
                throw FileErrorMessages.naming(file, e);
            }
        }
    }

    private static void writeNumber(final Path file, final boolean isSynced) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(Long.BYTES).putLong(System.nanoTime()).flip(), 0);
            if (isSynced) {
                channel.force(false);
            }
        }
    }

    private void run() {
        boolean isFailing = false;
        while (!isClosed) {
            if (sinceNs == NOT_WAITING) {
                sinceNs = System.nanoTime();
            }
            try {
                question.ask();
                sinceNs = NOT_WAITING;
                isFailing = false;
            } catch (final IOException e) {      // still unanswered, and asked again
                if (!isFailing) {
                    warn(e);
                }
                isFailing = true;
            }
            sleep(System.nanoTime() + intervalNs);
        }
    }

    private static void warn(final IOException error) {
        System.getLogger(FileProbe.class.getName()).log(Level.WARNING, "the disk probe failed ("
                + FileErrorMessages.describe(error) + "), so this member counts as"
                + " unhealthy; " + FileErrorMessages.remedy(error));
    }

    private void sleep(final long untilNs) {
        for (long leftNs = intervalNs; leftNs > 0 && !isClosed;
                leftNs = untilNs - System.nanoTime()) {
            LockSupport.parkNanos(this, leftNs);
        }
    }

    @Override
    public long intervalNs() {
        return intervalNs;
    }

    @Override
    public long waitedNs() {
        final long since = sinceNs;
        return since == NOT_WAITING ? 0 : Math.max(0, System.nanoTime() - since);
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(CLOSE_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
