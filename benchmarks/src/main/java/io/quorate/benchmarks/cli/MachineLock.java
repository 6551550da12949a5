package io.quorate.benchmarks.cli;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.CloseHelper;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Keeps two measurements on one machine apart. JMH locks a file for each of its own runs, which is
 * only one fork of ours. So a run has a second file, which it keeps until its last fork.
 */
public final class MachineLock {
    /** Tells a JMH of ours that it runs a fork of the run that has the lock. */
    static final String OF_A_RUN = "quorate.hasLock";
    static final String TAKEN = "another run of JMH is under way on this machine";

    private static final Path DIRECTORY = Path.of(System.getProperty("java.io.tmpdir"));
    private static final Path OF_JMH = DIRECTORY.resolve("jmh.lock");

    private MachineLock() {
    }

    /**
     * Takes the machine for a whole run; closing the result releases it.
     *
     * @throws IllegalStateException if another measurement is under way
     */
    public static Closeable ofRun() {
        if (Boolean.getBoolean(OF_A_RUN)) {
            return () -> {};
        }
        final Closeable lock = take(DIRECTORY.resolve("quorate.lock"));
        try {
            CloseHelper.quietClose(ofJmh());
            return lock;
        } catch (final IllegalStateException e) {
            CloseHelper.quietClose(lock);
            throw e;
        }
    }

    /** Also keeps out any other JMH, for a measurement whose own forks do not take JMH's lock. */
    public static Closeable ofJmh() {
        return take(OF_JMH);
    }

    private static Closeable take(final Path lock) {
        if (Boolean.getBoolean("jmh.ignoreLock")) {
            return () -> {};
        }
        FileChannel file = null;
        Exception failure = null;
        try {
            file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            var _ = lock.toFile().setWritable(true, false);   // as JMH does
            if (file.tryLock() != null) {
                return file;
            }
        } catch (final OverlappingFileLockException heldByThisJvm) {
            failure = null;
        } catch (final IOException e) {
            failure = e;
        }
        CloseHelper.quietClose(file);
        throw new IllegalStateException(whyLocked(lock), failure);
    }

    /** Waits until no JMH has its lock. */
    static void awaitJmh() {
        try (FileChannel file = FileChannel.open(OF_JMH, StandardOpenOption.WRITE)) {
            file.lock().release();
        } catch (final IOException | OverlappingFileLockException e) {
            throw new IllegalStateException(whyLocked(OF_JMH), e);
        }
    }

    /** An error for a failure of JMH, with a remedy if its lock was taken. */
    static IllegalStateException explained(final RunnerException failure) {
        return new IllegalStateException(String.valueOf(failure.getMessage()).contains("JMH lock")
                ? whyLocked(OF_JMH) : failure.getMessage(), failure);
    }

    private static String whyLocked(final Path lock) {
        return Files.exists(lock) && !Files.isWritable(lock) ? foreignLock(lock)
                : TAKEN + ", and two runs would disturb each other, so nothing was run; wait until"
                        + " it has ended and run the command again, or set"
                        + " JAVA_TOOL_OPTIONS=-Djmh.ignoreLock=true to run anyway";
    }

    /** Returns the error message for a JMH lock file that belongs to another user. */
    static String foreignLock(final Path lock) {
        String owner;
        try {
            owner = Files.getOwner(lock).getName();
        } catch (final IOException e) {
            owner = "another user";
        }
        return "JMH's lock " + lock + " belongs to " + owner + " and cannot be opened, so nothing"
                + " was run; ask its owner to delete it, or set"
                + " JAVA_TOOL_OPTIONS=-Djmh.ignoreLock=true";
    }
}
