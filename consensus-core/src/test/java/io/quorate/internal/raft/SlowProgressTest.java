package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.MemberProblem;
import io.quorate.raft.Role;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A leader and its one living follower, which is slow in some way. That costs no election. */
class SlowProgressTest {
    private static final long LONG = 20 * TIMEOUT_MAX;

    private final Queue<Outbox.SentMessage> link = new ArrayDeque<>();   // holds entries back
    private TestMember leader = new TestMember(1, 3, 1, 1);
    private TestMember follower = new TestMember(2, 3, 1, 1);
    private long pieces;

    /** Runs both members; the link passes one message with a body in each period. */
    private void run(final long forNs, final long periodNs) {
        for (long passed = MS; passed <= forNs; passed += MS) {
            for (final Outbox.SentMessage message : leader.cycle(MS).outbox.take()) {
                if (message.to() == follower.id && message.isBulk()) {
                    link.add(message);
                } else if (message.to() == follower.id) {
                    follower.receive(message);
                }
            }
            while (!link.isEmpty() && link.peek().read().bodyLength() == 0) {
                follower.receive(link.remove());
            }
            if (passed % periodNs == 0 && !link.isEmpty()) {
                follower.receive(link.remove());
            }
            follower.cycle(MS).outbox.take().stream().filter(reply -> reply.to() == leader.id)
                    .forEach(leader::receive);
        }
    }

    private void assertNeverGaveWay() {
        assertEquals(List.of(Role.LEADER, 0L),
                List.of(leader.raft().role(), leader.raft().stall().term()));
    }

    @Test
    void aMessageThatArrivesInPiecesMayTakeAnyTime() {
        follower.raft().watchPieces(member -> ++pieces);
        leader.becomeLeader();
        run(LONG, 2 * LONG);

        assertNeverGaveWay();
        assertEquals(MemberProblem.NONE, leader.raft().troubles().of(follower.id));
    }

    @Test
    void aMessageOfWhichNothingArrivesEndsTheTerm() {
        final long term = leader.becomeLeader().raft().term();
        run(10 * TestMember.TIMEOUT_MIN, LONG);

        assertEquals(term, leader.raft().stall().term());
        assertEquals(new LeaderLoss(leader.id, term, RoleChangeReason.REPLICATION_STALLED, 0),
                leader.raft().status().lastLeaderLoss());
    }

    /** Seed 356: it had to lead again, and its follower refused reads for half a minute. */
    @Test
    void aMemberThatHasGivenWayDoesNotFailHealthChecksForIt() {
        leader.becomeLeader();
        run(10 * TestMember.TIMEOUT_MIN, LONG);
        leader.raft().onFitness(Fitness.UNFIT);

        assertFalse(DetectionTest.checked(leader, follower.id, leader.raft().term(), false)
                .isUnhealthy());
    }

    @Test
    void aDiskThatSyncsNothingEndsNoTerm() {
        follower.log.stallDisk(true);
        leader.becomeLeader();
        run(LONG, MS);

        assertNeverGaveWay();
    }

    @Test
    void aDiskWithoutRoomEndsNoTerm() {
        follower.log.fill(true);
        leader.becomeLeader();
        run(LONG, MS);

        assertNeverGaveWay();
    }

    @Test
    void aSnapshotThatAdvancesEndsNoTerm() {
        follower = new TestMember(2, 3);
        leader.snapshot(2, 1, 20_000, true);
        leader.open();
        leader.becomeLeader();
        run(LONG, TIMEOUT_MAX);

        assertTrue(follower.raft().compaction.receiver.isReceiving());
        assertNeverGaveWay();
    }

    @Test
    void aFollowerWhoseCycleIsLongerThanAHeartbeatGetsItsLogRepaired() {
        leader = new TestMember(1, 3, 1, 1, 1, 3).becomeLeader();
        follower = new TestMember(2, 3, 1, 2);
        final long cycleNs = HEARTBEAT + 2 * MS;
        for (long passed = MS; passed <= 10 * cycleNs; passed += MS) {
            leader.cycle(MS).outbox.take().stream().filter(message -> message.to() == follower.id)
                    .forEach(follower::receive);
            if (passed % cycleNs == 0) {
                follower.cycle(cycleNs).outbox.take().forEach(leader::receive);
            }
        }

        assertEquals(leader.raft().lastIndex(), follower.raft().commitIndex());
    }
}
