package io.quorate.internal.sessions;

import static io.quorate.internal.sessions.SessionAction.DONE;
import static io.quorate.internal.sessions.SessionAction.EXECUTE;
import static io.quorate.internal.sessions.SessionAction.EXPIRED;
import static io.quorate.internal.sessions.SessionAction.FULL;
import static io.quorate.internal.sessions.SessionAction.OPENED;
import static io.quorate.internal.sessions.SessionAction.OUT_OF_SEQUENCE;
import static io.quorate.internal.sessions.SessionAction.REPEAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.port.SnapshotView;
import io.quorate.session.SessionLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A session table that gets entries as from a log; the test counts the indexes. */
class SessionTableTest {
    private static final long TIMEOUT = 1000;

    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[64]);
    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[1024]);
    private SessionTable table = new SessionTable(new SessionLimits(3, 4, TIMEOUT));
    private long index;
    private int maxSessions = 3;

    private SessionAction apply(final int type, final long stampMs, final long session,
            final long seq, final long first) {
        SessionEntry.write(entry, 0, session, seq, first);
        SessionEntry.writeLimits(entry, 0, maxSessions, 4, TIMEOUT);
        SessionEntry.stamp(entry, 0, stampMs);
        return table.onEntry(++index, type, entry, 0);
    }

    private long open(final long stampMs) {
        assertEquals(OPENED, apply(EntryType.SESSION_OPEN, stampMs, 0, 0, 0));
        return index;
    }

    private SessionAction command(final long stampMs, final long session, final long seq,
            final long first) {
        final SessionAction verdict = apply(EntryType.SESSION_COMMAND, stampMs, session, seq,
                first);
        if (verdict == EXECUTE) {
            reply.putLong(0, seq * 7);
            table.keepReply(index, reply, Long.BYTES);
        }
        return verdict;
    }

    @Test
    void membersWithDifferentLimitsHaveTheSameTableBeforeTheFirstSession() {
        assertEquals(new SessionTable(new SessionLimits(2, 3, 4_000)).hash(),
                new SessionTable(new SessionLimits(5, 6, 7_000)).hash());
    }

    @Test
    void aRepeatedCommandGetsTheSameReplyWithoutBeingExecuted() {
        final long session = open(0);
        assertEquals(EXECUTE, command(1, session, 1, 1));
        final long executedAt = index;
        assertEquals(REPEAT, command(2, session, 1, 1));
        reply.setMemory(0, 64, (byte) 0);
        assertEquals(Long.BYTES, table.repeat(reply));
        assertEquals(7, reply.getLong(0));
        assertEquals(executedAt, table.repeatedIndex());
    }

    @Test
    void commandsOfASessionAreExecutedInTheOrderOfTheirNumbers() {
        final long session = open(0);
        assertEquals(OUT_OF_SEQUENCE, command(1, session, 2, 1));
        assertEquals(EXECUTE, command(1, session, 1, 1));
        assertEquals(EXECUTE, command(1, session, 2, 1));
        assertEquals(OUT_OF_SEQUENCE, command(1, session, 4, 1));
        assertEquals(OUT_OF_SEQUENCE, command(1, session, Long.MAX_VALUE, 1));
        assertEquals(OUT_OF_SEQUENCE, command(1, session, 0, 0));
        assertEquals(EXECUTE, command(1, session, 3, 1));
    }

    @Test
    void commandsThatShareAFrameAreTreatedLikeSingleOnes() {
        final long session = open(0);
        assertEquals(EXECUTE, command(1, session, 1, 1));
        assertEquals(REPEAT, apply(EntryType.SESSION_COMMAND, 1, session, 1, 1));
        assertEquals(EXECUTE, table.onNextCommand());
        table.keepReply(++index, reply, Long.BYTES);
        assertEquals(EXECUTE, table.onNextCommand());
        table.keepReply(++index, reply, Long.BYTES);
        assertEquals(EXECUTE, table.onNextCommand());
        table.keepReply(++index, reply, Long.BYTES);
        assertEquals(OUT_OF_SEQUENCE, table.onNextCommand(), "beyond the window");
        assertEquals(EXPIRED, apply(EntryType.SESSION_COMMAND, 1, 99, 1, 1));
        assertEquals(EXPIRED, table.onNextCommand());
    }

    @Test
    void acknowledgedCommandsAreFreedAndNeverExecutedAgain() {
        final long session = open(0);
        assertEquals(EXECUTE, command(1, session, 1, 1));
        assertEquals(EXECUTE, command(1, session, 2, 2));
        assertEquals(OUT_OF_SEQUENCE, command(1, session, 1, 1));     // a late repetition
        assertEquals(REPEAT, command(1, session, 2, 2));
        assertEquals(EXECUTE, command(1, session, 9, 9));             // the client gave up 3 to 8
        assertEquals(OUT_OF_SEQUENCE, command(1, session, 5, 3));
    }

    @Test
    void theWindowLimitsTheKeptReplies() {
        final long session = open(0);
        for (int seq = 1; seq <= 4; seq++) {
            assertEquals(EXECUTE, command(1, session, seq, 1));
        }
        assertEquals(OUT_OF_SEQUENCE, command(1, session, 5, 1));
        assertEquals(EXECUTE, command(1, session, 5, 2));
    }

    @Test
    void aSessionExpiresExactlyAtItsTimeout() {
        final long early = open(0);
        final long late = open(1);
        assertEquals(EXPIRED, command(TIMEOUT, early, 1, 1));
        assertEquals(EXECUTE, command(TIMEOUT, late, 1, 1));
        assertEquals(EXECUTE, command(2 * TIMEOUT - 1, late, 2, 1));
        assertEquals(DONE, apply(EntryType.SESSION_KEEP_ALIVE, 3 * TIMEOUT - 2, late, 0, 3));
        assertEquals(EXPIRED, command(4 * TIMEOUT - 2, late, 3, 3));
        assertEquals(0, table.size());
    }

    @Test
    void timeNeverRunsBackwardsWhateverALeaderStamps() {
        final long session = open(5000);
        assertEquals(EXECUTE, command(1, session, 1, 1));
        assertEquals(5000, table.nowMs());
        assertEquals(EXPIRED, command(5000 + TIMEOUT, session, 2, 1));
    }

    @Test
    void commandsOfAnUnknownOrClosedSessionAreNeverExecuted() {
        assertEquals(EXPIRED, command(1, 77, 1, 1));
        final long session = open(0);
        assertEquals(DONE, apply(EntryType.SESSION_CLOSE, 1, session, 0, 0));
        assertEquals(EXPIRED, command(1, session, 1, 1));
        assertEquals(EXPIRED, apply(EntryType.SESSION_CLOSE, 1, session, 0, 0));
    }

    @Test
    void aFullTableRefusesNewSessionsUntilOneEnds() {
        final long first = open(0);
        open(500);
        open(500);
        assertEquals(FULL, apply(EntryType.SESSION_OPEN, 999, 0, 0, 0));
        assertEquals(OPENED, apply(EntryType.SESSION_OPEN, 1000, 0, 0, 0));
        assertEquals(EXPIRED, command(1000, first, 1, 1));
        maxSessions = 100;                                    // as of a leader with other limits
        for (int i = 3; i < 100; i++) {
            open(1001);
        }
        assertEquals(FULL, apply(EntryType.SESSION_OPEN, 1001, 0, 0, 0));
    }

    @Test
    void aTableRestoredFromItsSnapshotIsEqual() {
        final SplittableRandom random = new SplittableRandom(7);
        maxSessions = 40;
        for (int i = 0; i < 5_000; i++) {
            anything(random, i);
            if (i % 500 == 0) {
                final SessionTable restored = new SessionTable(SessionLimits.usual());
                final SnapshotView view = table.snapshot();
                final int hash = table.hash();
                command(i, index, 1, 1);                      // later entries are not part of it
                restored.beginRestore();
                while (!view.write(restored::restore, 1 + random.nextInt(2_000))) {
                    // in slices
                }
                assertEquals(hash, restored.hash());
                restored.beginRestore();
                table.snapshot().write(restored::restore, Integer.MAX_VALUE);
                assertEquals(table.hash(), restored.hash());
                table = restored;
            }
        }
        assertTrue(table.size() > 0);
    }

    @Test
    void freedRepliesAreNoPartOfTheTablesState() {
        final long session = open(0);
        for (int seq = 1; seq <= 4; seq++) {
            command(0, session, seq, 1);
        }
        command(0, session, 5, 5);                            // 2 to 4 are not freed yet
        final int hash = table.hash();
        assertEquals(DONE, apply(EntryType.SESSION_KEEP_ALIVE, 0, session, 0, 5));
        assertEquals(hash, table.hash());
    }

    @Test
    void aFreedReplyMakesRoomForTheNextOneOfAnyLength() {
        final long session = open(0);
        final SplittableRandom random = new SplittableRandom(3);
        final long[] lengths = new long[20_000];
        int first = 1;
        for (int seq = 1; seq < lengths.length; seq++) {
            first = Math.max(first, seq - random.nextInt(4));
            assertEquals(EXECUTE, apply(EntryType.SESSION_COMMAND, 0, session, seq, first));
            lengths[seq] = random.nextInt(300);
            reply.setMemory(0, 300, (byte) seq);
            table.keepReply(index, reply, (int) lengths[seq]);
            assertEquals(REPEAT, apply(EntryType.SESSION_COMMAND, 0, session, first, first));
            assertEquals(lengths[first], table.repeat(reply));
            if (lengths[first] > 0) {
                assertEquals((byte) first, reply.getByte((int) lengths[first] - 1));
            }
        }
        assertTrue(table.bytes() < 2 << 20, "blocks are used again: " + table.bytes());
    }

    private void anything(final SplittableRandom random, final int i) {
        final long session = 1 + random.nextLong(index + 1);
        final long seq = 1 + random.nextLong(8);
        switch (random.nextInt(6)) {
            case 0 -> apply(EntryType.SESSION_OPEN, i, 0, 0, 0);
            case 1 -> apply(EntryType.SESSION_KEEP_ALIVE, i, session, 0, seq);
            case 2 -> apply(random.nextInt(5) == 0 ? EntryType.SESSION_CLOSE
                    : EntryType.SESSION_KEEP_ALIVE, i, session, 0, 1);
            default -> command(i, session, seq, Math.max(1, seq - random.nextInt(3)));
        }
    }

    /** Compares the table with a map that remembers every command and reply. */
    @Test
    void noCommandOfARandomHistoryIsExecutedTwice() {
        for (int seed = 0; seed < 50; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            table = new SessionTable(new SessionLimits(3, 4, TIMEOUT));
            final Map<String, Long> executedAt = new HashMap<>();
            for (int i = 0; i < 2_000; i++) {
                final long session = 1 + random.nextLong(index + 1);
                final long seq = 1 + random.nextLong(12);
                final String name = session + "/" + seq;
                switch (command(i / 4, session, seq, Math.max(1, seq - random.nextInt(5)))) {
                    case EXECUTE -> assertEquals(null, executedAt.put(name, index));
                    case REPEAT -> {
                        assertEquals(executedAt.get(name), table.repeatedIndex());
                        assertEquals(Long.BYTES, table.repeat(reply));
                        assertEquals(seq * 7, reply.getLong(0));
                    }
                    default -> apply(EntryType.SESSION_OPEN, i / 4, 0, 0, 0);
                }
            }
        }
    }

    @Test
    void aLongReplyIsKeptCompletely() {
        for (int length = 0; length < 1024; length += 13) {
            final long session = open(0);
            SessionEntry.write(entry, 0, session, 1, 1);
            assertEquals(EXECUTE, table.onEntry(++index, EntryType.SESSION_COMMAND, entry, 0));
            for (int i = 0; i < length; i++) {
                reply.putByte(i, (byte) (i * 31));
            }
            table.keepReply(index, reply, length);
            reply.setMemory(0, 1024, (byte) 0);
            assertEquals(REPEAT, command(0, session, 1, 1));
            assertEquals(length, table.repeat(reply));
            for (int i = 0; i < length; i++) {
                assertEquals((byte) (i * 31), reply.getByte(i));
            }
            apply(EntryType.SESSION_CLOSE, 0, session, 0, 0);
        }
        assertTrue(table.bytes() < 2 << 20, "blocks are used again");
    }

    @Test
    void aMillionSessionsWithAReplyEachTakeTheDocumentedMemory() {
        maxSessions = 1_000_000;
        table = new SessionTable(new SessionLimits(maxSessions, 4, TIMEOUT));
        for (int i = 0; i < maxSessions; i++) {
            command(0, open(0), 1, 1);
        }
        assertEquals(FULL, apply(EntryType.SESSION_OPEN, 0, 0, 0, 0));
        final long stated = 64L * maxSessions + 64L * maxSessions + (1 << 20);
        assertTrue(table.bytes() <= stated, table.bytes() + " of " + stated);
        assertEquals(OPENED, apply(EntryType.SESSION_OPEN, TIMEOUT, 0, 0, 0));
        assertEquals(1, table.size());
    }
}
