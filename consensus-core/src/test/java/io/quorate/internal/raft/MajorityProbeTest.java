package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Five members reach only member 2, which leads. Member 1 has the highest priority. */
class MajorityProbeTest {
    private static final int MEMBERS = 5;
    private static final int HUB = 2;
    private static final long HOLD = 5 * TIMEOUT_MAX;

    private final TestCluster cluster = TestCluster.of(IntStream.rangeClosed(1, MEMBERS)
            .mapToObj(MajorityProbeTest::member).toArray(TestMember[]::new));
    private final Raft hub = cluster.member(HUB).raft();
    private long term;

    private static TestMember member(final int id) {
        final Configuration members = Configuration.of(IntStream.rangeClosed(1, MEMBERS)
                .mapToObj(each -> new Configuration.Member(each, Configuration.UNBOUND,
                        MemberRole.VOTER, MemberRole.VOTER, each == 1 ? 2 : 1, ""))
                .toList());
        return new TestMember(id, RaftConfig.of(TestMember.CLUSTER, id, members, HEARTBEAT,
                TIMEOUT_MIN, TIMEOUT_MAX, id).withLeading(90, HOLD));
    }

    @BeforeEach
    void cutAllLinksButTheHubs() {
        cluster.runUntil("leader", () -> cluster.leader() != null).run(TIMEOUT_MAX);
        for (int from = 1; from <= MEMBERS; from++) {
            for (int to = 1; to <= MEMBERS; to++) {
                if (from != HUB && to != HUB) {
                    cluster.cut(from, to);
                }
            }
        }
        cluster.runUntil("leading hub", () -> hub.role() == Role.LEADER);
        term = hub.term();
    }

    @Test
    void thePreferredMemberIsNotAskedToTakeOverUntilItReachesAMajority() {
        cluster.run(20 * HOLD);
        assertEquals(List.of(term, 0L), List.of(hub.term(), hub.status().transferAttempts()));

        cluster.heal();
        assertEquals(List.of(1), cluster.run(HOLD + TIMEOUT_MAX).leaders());
    }

    @Test
    void aHandoverPassesOverAMemberThatFindsNoMajority() {
        cluster.heal();
        for (final int other : List.of(1, 4, 5)) {
            cluster.cut(3, other);
            cluster.cut(other, 3);
            cluster.cut(1, other);
        }
        cluster.run(2 * TIMEOUT_MIN);

        hub.transfer(0);

        assertEquals(List.of(4), cluster.run(TIMEOUT_MIN).leaders());
    }

    @Test
    void aTransferToAMemberWithoutAMajorityIsAbortedAndCostsNoTerm() {
        cluster.run(TIMEOUT_MAX);
        hub.transfer(3);
        cluster.run(TIMEOUT_MAX);
        assertEquals(TransferOutcome.ABORTED, hub.transferOutcome());

        cluster.heal();
        assertEquals(List.of(HUB), cluster.run(TIMEOUT_MAX).leaders());
        assertEquals(term, hub.term());
    }
}
