package io.quorate.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.frames.EntryType;
import io.quorate.wire.EntryFrame;
import java.lang.management.ManagementFactory;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The contract of all logs. A subclass opens a log with small segments, so that tests reach their
 * ends.
 */
public abstract class LogStorageContract extends LogEndsContract {
    private static final int LONGER_THAN_A_SEGMENT = 300_000;

    @Test
    void aNewLogIsEmpty() {
        assertEquals(1, log.firstIndex());
        assertEquals(0, log.lastIndex());
        assertEquals(0, log.termBeforeFirst());
        assertEquals(0, log.durableIndex());
        assertEquals(MAX_PAYLOAD, log.maxPayloadLength());
    }

    @Test
    void anEntryIsReadableAtOnce() {
        reference.append(0);
        reference.assertSame();
        reference.append(MAX_PAYLOAD);
        reference.assertSame();
    }

    @Test
    void entriesAreReadAcrossSegmentsAndBatches() {
        for (int i = 0; i < 40; i++) {
            append(i % 7 + 1);
            log.endBatch();
        }
        reference.assertSame();
    }

    @Test
    void aRunIsAppendedUnchangedAcrossSegments() {
        append(3);
        for (int i = 0; i < 30; i++) {
            reference.appendRun(ENTRY, 0, 7, MAX_PAYLOAD, 1, ENTRY);
            reference.assertSame();
        }
        log.endBatch();
        reference.assertSame();
    }

    @Test
    void aRunIsNoLongerThanAskedForButHoldsOneFrame() {
        append(10);
        final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        final int frame = EntryFrame.frameLength(ENTRY);
        assertEquals(1, log.read(1, 10, 1, view));
        assertEquals(1, log.read(1, 10, 2 * frame - 1, view));
        assertEquals(2, log.read(1, 10, 2 * frame, view));
        assertEquals(2 * frame, view.capacity());
        assertEquals(10, log.read(1, 10, 10 * frame, view));
        assertEquals(10, log.read(1, 10, Integer.MAX_VALUE, view));
        assertEquals(6, log.read(4, 6, Integer.MAX_VALUE, view));
        assertEquals(frame, EntryFrame.check(view, 0, frame, 4));
    }

    @Test
    void entriesThatShareAFrameAreReadTogether() {
        append(1);
        reference.appendFrame(5, ENTRY);
        reference.appendFrame(3, ENTRY);
        append(1);
        final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        final int frame = EntryFrame.frameLength(ENTRY);
        assertEquals(1, log.read(1, 10, 2 * frame - 1, view));
        assertEquals(6, log.read(1, 10, 2 * frame, view));
        assertEquals(6, log.read(1, 3, Integer.MAX_VALUE, view));
        for (int from = 2; from <= 6; from++) {
            assertEquals(6, log.read(from, from, 1, view), "from " + from);
            assertEquals(frame, EntryFrame.check(view, 0, frame, 2));
            assertEquals(5, EntryFrame.count(view, 0));
            assertEquals(9, log.read(from, 10, 3 * frame - 1, view), "from " + from);
        }
        publish();
        reopen();
        assertEquals(10, log.durableIndex());
        reference.assertSame();
    }

    @Test
    void onlyWhatIsPublishedBecomesDurable() {
        append(BEYOND_A_SEGMENT);
        assertEquals(0, log.durableIndex());
        publish();
        assertEquals(BEYOND_A_SEGMENT, log.durableIndex());
        append(1);
        assertEquals(BEYOND_A_SEGMENT, log.durableIndex());
    }

    @Test
    void anEmptyBatchChangesNothing() {
        log.endBatch();
        append(1);
        publish();
        log.endBatch();
        assertEquals(1, log.durableIndex());
        reference.assertSame();
    }

    @Test
    void anEntryThatIsTooLongIsRefused() {
        final DirectBuffer payload = new UnsafeBuffer(new byte[MAX_PAYLOAD + 1]);
        assertThrows(IllegalArgumentException.class,
                () -> log.append(1, EntryType.COMMAND, payload, 0, MAX_PAYLOAD + 1));
    }

    @Test
    void aLeadersEntryIsStoredEvenIfItIsLongerThanASegment() {
        reference.appendRun(LONGER_THAN_A_SEGMENT);                  // the segment is still empty
        reference.appendRun(10, MAX_PAYLOAD + 1, LONGER_THAN_A_SEGMENT, 20);
        append(BEYOND_A_SEGMENT);
        reference.appendRun(1 << 20);
        publish();
        reference.assertSame();
        reopen();
        reference.appendRun(LONGER_THAN_A_SEGMENT);
        publish();
        reopen();
        reference.assertSame();
    }

    @Test
    void entriesLongerThanASegmentAreTruncatedAndPurgedLikeOthers() {
        for (int i = 0; i < 3; i++) {
            reference.appendRun(LONGER_THAN_A_SEGMENT << i, 30);
            reference.truncateFrom(reference.lastIndex() - 1);
            reference.appendRun(LONGER_THAN_A_SEGMENT, LONGER_THAN_A_SEGMENT);
            append(BEYOND_A_SEGMENT);
            publish();
            log.purgeTo(log.durableIndex() - 1);
            reference.assertSame();
        }
        reopen();
        reference.assertSame();
    }

    @Test
    void askingForRoomPreparesItForAnEntryLongerThanASegment() {
        Await.until("room", () -> log.hasRoom(EntryFrame.frameLength(LONGER_THAN_A_SEGMENT)));
        reference.appendRun(LONGER_THAN_A_SEGMENT);
        reference.assertSame();
    }

    @Test
    void aReopenedLogIsDurableAndContinues() {
        append(BEYOND_A_SEGMENT);
        publish();
        for (int i = 0; i < 5; i++) {
            reopen();
            assertEquals(reference.lastIndex(), log.durableIndex());
            reference.assertSame();
            reference.raiseTerm();
            append(i);
        }
        reopen();
        reference.assertSame();
    }

    @Test
    void thereIsRoomAgainSoonAfterASegmentWasFilled() {
        final int frame = EntryFrame.frameLength(MAX_PAYLOAD);
        for (int i = 0; i < 200; i++) {
            Await.until("room for entry " + i, () -> log.hasRoom(frame));
            reference.append(MAX_PAYLOAD);
        }
        reference.assertSame();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void anyOrderOfCallsLeavesTheSameEntriesAsAPlainList(final long seed) {
        final Random random = new Random(seed);
        for (int step = 0; step < 300; step++) {
            final long held = log.lastIndex() - log.firstIndex() + 1;
            switch (random.nextInt(21)) {
                case 0 -> {
                    if (held > 0) {
                        reference.truncateFrom(log.lastIndex() - random.nextInt((int) held));
                    }
                }
                case 1 -> {
                    publish();
                    log.purgeTo(log.durableIndex() - random.nextInt((int) held + 1));
                }
                case 2 -> {
                    if (random.nextInt(4) == 0) {
                        reopen();
                    }
                }
                case 3, 4, 5, 6 -> log.endBatch();
                case 20 -> {
                    if (random.nextInt(4) == 0) {
                        reference.resetTo(Math.max(1, log.lastIndex() + random.nextInt(40) - 20));
                    }
                }
                case 7, 8, 9 -> reference.appendRun(random.ints(1 + random.nextInt(20), 0, 2000)
                        .toArray());
                case 10, 11, 12 -> reference.appendFrame(1 + random.nextInt(300),
                        random.nextInt(MAX_PAYLOAD + 1));
                default -> reference.append(random.nextInt(MAX_PAYLOAD + 1));
            }
            if (step % 10 == 0) {
                reference.assertSame();
            }
            assertTrue(log.durableIndex() <= log.lastIndex());
        }
        reference.assertSame();
    }

    @Test
    void theSteadyStateAllocatesNothing() {
        final var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        final Rounds rounds = new Rounds();
        rounds.run(5_000);
        final long before = threads.getCurrentThreadAllocatedBytes();
        final long nothing = threads.getCurrentThreadAllocatedBytes() - before;
        rounds.run(10_000);
        final long bytes = threads.getCurrentThreadAllocatedBytes() - before - nothing;
        final double perEntry = bytes / (10_000.0 * Rounds.ENTRIES);
        assertTrue(perEntry < maxBytesPerEntry(), perEntry + " bytes allocated per entry");
    }

    /** Bytes per entry that may be allocated; segments are short here, and each costs a little. */
    protected double maxBytesPerEntry() {
        return 0.01;
    }

    /** Append one by one, append a run, publish, read, and purge what was read. */
    private final class Rounds {
        static final int ENTRIES = 8;
        private final UnsafeBuffer payload = new UnsafeBuffer(new byte[32]);
        private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        private final UnsafeBuffer run = new UnsafeBuffer(new byte[4 << 10]);

        void run(final int rounds) {
            for (int round = 0; round < rounds; round++) {
                appendRound();
                log.endBatch();
                long index = log.lastIndex() - ENTRIES + 1;
                while (index <= log.lastIndex()) {
                    index = log.read(index, log.lastIndex(), 1 << 20, view) + 1;
                }
                log.purgeTo(log.durableIndex());
            }
        }

        private void appendRound() {
            for (int i = 0; i < ENTRIES / 2; i++) {
                log.append(1, EntryType.COMMAND, payload, 0, payload.capacity());
            }
            int length = 0;
            long index = log.lastIndex();
            for (int i = 0; i < ENTRIES / 2; i++) {
                length += EntryFrame.write(run, length, ++index, 1, EntryType.COMMAND, payload, 0,
                        payload.capacity());
            }
            log.appendRun(run, 0, length, index);
        }
    }
}
