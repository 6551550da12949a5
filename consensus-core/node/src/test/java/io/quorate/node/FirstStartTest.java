package io.quorate.node;

import static io.quorate.node.InlineCluster.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What members say that wait for their first start, and the call that founds without others. */
class FirstStartTest {
    private final InlineCluster cluster = InlineCluster.of(3);

    @AfterEach
    void close() {
        cluster.close();
    }

    private void found(final int id) {
        final CompletableFuture<Void> founded = cluster.node(id).found();
        cluster.runUntil(founded::isDone);
        founded.join();
    }

    private String refusal(final int id) {
        return assertThrows(CompletionException.class, () -> found(id)).getCause().getMessage();
    }

    @Test
    void aWaitingMemberNamesTheSilentOneTheCommandAndItsRisk() {
        cluster.node(1).stop();
        cluster.run(5 * TIMEOUT_MAX);
        assertNull(cluster.leader());
        final List<Explanation.Finding> findings = cluster.node(2).explain().findings();
        assertEquals(List.of(new Explanation.Detail(1, "does not answer"),
                new Explanation.Detail(3, "is empty, and lists the same members")),
                findings.get(0).details());
        assertEquals(List.of("the cluster starts automatically once all listed members are running;"
                + " wait for them",
                "to found a cluster without member 1, run \"quorate client FILE found\" or call"
                        + " RaftNode.found(); this needs 2 of the 3 listed voters",
                "WARNING: member 1 must never have held data of this cluster; otherwise there will"
                        + " be two clusters that both accept writes"),
                findings.stream().skip(1).map(Explanation.Finding::sentence).toList());
    }

    @Test
    void aMajorityFoundsTheClusterByTheCallAndTheLateMemberCatchesUp() {
        cluster.node(1).onClose();
        found(2);
        assertEquals(2, cluster.id(cluster.leader()));
        cluster.start(1);
        assertEquals(2, cluster.id(cluster.lead()));
        assertEquals("no cluster was founded: member 1 has a log, so its cluster already exists",
                refusal(1));
    }

    /** Lets member 2 win the election, and then lose touch with member 3, its only follower. */
    private CompletableFuture<Void> foundAndLoseTheMajority() {
        cluster.node(1).stop();
        final CompletableFuture<Void> founded = cluster.node(2).found();
        cluster.runUntil(() -> cluster.node(3).raft().votedFor() == 2);
        cluster.transportOf(cluster.node(3)).cut(true);
        cluster.runUntil(() -> cluster.leader() != null);
        cluster.runUntil(() -> cluster.leader() == null);
        assertEquals(0, cluster.node(2).raft().commitIndex());
        return founded;
    }

    @Test
    void theCallSucceedsIfOnlyALaterLeaderCommitsTheFirstEntry() {
        final CompletableFuture<Void> founded = foundAndLoseTheMajority();
        cluster.run(5 * TIMEOUT_MAX).transportOf(cluster.node(3)).cut(false);
        cluster.runUntil(founded::isDone);

        assertNull(founded.join());
        assertEquals(2, cluster.id(cluster.leader()));
    }

    @Test
    void theCallEndsWithAWarningIfTheMajorityStaysAwayAfterTheElection() {
        final CompletableFuture<Void> founded = foundAndLoseTheMajority();
        cluster.run(21 * TIMEOUT_MAX);

        assertEquals("a leader was elected, but this member knows of no commit; the members that"
                + " have its log go on founding the cluster, so the silent members must never have"
                + " held data of this cluster",
                assertThrows(CompletionException.class, () -> founded.getNow(null)).getCause()
                        .getMessage());
        cluster.transportOf(cluster.node(3)).cut(false);
        cluster.runUntil(() -> cluster.node(3).raft().commitIndex() > 0);
    }

    @Test
    void aMinorityIsToldHowManyItTakes() {
        cluster.node(1).stop();
        cluster.node(3).stop();
        assertEquals("no cluster was founded: it needs 2 of the 3 listed voters, and there is no"
                + " answer from members 1, 3; start more of them, and try again", refusal(2));
    }

    @Test
    void theCallEndsWhenItsNodeHasStopped() {
        cluster.node(1).stop();
        assertEquals("member 1 has stopped; ask the others whether the cluster was founded",
                refusal(1));
    }
}
