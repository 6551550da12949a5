package io.quorate.benchmarks.micro;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.node.config.Adapters;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.wire.EntryFrame;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends entries in batches, as a busy duty cycle does, until the log has a given length. It does
 * so in this JVM, or in another process that then closes the log or is killed.
 */
final class LogFiller {
    /** Entries of a batch. */
    static final int BATCH = 64;

    static final long CLUSTER = 1;

    private static final String CLOSED = "closed";
    private static final String KILLED = "killed";

    private final LogStorage log;
    private final UnsafeBuffer command;
    private final int frameLength;

    /** Appends commands of that many bytes. */
    LogFiller(final LogStorage log, final int payload) {
        this.log = log;
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(payload));
        frameLength = EntryFrame.frameLength(payload);
    }

    /** Opens storage with the settings of all benchmarks of logs. */
    static Storage open(final String storage, final Path directory) {
        return Adapters.storage(storage).open(StorageFactory.Settings.of(directory, CLUSTER, 1,
                Durability.PAGE_CACHE, true));
    }

    /** Appends whole batches, at least one, until the log has that many entries. */
    void fill(final long entries) {
        do {
            append(BATCH);
        } while (log.lastIndex() < entries);
    }

    /** Appends one batch, when the log has room for it. */
    void append(final int batch) {
        while (!log.hasRoom(batch * frameLength)) {
            LockSupport.parkNanos(1_000);
        }
        for (int i = 0; i < batch; i++) {
            log.append(1, EntryType.COMMAND, command, 0, command.capacity());
        }
        log.endBatch();
    }

    /**
     * Fills a log in another process, so that this JVM has never opened it.
     *
     * @param isKilled whether that process ends without closing the log
     * @throws IllegalStateException with the process's output, if it fails
     */
    static void fillElsewhere(final String storage, final Path directory, final long entries,
            final int payload, final boolean isKilled) {
        final List<String> command = ChildProcess.java(List.of(), LogFiller.class,
                List.of(storage, directory.toString(), Long.toString(entries),
                        Integer.toString(payload), isKilled ? KILLED : CLOSED));
        final File said = directory.resolveSibling(directory.getFileName() + ".said").toFile();
        try {
            final int code = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(said).start().waitFor();
            if (code != 0) {
                throw new IllegalStateException("cannot fill a log in " + directory + ": "
                        + Files.readString(said.toPath()));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start a process that fills a log", e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while filling a log", e);
        }
    }

    /**
     * Fills a log. The arguments are the storage's name, its directory, the number of entries, the
     * payload size, and how the process ends.
     */
    public static void main(final String[] args) {
        final Storage storage = open(args[0], Path.of(args[1]));
        new LogFiller(storage.log(), Integer.parseInt(args[3])).fill(Long.parseLong(args[2]));
        if (args[4].equals(KILLED)) {
            Runtime.getRuntime().halt(0);
        }
        storage.close();
    }
}
