package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.BatchLimit;
import io.quorate.raft.Role;
import io.quorate.wire.EntryFrame;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A link that takes five heartbeats for each message with a body carries data, not copies. */
class SlowLinkTest {
    private static final long MESSAGE_NS = 5 * HEARTBEAT;
    private static final int ENTRIES = 600;
    private static final int MISSED = 200;
    private static final long[] LOG = LongStream.generate(() -> 1).limit(ENTRIES).toArray();

    private final TestMember leader = new TestMember(1, 3, LOG);
    private final TestMember near = new TestMember(2, 3, LOG);
    private final TestMember far = new TestMember(3, 3);
    private final List<TestMember> members = List.of(leader, near, far);
    private final Queue<Outbox.SentMessage> link = new ArrayDeque<>();
    private long carried;                                 // bytes of bodies
    private int longest;
    private int messages;
    private int lostMessage = -1;

    @Test
    void entriesThatAreOnlySlowAreNotSentAgain() {
        catchUp();
        assertTrue(carried < 1.1 * entryBytes(), carried + " bytes for " + entryBytes());
    }

    @Test
    void batchesAreShortAlthoughTheTransportTakesLongOnes() {
        leader.outbox.frameCapacity = 64 << 10;
        catchUp();
        assertTrue(entryBytes() > BatchLimit.SHORTEST && longest <= BatchLimit.SHORTEST,
                longest + " bytes in one message, of " + entryBytes());
    }

    @Test
    void aLostMessageCostsOneWindowOfCopies() {
        lostMessage = 8;
        catchUp();
        assertTrue(carried < 1.4 * entryBytes(), carried + " bytes for " + entryBytes());
    }

    @Test
    void aSnapshotThatIsOnlySlowIsNotSentAgain() {
        leader.snapshot(ENTRIES, 1, 20_000, true);
        leader.open();
        catchUp();
        final long length = leader.snapshots.newest().length();
        assertTrue(carried < 1.1 * length, carried + " bytes for " + length);
    }

    /** Loss checks that were meant for the old process reach the new one after its heartbeats. */
    @Test
    void aRestartedFollowerGetsWhatItMissedOnce() {
        catchUp();
        far.cycle().outbox.take().forEach(this::send);
        for (int i = 0; i < MISSED; i++) {
            leader.propose();
            runWithoutFar(HEARTBEAT);
        }
        far.restart();
        leader.cycle(HEARTBEAT);
        carried = 0;
        runUntilFarHasAll();
        assertEquals((long) MISSED * EntryFrame.frameLength(8), carried);
    }

    private static long entryBytes() {
        return (long) ENTRIES * EntryFrame.HEADER_LENGTH;
    }

    private void catchUp() {
        leader.becomeLeader();
        runUntilFarHasAll();
    }

    private void runWithoutFar(final long forNs) {
        for (long nowNs = 0; nowNs < forNs; nowNs += MS) {
            List.of(leader, near).forEach(member -> member.cycle(MS).outbox.take().stream()
                    .filter(message -> message.to() != far.id).forEach(this::send));
        }
    }

    private void runUntilFarHasAll() {
        for (long nowNs = 0; far.raft().lastIndex() < leader.raft().lastIndex(); nowNs += MS) {
            assertTrue(nowNs < 20_000 * MS, "the member has not caught up");
            members.forEach(member -> member.cycle(MS).outbox.take().forEach(this::send));
            if (nowNs % MESSAGE_NS == MESSAGE_NS - MS) {
                carryOne();
            }
        }
        assertEquals(Role.LEADER, leader.raft().role());
    }

    /** Heartbeats and replies have a lane of their own; loss checks follow the entries. */
    private void send(final Outbox.SentMessage message) {
        if (message.to() == far.id && message.isBulk()) {
            link.add(message);
        } else {
            members.get(message.to() - 1).receive(message);
        }
    }

    private void carryOne() {
        int length = 0;
        while (length == 0 && !link.isEmpty()) {
            final Outbox.SentMessage message = link.remove();
            length = message.read().bodyLength();
            carried += length;
            longest = Math.max(longest, length);
            if (length == 0 || ++messages != lostMessage) {
                far.receive(message);
            }
        }
    }
}
