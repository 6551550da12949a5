package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.raft.ChangeState;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Refusal;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** A cluster of three members with a leader, and methods to change its members. */
abstract class MembershipTestCluster {
    final TestCluster cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);

    TestMember leader() {
        return cluster.leader();
    }

    long change(final UnaryOperator<MembershipChange> difference) {
        final Raft raft = leader().raft();
        return raft.change(difference.apply(
                MembershipChange.of(raft.configuration(), raft.configurationIndex())));
    }

    ChangeState changed(final UnaryOperator<MembershipChange> difference) {
        final Raft raft = leader().raft();
        final long index = change(difference);
        assertTrue(index > 0, () -> Refusal.name(index));
        cluster.runUntil("end of the change", () -> !raft.changeState().isUnderWay());
        cluster.run(2 * HEARTBEAT);
        return raft.changeState();
    }

    String members(final int id) {
        return cluster.member(id).raft().configuration().toString();
    }

    /** Commits a command, and waits until those members know that it is committed. */
    void agree(final int... ids) {
        cluster.runUntil("leader", () -> leader() != null);
        final long index = leader().propose();
        assertTrue(index > 0);
        for (final int id : ids) {
            cluster.runUntil("commit at " + id,
                    () -> cluster.member(id).raft().commitIndex() >= index);
        }
    }

    /** Delivers messages one exchange at a time, to stop in the middle of a change. */
    void stepUntil(final BooleanSupplier condition) {
        for (int ms = 0; !condition.getAsBoolean(); ms++) {
            assertTrue(ms < 1000, () -> cluster.member(1).raft().toString());
            cluster.deliver();
            cluster.members.forEach(member -> member.cycle(TestMember.MS));
        }
    }
}
