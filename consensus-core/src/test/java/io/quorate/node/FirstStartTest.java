package io.quorate.node;

import static io.quorate.node.InlineCluster.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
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

    private void found(final int id, final Integer... without) {
        final CompletableFuture<Void> founded = cluster.node(id).found(Set.of(without));
        for (int i = 0; i < 100 && !founded.isDone(); i++) {
            cluster.run(TIMEOUT_MAX);
        }
        assertTrue(founded.isDone());
        founded.join();
    }

    private String refusal(final int id, final Integer... without) {
        return assertThrows(CompletionException.class, () -> found(id, without)).getCause()
                .getMessage();
    }

    @Test
    void aWaitingMemberAdvisesToStartTheSilentOneAndNotToFound() {
        cluster.node(1).stop();
        cluster.run(5 * TIMEOUT_MAX);
        assertNull(cluster.leader());
        final List<Explanation.Finding> findings = cluster.node(2).explain().findings();
        assertEquals(List.of(new Explanation.Detail(1, "does not answer"),
                new Explanation.Detail(3, "is empty, and lists the same members")),
                findings.get(0).details());
        assertEquals(List.of("start member 1, or check why there is no answer"),
                findings.stream().skip(1).map(Explanation.Finding::sentence).toList());
    }

    @Test
    void aMajorityFoundsTheClusterWithoutANamedMemberWhichCatchesUp() {
        cluster.node(1).onClose();
        assertEquals("no cluster was founded: member 2 gets no answer from member 1; start all"
                + " members, check their ports and keys, and try again", refusal(2));
        found(2, 1);
        assertEquals(2, cluster.id(cluster.leader()));
        cluster.start(1);
        assertEquals(2, cluster.id(cluster.lead()));
        assertEquals("no cluster was founded: member 1 has a log, so its cluster already exists",
                refusal(1));
    }

    /** Lets member 2 win the election, and then lose touch with member 3, its only follower. */
    private CompletableFuture<Void> foundAndLoseTheMajority() {
        cluster.node(1).stop();
        final CompletableFuture<Void> founded = cluster.node(2).found(Set.of(1));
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

        assertEquals("a leader was elected, but this member knows of no commit; the members go on"
                + " founding the cluster once a majority of them reach each other",
                assertThrows(CompletionException.class, () -> founded.getNow(null)).getCause()
                        .getMessage());
        cluster.transportOf(cluster.node(3)).cut(false);
        cluster.runUntil(() -> cluster.node(3).raft().commitIndex() > 0);
    }

    @Test
    void aLaterOrderReplacesOneThatWaitsForASilentMember() {
        cluster.node(1).stop();
        final CompletableFuture<Void> first = cluster.node(2).found(Set.of());
        cluster.run(TIMEOUT_MAX);

        found(2, 1);

        assertTrue(first.exceptionNow().getMessage().startsWith("a later order"));
    }

    @Test
    void aMinorityIsToldHowManyItTakes() {
        cluster.node(1).stop();
        cluster.node(3).stop();
        assertEquals("no cluster was founded: it needs 2 of the 3 listed voters; start more of"
                + " them, and leave out fewer", refusal(2, 1, 3));
        assertEquals("no cluster was founded: member 2 can leave out only members of [1, 3], not"
                + " [4]", refusal(2, 4));
    }

    @Test
    void theCallEndsWhenItsNodeHasStopped() {
        cluster.node(1).stop();
        assertEquals("member 1 has stopped; ask the others whether the cluster was founded",
                refusal(1));
    }
}
