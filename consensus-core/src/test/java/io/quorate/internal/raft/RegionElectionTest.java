package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.detector.Detection;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ranked elections wherever the voters are. A layout has a letter for the region of each member,
 * or a dash for one that is down. Member 1 leads.
 */
class RegionElectionTest {
    private static final int ONE_WAY_MS = 45;
    private static final int TIMEOUT_MS = 500;

    static Stream<String> layouts() {
        return Stream.concat(extended(2), extended(4))
                .filter(layout -> layout.replace("-", "").length() > layout.length() / 2 + 1);
    }

    private static Stream<String> extended(final int followers) {
        return followers == 0 ? Stream.of("a") : extended(followers - 1)
                .flatMap(layout -> Stream.of(layout + "a", layout + "b", layout + "-"));
    }

    private static int oneWayMs(final String layout, final int from, final int to) {
        return (layout.charAt(from - 1) == 'b') == (layout.charAt(to - 1) == 'b') ? 0 : ONE_WAY_MS;
    }

    private static TestCluster cluster(final String layout) {
        final int n = layout.length();
        final Configuration members = Configuration.of(IntStream.rangeClosed(1, n)
                .mapToObj(id -> new Configuration.Member(id, Configuration.UNBOUND,
                        MemberRole.VOTER, MemberRole.VOTER, 1, "")).toList());
        final TestCluster cluster = TestCluster.of(IntStream.rangeClosed(1, n)
                .mapToObj(id -> new TestMember(id, RaftConfig.of(TestMember.CLUSTER, id, members,
                        50 * MS, TIMEOUT_MS * MS, 2 * TIMEOUT_MS * MS, id).with(new Detection(
                                DetectorSettings.ELECTION_TIMEOUT, ElectionSettings.RANKED))))
                .toArray(TestMember[]::new));
        cluster.member(1).cycle(2 * TIMEOUT_MS * MS);
        cluster.runUntil("leader", () -> cluster.leaders().equals(List.of(1)))
                .delay((from, to) -> oneWayMs(layout, from, to));
        if (layout.contains("-")) {
            cluster.isolate(layout.indexOf('-') + 1);
        }
        return cluster.run(6 * TIMEOUT_MS * MS);
    }

    /** Allows two round trips for the votes, and the turns of two members. */
    private static void assertReplacedByOneVote(final TestCluster cluster, final int noticedMs) {
        final long startNs = cluster.member(2).nowNs();
        cluster.runUntil("successor", () -> cluster.leader() != null && cluster.leader().id != 1);
        assertEquals(2, cluster.leader().raft().term());
        final long tookMs = (cluster.member(2).nowNs() - startNs) / MS;
        assertTrue(tookMs <= noticedMs + 10 * ONE_WAY_MS, tookMs + " ms");
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aSilentLeaderIsReplacedByOneVote(final String layout) {
        final TestCluster cluster = cluster(layout);
        cluster.isolate(1);
        assertReplacedByOneVote(cluster, TIMEOUT_MS);
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aLeaderThatCannotReceiveIsReplacedByOneVote(final String layout) {
        final TestCluster cluster = cluster(layout);
        cluster.members.forEach(member -> cluster.cut(member.id, 1));
        assertReplacedByOneVote(cluster, TIMEOUT_MS);
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aKilledLeaderIsReplacedByOneVote(final String layout) {
        final TestCluster cluster = cluster(layout);
        cluster.isolate(1);
        for (int ms = 0; ms <= ONE_WAY_MS; ms++) {
            for (int id = 2; id <= layout.length(); id++) {
                if (oneWayMs(layout, 1, id) == ms) {
                    cluster.member(id).raft().onConnectionLost(1);
                }
            }
            cluster.run(MS);
        }
        assertReplacedByOneVote(cluster, 0);
    }
}
