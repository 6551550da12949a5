package io.quorate.internal.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.session.SessionLimits;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The owners of sessions, in the table and in its snapshots. */
class SessionOwnersTest {
    private static final SessionLimits LIMITS = new SessionLimits(4, 8, 1000);

    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[SessionEntry.OPEN_LENGTH_MAX]);
    private final SessionTable table = new SessionTable(LIMITS);
    private long index;

    private long open(final String owner) {
        SessionEntry.writeLimits(entry, 0, 100, 8, 1000);
        final int length = SessionEntry.writeOwner(entry, 0, owner);
        assertEquals(SessionAction.OPENED,
                table.onEntry(++index, EntryType.SESSION_OPEN, entry, 0));
        table.own(SessionEntry.owner(entry, 0, length));
        return index;
    }

    private SessionAction apply(final int type, final long session) {
        SessionEntry.write(entry, 0, session, 1, 1);
        return table.onEntry(++index, type, entry, 0);
    }

    @Test
    void aSnapshotKeepsEachOwnerBesideTheRepliesOfItsSession() {
        final List<String> owners = IntStream.range(0, 65).mapToObj("x"::repeat).toList();
        final List<Long> sessions = owners.stream().map(this::open).toList();
        for (final long session : sessions) {
            assertEquals(SessionAction.EXECUTE, apply(EntryType.SESSION_COMMAND, session));
            assertEquals(owners.get(sessions.indexOf(session)), table.owner());
            table.keepReply(index, entry, 3);
        }
        final ExpandableArrayBuffer image = new ExpandableArrayBuffer();
        final SessionTable restored = new SessionTable(LIMITS);
        restored.beginRestore();
        restored.restore(image, 0, table.encode(image));

        assertEquals(owners, sessions.stream().map(restored::ownerOf).toList());
        assertEquals(table.hash(), restored.hash());
    }

    @Test
    void aSessionDoesNotInheritTheOwnerOfTheOneWhosePlaceItTakes() {
        final long closed = open("shop");
        apply(EntryType.SESSION_CLOSE, closed);

        assertEquals("", table.ownerOf(open("")));
        assertEquals("", table.ownerOf(closed));
    }

    @Test
    void aSnapshotWithoutOwnersHasNoItemThatOldBuildsWouldRefuse() {
        final ExpandableArrayBuffer image = new ExpandableArrayBuffer();
        final int empty = table.encode(image);
        open("");

        assertEquals(empty + 40, table.encode(image));
    }
}
