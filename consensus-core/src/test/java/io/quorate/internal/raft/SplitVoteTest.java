package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.raft.Role;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that learn of their leader's end at about the same time, on hosts that run them late. */
class SplitVoteTest {
    private static final long TIMEOUT_MIN = 6_000 * MS;
    private static final long TIMEOUT_MAX = 7_000 * MS;

    private static TestMember member(final int id, final int n, final long seed) {
        return new TestMember(id, RaftConfig.of(TestMember.CLUSTER, id,
                IntStream.rangeClosed(1, n).boxed().toList(), TestMember.HEARTBEAT, TIMEOUT_MIN,
                TIMEOUT_MAX, seed));
    }

    /** Member 1 has led and is gone; the others have been told. */
    private static TestCluster bereaved(final int n, final long seed) {
        final TestCluster cluster = TestCluster.of(IntStream.rangeClosed(1, n)
                .mapToObj(id -> member(id, n, seed * n + id)).toArray(TestMember[]::new));
        cluster.member(1).cycle(TIMEOUT_MAX);
        cluster.settle().run(10 * MS);
        assertEquals(List.of(1), cluster.leaders());
        cluster.isolate(1);
        for (int id = 2; id <= n; id++) {
            cluster.member(id).raft().onConnectionLost(1);
        }
        return cluster;
    }

    private static List<Integer> successors(final TestCluster cluster) {
        return cluster.leaders().stream().filter(id -> id != 1).toList();
    }

    @Test
    void aCandidateThatGrantsAPreferredOnesPreVoteGivesUpItsOwn() {
        final TestCluster cluster = bereaved(3, 1);
        for (int id = 2; id <= 3; id++) {                     // so late that both start an election
            cluster.member(id).cycle();
            cluster.member(id).cycle(100 * MS);
            assertEquals(Role.PRE_CANDIDATE, cluster.member(id).raft().role());
        }
        cluster.settle();
        assertEquals(List.of(2), successors(cluster));
        assertEquals(2, cluster.member(3).raft().term(), "in one election");
    }

    @ParameterizedTest
    @CsvSource({"3, 40", "3, 100", "5, 40", "5, 100", "7, 100"})
    void aDeadLeaderIsReplacedLongBeforeATimeoutEvenIfMembersRunLate(final int n,
            final int lateMs) {
        for (long seed = 1; seed <= 400; seed++) {
            final TestCluster cluster = bereaved(n, seed);
            final SlowHost host = new SlowHost(cluster, lateMs * MS, seed);
            for (long ms = 0; successors(cluster).isEmpty() && ms < 3_000; ms++) {
                host.run(MS);
            }
            assertTrue(!successors(cluster).isEmpty(), "seed " + seed + ": "
                    + cluster.members.stream().map(m -> m.raft().toString()).toList());
        }
    }
}
