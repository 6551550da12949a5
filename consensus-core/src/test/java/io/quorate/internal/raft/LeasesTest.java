package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.MessageType;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No other member can lead while a leader holds a lease, whatever happens to the others (§6.4.1).
 */
class LeasesTest {
    private final TestCluster cluster =
            TestCluster.of(new TestMember(1, TestMember.config(1, 3, 1, TIMEOUT_MIN)),
                    new TestMember(2, TestMember.config(2, 3, 2, TIMEOUT_MIN)),
                    new TestMember(3, TestMember.config(3, 3, 3, TIMEOUT_MIN))).elect(1)
                    .run(5 * HEARTBEAT);
    private final TestMember leader = cluster.member(1);

    private boolean holdsLease() {
        return leader.raft().reads().holdsLease(leader.nowNs());
    }

    private boolean isSucceeded() {
        return cluster.leaders().stream().anyMatch(id -> id != 1);
    }

    /** All members but the leader restart at any moment of the lease. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 20, 50, 80, 89})
    void aPromiseIsKeptInFullAfterARestart(final int afterMs) {
        cluster.isolate(1);
        cluster.run(afterMs * MS);
        cluster.member(2).restart();
        cluster.member(3).restart();
        for (int ms = 0; holdsLease(); ms++) {
            assertFalse(isSucceeded(), "after " + ms + " ms");
            cluster.run(MS);
        }
        cluster.runUntil("successor", this::isSucceeded);
        assertFalse(holdsLease());
    }

    /** Until the new voters are committed, another quorum may elect a leader. */
    @Test
    void thereIsNoLeaseInAJointConfigurationAndOneAfterwards() {
        cluster.cut(2, 1);
        cluster.cut(3, 1);
        assertTrue(holdsLease());
        assertTrue(leader.raft().change(MembershipChange.of(leader.raft().configuration(),
                leader.raft().configurationIndex()).role(3, MemberRole.LEARNER)) > 0);
        leader.cycle(MS);
        assertTrue(leader.raft().configuration().isJoint());
        leader.cycle();
        assertFalse(holdsLease());
        cluster.heal();
        cluster.run(5 * HEARTBEAT);
        assertEquals("1:voter 2:voter 3:learner", leader.raft().configuration().toString());
        assertTrue(holdsLease());
    }

    /** Clock rates in thousandths; the lease is a tenth shorter than the promise. */
    @ParameterizedTest
    @CsvSource({"1000,1000,false", "960,1040,false", "1040,960,false", "900,1100,true"})
    void aLeaseEndsBeforeThePromisesWhileClockRatesAreWithinTheBound(final int leadersRate,
            final int othersRate, final boolean isOverrun) {
        cluster.isolate(1);
        boolean wasOverrun = false;
        for (int step = 0; step < 4 * TIMEOUT_MIN / MS; step++) {
            leader.cycle(MS / 4 * leadersRate / 1000);
            cluster.member(2).cycle(MS / 4 * othersRate / 1000);
            cluster.member(3).cycle(MS / 4 * othersRate / 1000);
            wasOverrun |= holdsLease() && isFree(2) && isFree(3);
        }
        assertFalse(holdsLease());
        assertEquals(isOverrun, wasOverrun);
    }

    private boolean isFree(final int id) {
        return cluster.member(id).raft().status().standing().member().promisedNs() <= 0;
    }

    /** Answers decided before the pause are still sent; later requests are checked again. */
    @Test
    void aLeaderThatWasPausedDoesNotUseItsOldLease() {
        final TestMember follower = cluster.member(2);
        follower.raft().reads().join(true);
        final Outbox.SentMessage question = follower.cycle(MS).outbox.take().get(0);
        leader.cycle(MS);
        leader.outbox.take();
        assertTrue(holdsLease());
        leader.receive(question);
        leader.cycle(TIMEOUT_MIN);                       // paused while the request waited
        assertEquals(0, leader.outbox.take().stream()
                .filter(letter -> letter.type() == MessageType.READ_REPLY).count());
    }
}
