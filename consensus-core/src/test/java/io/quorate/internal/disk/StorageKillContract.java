package io.quorate.internal.disk;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.JvmFlags;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract of storage under kill -9 at any moment: a process is killed again and again, and
 * nothing that it had acknowledged may be lost or changed.
 */
public abstract class StorageKillContract {
    private static final int CYCLES = 15;
    private static final int DEADLINE_SECONDS = 60;
    private static final int MIN_STEPS = 20;

    private final SplittableRandom random = new SplittableRandom(20260417);
    private final UnsafeBuffer expected = new UnsafeBuffer(new byte[KillTestWriter.MAX_PAYLOAD]);
    private final UnsafeBuffer run = new UnsafeBuffer(0, 0);

    @TempDir
    Path directory;

    private long identity;
    private int incarnation;

    /** The storage under test, by the name its factory has. */
    protected abstract String storageName();

    @Test
    void nothingKeptInThePageCacheIsLostToKills() throws Exception {
        surviveKills(Durability.PAGE_CACHE);
    }

    @Test
    void nothingSyncedIsLostToKills() throws Exception {
        surviveKills(Durability.FSYNC);
    }

    private void surviveKills(final Durability durability) throws Exception {
        try (AcknowledgedState record = new AcknowledgedState(directory.resolve("record"))) {
            for (int cycle = 0; cycle < CYCLES; cycle++) {
                killOnce(record, durability, cycle);
                check(record, durability);
            }
            assertTrue(record.snapshot() > 0, "no snapshot was ever durable");
        }
        assertTrue(incarnation >= CYCLES, "the storage counted how often it was opened");
    }

    /** Kills the process while it writes; every fifth time while it opens the storage. */
    private void killOnce(final AcknowledgedState record, final Durability durability,
            final int cycle) throws Exception {
        record.phase(0);
        final long before = record.steps();
        final Path noise = directory.resolve("noise");
        final Process writer = start(durability, noise, cycle);
        try {
            if (cycle % 5 == 4) {
                await(writer, noise, () -> record.phase() >= AcknowledgedState.OPENING);
            } else {
                final boolean needsSnapshot = cycle > CYCLES / 2;
                await(writer, noise, () -> record.steps() >= before + MIN_STEPS
                        && (record.snapshot() > 0 || !needsSnapshot));
            }
            final boolean ended = writer.waitFor(random.nextLong(150_000_000), NANOSECONDS);
            assertFalse(ended, () -> "the writer ended by itself: " + read(noise));
        } finally {
            writer.destroyForcibly();
            assertTrue(writer.waitFor(DEADLINE_SECONDS, SECONDS));
        }
        assertEquals("", read(noise), "the storage must keep quiet");
    }

    private Process start(final Durability durability, final Path noise,
            final int cycle) throws IOException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.list());
        command.addAll(List.of("-ea", "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(KillTestWriter.class.getName());
        command.addAll(List.of(storageName(), directory.resolve("node").toString(),
                directory.resolve("record").toString(), durability.label(),
                Integer.toString(cycle)));
        return new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(noise.toFile()).start();
    }

    private interface Condition {
        boolean holds();
    }

    private static void await(final Process writer, final Path noise, final Condition condition)
            throws InterruptedException {
        final long deadline = System.nanoTime() + SECONDS.toNanos(DEADLINE_SECONDS);
        while (!condition.holds()) {
            if (writer.waitFor(1, MILLISECONDS)) {
                fail("the writer ended by itself: " + read(noise));
            }
            if (System.nanoTime() > deadline) {
                fail("the writer did not get to work: " + read(noise));
            }
        }
    }

    private void check(final AcknowledgedState record, final Durability durability) {
        try (Storage storage = KillTestWriter.factory(storageName())
                .open(KillTestWriter.settings(directory.resolve("node"), durability))) {
            checkHardState(storage.votes(), record);
            final long covered = checkSnapshot(storage, record);
            checkLog(storage.log(), covered, record);
        }
    }

    private void checkHardState(final VoteStore votes, final AcknowledgedState record) {
        assertTrue(votes.term() >= record.term(), "a term went back");
        if (votes.term() == record.term() && record.votedFor() != VoteStore.NOBODY) {
            assertEquals(record.votedFor(), votes.votedFor(), "a vote was forgotten");
        }
        assertTrue(votes.promiseNs() >= record.promiseNs(), "a promise was forgotten");
        assertTrue(identity == 0 || identity == votes.identity(), "the identity changed");
        assertTrue(votes.incarnation() > incarnation, "an incarnation was counted twice");
        identity = votes.identity();
        incarnation = votes.incarnation();
    }

    /**
     * Checks the newest snapshot. If the log ends before it, resets the log to it, as a node would.
     *
     * @return the last entry that the snapshot covers
     */
    private static long checkSnapshot(final Storage storage, final AcknowledgedState record) {
        final Snapshot newest = storage.snapshots().newest();
        final long covered = newest == null ? 0 : newest.lastIndex();
        assertTrue(covered >= record.snapshot(), "a snapshot was lost");
        if (newest != null) {
            final byte[] bytes = new byte[(int) newest.length()];
            newest.read(0, new UnsafeBuffer(bytes), 0, bytes.length);
            assertArrayEquals(KillTestSnapshots.content(covered, newest.lastTerm()), bytes);
            if (covered > storage.log().lastIndex()) {
                assertTrue(record.acknowledged() <= covered);
                storage.log().resetTo(covered, newest.lastTerm());
            }
        }
        return covered;
    }

    private void checkLog(final LogStorage log, final long covered,
            final AcknowledgedState record) {
        final long acknowledged = record.acknowledged();
        assertTrue(log.lastIndex() >= acknowledged,
                () -> "acknowledged to " + acknowledged + ", kept to " + log.lastIndex());
        assertTrue(log.firstIndex() <= Math.max(acknowledged, covered) + 1,
                "more was purged than asked for");
        final long[] terms = termsOf(log);
        for (long index = log.firstIndex(); index <= acknowledged; index++) {
            assertEquals(record.termAt(index), terms[(int) (index - log.firstIndex())],
                    "the term of acknowledged entry " + index);
        }
        record.forgetTerms();
        for (int i = terms.length - 1; i >= 0; i--) {
            record.start(terms[i], log.firstIndex() + i);
        }
    }

    /** Reads the whole log, checks every byte of it, and returns the term of each entry. */
    private long[] termsOf(final LogStorage log) {
        final long[] terms = new long[(int) (log.lastIndex() + 1 - log.firstIndex())];
        long term = log.termBeforeFirst();
        for (long next = log.firstIndex(); next <= log.lastIndex();) {
            final long last = log.read(next, log.lastIndex(), 1 << 16, run);
            for (int at = 0; next <= last; next++) {
                final int frameLength = EntryFrame.check(run, at, run.capacity(), next);
                assertTrue(frameLength > 0, "entry " + next + " is damaged");
                term = checkEntry(next, at, term);
                terms[(int) (next - log.firstIndex())] = term;
                at += frameLength;
            }
        }
        return terms;
    }

    private long checkEntry(final long index, final int at, final long termBefore) {
        final long term = EntryFrame.term(run, at);
        assertTrue(term >= termBefore, "entry " + index + " is of an older term than the last");
        final int length = KillTestWriter.payload(expected, index, term);
        assertEquals(new UnsafeBuffer(expected, 0, length), new UnsafeBuffer(run,
                at + EntryFrame.HEADER_LENGTH, EntryFrame.payloadLength(run, at)),
                "the payload of entry " + index);
        return term;
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            return e.toString();
        }
    }
}
