package io.quorate.internal.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.session.SessionLimits;
import java.util.SplittableRandom;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limit in bytes on the replies that sessions keep. */
class KeptRepliesTest {
    private static final SessionLimits LIMITS = new SessionLimits(4, 8, 1_000_000);
    private static final int KEPT = 1000;

    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[SessionEntry.OPEN_LENGTH]);
    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[KEPT]);
    private final SessionTable table = new SessionTable(LIMITS);
    private long index;

    @Test
    void aReplyWithoutRoomIsSentButNotKeptAndItsCommandIsNotExecutedAgain() {
        final long first = open(table);
        final long second = open(table);
        assertEquals(600, command(table, first, 1, 1, 600));

        assertEquals(401, command(table, second, 1, 1, 401));

        assertEquals(600, command(table, first, 1, 1, 0));
        assertEquals(SessionTable.NOT_KEPT, command(table, second, 1, 1, 0));
    }

    @Test
    void shortRepliesAreKeptWhenThereIsNoRoomForLongOnes() {
        final long session = open(table);
        command(table, session, 1, 1, KEPT);
        command(table, session, 2, 1, 32);

        assertEquals(32, command(table, session, 2, 1, 0));
    }

    @Test
    void aReplyMakesRoomOnceItsClientHasItOrItsSessionHasEnded() {
        final long session = open(table);
        command(table, session, 1, 1, KEPT);
        command(table, session, 2, 2, KEPT);
        assertEquals(KEPT, command(table, session, 2, 2, 0));

        apply(table, EntryType.SESSION_CLOSE, session, 0, 0);
        assertEquals(0, table.keptBytes());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aTableThatIsRestoredAgainAndAgainKeepsTheSameReplies(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final SessionTable restored = new SessionTable(LIMITS);
        final long[] firsts = {1, 1, 1};
        final long[] nexts = {1, 1, 1};
        for (int i = 0; i < firsts.length; i++) {
            open(table);
            index--;
            open(restored);
        }
        int notKept = 0;
        for (int step = 0; step < 1000; step++) {
            final int client = random.nextInt(firsts.length);
            firsts[client] = random.nextLong(Math.max(firsts[client], nexts[client] - 6),
                    nexts[client] + 1);
            final long seq = random.nextLong(firsts[client], nexts[client] + 1);
            nexts[client] = Math.max(nexts[client], seq + 1);
            final int length = random.nextBoolean() ? random.nextInt(40) : random.nextInt(KEPT);

            final int replied = command(table, client + 1, seq, firsts[client], length);
            index--;
            assertEquals(replied, command(restored, client + 1, seq, firsts[client], length));
            assertEquals(table.hash(), restored.hash());
            assertTrue(table.keptBytes() <= KEPT);
            notKept += replied == SessionTable.NOT_KEPT ? 1 : 0;
            if (random.nextInt(5) == 0) {
                restore(restored);
            }
        }
        assertTrue(notKept > 0, "the limit was reached");
    }

    private static void restore(final SessionTable ofItself) {
        final ExpandableArrayBuffer image = new ExpandableArrayBuffer();
        final int length = ofItself.encode(image);
        ofItself.beginRestore();
        ofItself.restore(image, 0, length);
    }

    private long open(final SessionTable in) {
        in.limitKeptBytes(KEPT);
        apply(in, EntryType.SESSION_OPEN, 0, 0, 0);
        return index;
    }

    /** Returns the length of the reply: the new one, or the kept one of a repetition. */
    private int command(final SessionTable in, final long session, final long seq, final long first,
            final int replyLength) {
        final SessionAction verdict = apply(in, EntryType.SESSION_COMMAND, session, seq, first);
        if (verdict == SessionAction.EXECUTE) {
            return in.keepReply(index, reply, replyLength);
        }
        assertEquals(SessionAction.REPEAT, verdict);
        return in.repeat(reply);
    }

    private SessionAction apply(final SessionTable in, final int type, final long session,
            final long seq, final long first) {
        SessionEntry.write(entry, 0, session, seq, first);
        return in.onEntry(++index, type, entry, 0);
    }
}
