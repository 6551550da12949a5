package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.raft.ChangeState;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader forgets what it knows of a member's log when that member opens its storage again. */
class ReopenedStorageTest {
    private final TestCluster cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
    private final Raft leader = cluster.member(1).raft();

    private void propose(final int count) {
        for (int i = 0; i < count; i++) {
            cluster.member(1).propose();
            cluster.run(MS);
        }
        cluster.run(3 * HEARTBEAT);
    }

    /** As after a power failure with page-cache durability, or with an old copy of the disk. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 11})
    void aFollowerThatLostAcknowledgedEntriesGetsThemAgain(final int lost) {
        propose(10);
        final TestMember third = cluster.member(3);
        if (lost > 0) {
            third.log.truncateFrom(third.log.lastIndex() - lost + 1);
            third.log.endBatch();
        }
        third.restart();
        cluster.run(5 * HEARTBEAT);
        assertEquals(leader.lastIndex(), third.log.lastIndex());
        cluster.isolate(2);
        propose(1);
        assertEquals(leader.lastIndex(), leader.commitIndex());
    }

    @Test
    void theClusterIsDegradedWhileTheMemberIsBehind() {
        propose(10);
        final TestMember third = cluster.member(3);
        third.log.truncateFrom(2);
        third.log.endBatch();
        third.restart();
        cluster.cut(1, 3);
        cluster.run(2 * TIMEOUT_MAX);
        assertTrue(leader.troubles().isDegraded());
        cluster.heal();
        cluster.run(2 * TIMEOUT_MAX);
        assertEquals(false, leader.troubles().isDegraded());
    }

    @Test
    void aReplyFromBeforeARestartDoesNotCountAfterIt() {
        propose(3);
        cluster.isolate(2);
        cluster.member(1).propose();
        cluster.member(1).cycle();
        cluster.deliver();
        final List<Outbox.SentMessage> late = cluster.member(3).cycle().outbox.take();
        final long unacknowledged = leader.lastIndex();
        final TestMember third = cluster.member(3);
        third.log.truncateFrom(unacknowledged);
        third.log.endBatch();
        third.restart();
        cluster.cut(1, 3);                           // it can send that it is back, but not receive
        cluster.member(1).cycle(HEARTBEAT);
        cluster.heal();
        cluster.isolate(2);
        cluster.deliver();
        cluster.member(3).cycle();
        cluster.deliver();                               // its first reply
        late.forEach(cluster.member(1)::receive);
        cluster.member(1).cycle();
        assertTrue(leader.commitIndex() < unacknowledged, "the late reply was counted");
        assertTrue(leader.status().staleReplies() > 0);
        cluster.run(5 * HEARTBEAT);
        assertTrue(leader.commitIndex() >= unacknowledged);
    }

    private void change(final UnaryOperator<MembershipChange> difference) {
        cluster.runUntil("chance for a change", () -> leader.change(difference.apply(
                MembershipChange.of(leader.configuration(), leader.configurationIndex()))) > 0);
    }

    @Test
    void aLateReplyOfARemovedStorageDoesNotBlockItsReplacement() {
        cluster.member(1).cycle(HEARTBEAT);
        cluster.deliver();
        final List<Outbox.SentMessage> late = cluster.member(3).cycle().outbox.take();
        change(change -> change.remove(3));
        cluster.runUntil("end of the removal", () -> leader.changeState() == ChangeState.DONE);
        cluster.members.set(2, TestMember.withIdentity(3, 3, 2003));
        change(change -> change.add(3, MemberRole.VOTER, ""));
        late.forEach(cluster.member(1)::receive);
        cluster.runUntil("end of the change", () -> !leader.changeState().isUnderWay());
        assertEquals(ChangeState.DONE, leader.changeState());
        assertEquals(2003, leader.configuration().member(3).identity());
    }

    @Test
    void aRemovedMemberCanReturnWithItsOldStorage() {
        change(change -> change.remove(3));
        cluster.runUntil("end of the removal", () -> leader.changeState() == ChangeState.DONE);
        change(change -> change.add(3, MemberRole.VOTER, ""));
        cluster.runUntil("end of the change", () -> !leader.changeState().isUnderWay());
        assertEquals(ChangeState.DONE, leader.changeState());
        assertEquals(1003, leader.configuration().member(3).identity());
    }
}
