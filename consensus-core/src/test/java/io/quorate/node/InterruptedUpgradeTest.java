package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.node.member.NodeAgent;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An upgrade that may still take effect is never reported as not executed. In virtual time. */
class InterruptedUpgradeTest {
    private final InlineCluster cluster = InlineCluster.of(3);
    private final List<Outcome> heard = new ArrayList<>();
    private NodeAgent leader;

    @BeforeEach
    void foundWithTheOldFormats() {
        cluster.nodes.forEach(node -> node.raft().upgrade().actAsBuild(6, 6));
        leader = cluster.lead();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void askAsClient() {
        final ClientRequest request = ClientRequest.allocated();
        final UnsafeBuffer nothing = new UnsafeBuffer(new byte[0]);
        request.speaker(77, 0, 0);
        final CuttableTransport network = cluster.transportOf(leader);
        network.onReply((client, reply) -> heard.add(Outcome.ofCode(reply.outcome())));
        network.hearClient(5, request.kind(ClientRequest.UPGRADE, 0).body(nothing, 0, 0), nothing);
    }

    private boolean isAppended() {
        return leader.raft().upgrade().isInLog(Message.NEWEST_VERSION);
    }

    private static String failureOf(final CompletableFuture<Void> upgrade) {
        assertTrue(upgrade.isDone());
        return assertThrows(CompletionException.class, upgrade::join).getCause().getMessage();
    }

    @Test
    void aLeaderThatIsDeposedAfterItHasAppendedTheUpgradeLeavesItsClientInDoubt() {
        askAsClient();
        cluster.runUntil(this::isAppended);

        cluster.transportOf(leader).cut(true);
        cluster.runUntil(() -> !heard.isEmpty());

        assertEquals(Outcome.INDETERMINATE, heard.get(0));
    }

    @Test
    void aLeaderThatIsDeposedBeforeTheMembersHaveAnsweredHasExecutedNothing() {
        cluster.transportOf(leader).cut(true);
        cluster.run(InlineCluster.TIMEOUT_MIN / 2);
        askAsClient();
        cluster.runUntil(() -> !heard.isEmpty());

        assertEquals(Outcome.NOT_LEADER, heard.get(0));
        assertFalse(isAppended());
    }

    @Test
    void aLeaderThatStopsAfterItHasAppendedTheUpgradeWarnsAgainstGoingBack() {
        final CompletableFuture<Void> upgrade = leader.upgrade();
        cluster.runUntil(this::isAppended);

        leader.onClose();

        assertEquals("this member has stopped during the upgrade, which may still take effect; do"
                + " not go back to an old build, and ask the leader to upgrade the cluster again",
                failureOf(upgrade));
    }

    @Test
    void aMemberThatStopsBeforeItHasBegunGivesNoSuchWarning() {
        final CompletableFuture<Void> upgrade = leader.upgrade();

        leader.onClose();

        assertEquals("the node has stopped; ask the leader to upgrade the cluster",
                failureOf(upgrade));
    }
}
