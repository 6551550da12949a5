package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.raft.Raft;
import io.quorate.port.Durability;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Refusal;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes come to a cluster that runs, and leave it, as an operator makes them. In virtual time. */
class JoiningTest {
    private static final long CLUSTER = 90_314;
    private static final long MS = InlineCluster.MS;

    private final List<RaftNode> nodes = new ArrayList<>();
    private long nowNs;

    private RaftNode launch(final int id, final int listed, final boolean isJoining) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(CLUSTER).self(id)
                .transport("loopback").storage("memory", Durability.MEMORY)
                .threading(Threading.INLINE).set("breaker.heap", "100").join(isJoining)
                .member(id, "");
        for (int member = 1; member <= listed; member++) {
            config.member(member, "");
        }
        final RaftNode node = RaftNode.launch(config.build(), InlineCluster.ECHO,
                NodeParts.standard().clocks(new Clocks(() -> nowNs, () -> nowNs / MS)));
        nodes.add(node);
        return node;
    }

    @AfterEach
    void close() {
        nodes.forEach(RaftNode::close);
    }

    private void runUntil(final String what, final BooleanSupplier condition) {
        final long endNs = nowNs + 60_000 * MS;
        while (!condition.getAsBoolean()) {
            assertTrue(nowNs < endNs, "waited a virtual minute for " + what);
            nowNs += MS;
            nodes.forEach(RaftNode::doWork);
        }
    }

    /** Waits for a leader that has recorded every disk, so that it changes nothing by itself. */
    private RaftNode leader() {
        runUntil("a leader", () -> nodes.stream().anyMatch(JoiningTest::leadsAtRest));
        return nodes.stream().filter(JoiningTest::leadsAtRest).findFirst().orElseThrow();
    }

    private static boolean leadsAtRest(final RaftNode node) {
        final Configuration configuration = node.membership().configuration();
        return node.role() == Role.LEADER && hasCommittedItsMembers(node)
                && configuration.isClusterIdentityCommitted()
                && configuration.members().stream().allMatch(
                        member -> member.identity() != 0 || member.after() == MemberRole.LEARNER);
    }

    private static boolean hasCommittedItsMembers(final RaftNode node) {
        return node.counters().get(NodeCounter.COMMIT_INDEX) >= node.membership().index();
    }

    private MembershipChange members() {
        return leader().membership().change();
    }

    private ChangeAnswer change(final MembershipChange change) {
        final CompletableFuture<ChangeAnswer> answer = leader().change(change);
        runUntil("the answer to a change", answer::isDone);
        return answer.join();
    }

    private void assertChanges(final MembershipChange change) {
        final ChangeAnswer answer = change(change);
        assertTrue(answer.isDone(), answer::toString);
    }

    private Outcome writeAt(final RaftNode node) {
        try (Submitter submitter = node.submitter(1)) {
            final Outcome[] outcome = {submitter.submit(1, new UnsafeBuffer(new byte[8]), 0, 8)};
            runUntil("the answer to a write", () -> {
                submitter.poll(answer -> outcome[0] = answer.outcome(), 1);
                return outcome[0] != Outcome.ACCEPTED;
            });
            return outcome[0];
        }
    }

    @Test
    void aNodeJoinsAClusterThatRunsAndTheFirstLeaderLeavesIt() {
        for (int id = 1; id <= 3; id++) {
            launch(id, 3, false);
        }
        final int first = leader().leaderId();
        final RaftNode joiner = launch(4, 3, true);

        assertChanges(members().add(4, MemberRole.VOTER, "").remove(first));

        runUntil("another leader", () -> leader().leaderId() != first
                && joiner.membership().configuration().member(first) == null);
        final Configuration after = leader().membership().configuration();
        assertEquals(3, after.members().size());
        assertEquals(MemberRole.VOTER, after.member(4).after());
        assertEquals(Outcome.COMMITTED, writeAt(leader()));
    }

    /** Its leader does not tell it any more who leads: a client must not wait for that. */
    @Test
    void aMemberThatHasLeftForwardsNoWrite() {
        for (int id = 1; id <= 3; id++) {
            launch(id, 3, false);
        }
        final int leaver = leader().leaderId() % 3 + 1;
        final RaftNode gone = nodes.get(leaver - 1);

        assertChanges(members().remove(leaver));

        runUntil("the member to learn of its removal", () -> gone.role() == Role.FOLLOWER
                && gone.membership().configuration().member(leaver) == null
                && hasCommittedItsMembers(gone));
        assertEquals(Outcome.NOT_LEADER, writeAt(gone));
    }

    @Test
    void aChangeThatIsRefusedSaysWhy() {
        launch(1, 1, false);
        final MembershipChange change = members();
        assertChanges(members().add(2, MemberRole.LEARNER, ""));

        final ChangeAnswer stale = change(change);
        assertEquals(Refusal.STALE_CONFIGURATION, stale.code());
        assertTrue(stale.toString().startsWith("STALE_CONFIGURATION"), stale::toString);
        assertThrows(IllegalArgumentException.class, () -> change.remove(1));

        nodes.get(0).close();
        assertEquals(Raft.NOT_LEADER, nodes.get(0).change(change).getNow(stale).code());
    }
}
