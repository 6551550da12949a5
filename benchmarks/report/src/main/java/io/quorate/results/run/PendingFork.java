package io.quorate.results.run;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Marks in a run's folder that a fork is under way. Unless the fork is kept, all that it wrote is
 * moved to {@code broken/}: when this is closed, or when the interrupted run is resumed.
 */
public final class PendingFork implements AutoCloseable {
    /** Holds when the fork began, in milliseconds, and the name of its result file. */
    private static final String FILE = "pending-fork";
    private static final String BROKEN = "broken";

    private final Path run;

    private PendingFork(final Path run) {
        this.run = run;
    }

    /** Marks that a fork begins now, whose result goes to that file of the run's {@code jmh/}. */
    public static PendingFork begin(final Path run, final Path result) {
        return begin(run, result, System.currentTimeMillis());
    }

    public static PendingFork begin(final Path run, final Path result, final long nowMs) {
        AtomicFileWriter.replace(run.resolve(FILE), nowMs + " " + result.getFileName());
        return new PendingFork(run);
    }

    /** Makes what the fork wrote a part of the run. */
    public void keep() {
        try {
            Files.delete(run.resolve(FILE));
        } catch (final IOException e) {
            throw new ResultsException("cannot write in " + run + ": " + Json.reason(e), e);
        }
    }

    /** Keeps the output of a fork that has failed, in {@code broken/failures.txt}. */
    public void noteFailure(final String output) {
        try {
            AtomicFileWriter.append(
                    Files.createDirectories(run.resolve(BROKEN)).resolve("failures.txt"),
                    output + "\n\n");
        } catch (final IOException e) {
            throw stuck(run, e);
        }
    }

    @Override
    public void close() {
        setAside(run);
    }

    /** Sets aside what the fork that was under way has written, if one was. */
    static void setAside(final Path run) {
        final Path mark = run.resolve(FILE);
        if (!Files.exists(mark)) {
            return;
        }
        try {
            final String[] words = Files.readString(mark).strip().split(" ", 2);
            setAside(run, Instant.ofEpochMilli(Long.parseLong(words[0])));
            Files.deleteIfExists(run.resolve("jmh").resolve(words[1]));
            Files.delete(mark);
        } catch (final IOException e) {
            throw stuck(run, e);
        }
    }

    /** Moves the records of JVMs that started at or after {@code from} to {@code broken/}. */
    private static void setAside(final Path run, final Instant from) {
        try {
            for (final Path part : ForkOutputMerger.children(run.resolve(RunPart.PARTS))) {
                if (RunPart.startedMillis(part) >= from.toEpochMilli()) {
                    Files.move(part, Files.createDirectories(run.resolve(BROKEN))
                            .resolve(part.getFileName()));
                }
            }
        } catch (final IOException e) {
            throw stuck(run, e);
        }
    }

    private static ResultsException stuck(final Path run, final IOException cause) {
        return new ResultsException("cannot move an unfinished fork's output aside in " + run + ": "
                + Json.reason(cause), cause);
    }
    /** Returns whether a fork that did not end well has left something in a run's folder. */
    static boolean hasLeftParts(final Path run) {
        return Files.exists(run.resolve(BROKEN));
    }
}
