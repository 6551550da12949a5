package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.port.Durability;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Cuts the power again and again while a log is appended to, truncated, purged and reset. Each time
 * every unsynced sector is old or new at random. Durable entries must be there afterwards, in the
 * log or in the snapshot that it was last reset to.
 */
@Timeout(120)
class PowerLossTest {
    private static final long IDENTITY = 42;
    private static final int SEGMENT_BYTES = 8 << 10;
    private static final int MAX_PAYLOAD = 1500;
    private static final int LIVES = 60;

    private final List<byte[]> frames = new ArrayList<>();      // of entries 1, 2, 3 ...
    private Random random;
    private TestDisk disk = new TestDisk(SEGMENT_BYTES);
    private SegmentedLog log;
    private long term;
    private long purged;
    private long resetIndex;                                    // of the newest snapshot
    private long resetTerm;
    private boolean areEntriesAlike;
    private boolean isJoined = true;                            // the log continues the snapshot

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("seeds", 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void durableEntriesSurviveEveryPowerLoss(final long seed) throws Exception {
        liveAndCrash(seed, 60, false);
    }

    /** With entries of one length, old frames lie exactly where the new ones belong. */
    @ParameterizedTest
    @MethodSource("seeds")
    void durableEntriesSurviveEveryPowerLossAndKillInUsedFiles(final long seed) throws Exception {
        disk.usingFilesAgain();
        areEntriesAlike = seed % 2 == 0;
        assertTrue(liveAndCrash(seed, 200, true) >= LIVES, "too few files were used again");
    }

    /** Returns how many used files were handed out. */
    private int liveAndCrash(final long seed, final int steps, final boolean hasKills)
            throws IOException {
        random = new Random(seed);
        int reused = 0;
        for (int life = 0; life < LIVES; life++) {
            log = disk.open(IDENTITY, Durability.FSYNC, MAX_PAYLOAD);
            term++;
            beginAnewIfTheSnapshotIsAhead();
            takeOverWhatWasRecovered();
            live(random.nextInt(steps));
            reused += disk.reused();
            crash(hasKills && random.nextInt(4) == 0);
        }
        return reused;
    }

    private void live(final int steps) {
        for (int step = 0; step < steps; step++) {
            switch (random.nextInt(13)) {
                case 0 -> cut();
                case 1 -> purge();
                case 2 -> disk.hold();
                case 3, 4 -> disk.release();
                case 5, 6, 7 -> log.endBatch();
                case 12 -> beginAnew();
                default -> append();
            }
        }
    }

    private void beginAnew() {
        final long index = log.lastIndex() + random.nextInt(30) - 10;
        if (random.nextInt(3) == 0 && index > Math.max(purged, resetIndex)) {
            resetIndex = index;
            resetTerm = term++;
            resetLog();
        }
    }

    private void resetLog() {
        log.resetTo(resetIndex, resetTerm);
        purged = Math.max(purged, resetIndex);
        while (frames.size() < resetIndex) {
            frames.add(null);
        }
        frames.subList((int) resetIndex, frames.size()).clear();
    }

    /** As a node does that finds a snapshot of an entry which its log does not hold. */
    private void beginAnewIfTheSnapshotIsAhead() {
        if (resetIndex > 0 && !isJoined) {
            resetLog();
        }
    }

    private void append() {
        final byte[] payload = new byte[areEntriesAlike ? 440 : random.nextInt(MAX_PAYLOAD + 1)];
        random.nextBytes(payload);
        final byte[] frame = new byte[EntryFrame.frameLength(payload.length)];
        EntryFrame.write(new UnsafeBuffer(frame), 0, frames.size() + 1L, term, EntryType.COMMAND,
                new UnsafeBuffer(payload), 0, payload.length);
        frames.add(frame);
        log.append(term, EntryType.COMMAND, new UnsafeBuffer(payload), 0, payload.length);
    }

    private void cut() {
        final long held = log.lastIndex() - log.firstIndex() + 1;
        if (held > 0) {
            final long index = log.lastIndex() - random.nextInt((int) Math.min(held, 20));
            if (index > purged) {
                log.truncateFrom(index);
                frames.subList((int) index - 1, frames.size()).clear();
                term++;
            }
        }
    }

    private void purge() {
        final long index = log.durableIndex() - random.nextInt(20);
        if (index > purged) {
            log.purgeTo(index);
            purged = index;
        }
    }

    /** Cuts the power, or kills. What was durable just before may have been acknowledged. */
    private void crash(final boolean isKill) throws IOException {
        final long durable = log.durableIndex();
        final TestDisk found = isKill ? disk.afterKill() : disk.afterPowerLoss(random);
        disk.release();
        log.close();
        disk = found;
        final LogRecovery recovery = disk.recoverReadOnly(IDENTITY);
        isJoined = resetIndex == 0 || isJoined(recovery);
        if (!isJoined) {
            assertTrue(durable <= resetIndex, "durable to " + durable + ", the log ends at "
                    + recovery.lastIndex() + " and the snapshot at " + resetIndex);
            disk.recover(IDENTITY);
            return;
        }
        assertTrue(recovery.lastIndex() >= durable,
                "durable to " + durable + ", recovered to " + recovery.lastIndex());
        assertTrue(recovery.segments().size() == 0 && durable == 0
                || recovery.segments().first().base() <= purged + 1);
        for (long index = recovery.segments().size() == 0 ? 1
                : recovery.segments().first().base(); index <= durable; index++) {
            assertArrayEquals(frames.get((int) index - 1), frame(recovery, index),
                    "entry " + index);
        }
        disk.recover(IDENTITY);
        assertEquals(recovery.lastIndex(), disk.recoverReadOnly(IDENTITY).lastIndex());
    }

    private boolean isJoined(final LogRecovery recovery) {
        if (recovery.segments().size() == 0 || recovery.lastIndex() < resetIndex) {
            return false;
        }
        final long first = recovery.segments().first().base();
        return first > resetIndex ? recovery.termBeforeFirst() >= resetTerm
                : recovery.segments().holding(resetIndex).termAt(resetIndex) == resetTerm;
    }

    private static byte[] frame(final LogRecovery recovery, final long index) {
        final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        recovery.segments().holding(index).read(index, index, 1, view);
        final byte[] frame = new byte[view.capacity()];
        view.getBytes(0, frame);
        return frame;
    }

    /** What was not durable may be there, or what it replaced: the node takes it as it is. */
    private void takeOverWhatWasRecovered() {
        final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        frames.subList((int) Math.min(frames.size(), log.lastIndex()), frames.size()).clear();
        for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
            log.read(index, index, 1, view);
            final byte[] frame = new byte[view.capacity()];
            view.getBytes(0, frame);
            if (index > frames.size()) {
                frames.add(frame);
            } else {
                frames.set((int) index - 1, frame);
            }
        }
    }
}
