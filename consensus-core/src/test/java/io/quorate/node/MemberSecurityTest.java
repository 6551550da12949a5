package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.internal.node.status.SecurityLines;
import io.quorate.port.Storage;
import io.quorate.raft.MemberRole;
import io.quorate.security.ClearText;
import io.quorate.security.KeyException;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import io.quorate.security.SecurityStatus;
import io.quorate.security.TrustedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New lists of keys at a running member, and what it says of clear text. */
class MemberSecurityTest {
    private final SecurityLines log = new SecurityLines();
    private final KeyedCluster cluster = new KeyedCluster((id, keys) -> keys);
    private final Keyring keys = cluster.keyrings.get(1);

    @AfterEach
    void close() {
        cluster.close();
        log.close();
    }

    private static KeyList without(final int... members) {
        KeyList list = KeyedCluster.LIST;
        for (final int id : members) {
            list = list.without(KeyedCluster.member(id).key());
        }
        return list;
    }

    private static TrustedKey nextKey(final int id) {
        return TrustedKey.member(KeyedCluster.key("next" + id).publicKey(), "m" + id, id);
    }

    @Test
    void aListThatWouldCostTheMajorityIsRefusedAndTheOldOneStays() {
        for (final KeyList next : List.of(without(2, 3),
                without(2, 3).with(nextKey(2)).with(nextKey(3)))) {
            final String reason =
                    assertThrows(KeyException.class, () -> keys.replace(next)).getMessage();
            assertTrue(reason.contains("would cost member 1 its majority, because the list lacks"
                    + " the keys that members [2, 3] use"), reason);
            assertEquals(KeyedCluster.LIST.keys(), keys.list().keys());
        }
        cluster.runUntil(() -> cluster.count(1, NodeCounter.KEY_LISTS_REFUSED) == 2);
        assertEquals(1, cluster.count(1, NodeCounter.KEY_LIST_OUTDATED));

        keys.replace(keys.list());
        cluster.runUntil(() -> cluster.count(1, NodeCounter.KEY_LIST_OUTDATED) == 0);
    }

    @Test
    void theKeyOfOneMemberOfThreeCanBeWithdrawnButNotASecondOne() {
        keys.replace(without(3));

        assertThrows(KeyException.class, () -> keys.replace(without(3, 1)));
        assertEquals(List.of(), keys.list().ofMember(3));
    }

    @Test
    void aMemberThatIsClosedObjectsToNoList() {
        cluster.nodes.get(1).close();
        keys.replace(without(2, 3));

        assertEquals(List.of(), keys.list().ofMember(2));
    }

    @Test
    void aMemberWhoseListHasItsKeyAsAnothersIsRefusedAtItsStart() {
        cluster.nodes.get(3).close();
        final NodeConfig config = cluster.config(3).security(Keyring.of(SecurityMode.REQUIRED,
                KeyedCluster.key("shop"), KeyedCluster.LIST)).build();

        final String reason = assertThrows(ConfigException.class, () -> RaftNode.launch(config,
                InlineCluster.ECHO, NodeParts.standard().transport(cluster))).getMessage();
        assertTrue(reason.contains("does not list this member's key for member 3"), reason);
    }

    @Test
    void clearTextIsNamedInTheStatusCountedAndWarnedOfOnce() {
        final QuorateClient viewer = cluster.connect("viewer", 1);
        assertTrue(cluster.join(viewer.security()).hasAllMembersSealed());
        final ClearText client = new ClearText(0, "host:9", "it has no key");
        final ClearText member = new ClearText(3, "", "its key is not listed");

        cluster.clearText = List.of(client, member);
        cluster.run(Duration.ofSeconds(5));

        assertEquals(new SecurityStatus(SecurityMode.REQUIRED, SecurityMode.REQUIRED,
                KeyedCluster.member(1).key().toString(), 2, List.of(member, client), List.of(), ""),
                cluster.join(viewer.security()));
        assertEquals(2, cluster.count(1, NodeCounter.CLEAR_TEXT));
        assertEquals(List.of("member 1 communicates in clear text, which anybody can read and"
                + " forge, with member 3 (its key is not listed), a client at host:9 (it has no"
                + " key); see docs/operate/security.md"), log.of(cluster.clusterId).stream()
                        .filter(line -> line.startsWith("member 1")).toList());
    }

    private void reportAsDown(final Integer... members) {
        cluster.unreachable = List.of(members);
        cluster.run(Duration.ofSeconds(1));
    }

    @Test
    void aVoterCountsForTheMajorityOnlyWhileItIsUp() {
        reportAsDown(3);
        final String reason =
                assertThrows(KeyException.class, () -> keys.replace(without(2))).getMessage();
        assertTrue(reason.contains("members [2] use, while members [3] are down"), reason);
        assertThrows(KeyException.class, () -> cluster.keyrings.get(2).replace(without(2)));

        reportAsDown();
        cluster.run(Duration.ofSeconds(3));
        keys.replace(without(2));
    }

    @Test
    void aVoterThatHasLostItsDiskDoesNotCount() {
        cluster.run(Duration.ofSeconds(1));
        cluster.nodes.get(3).close();
        cluster.launch(3);
        cluster.run(Duration.ofSeconds(3));

        assertThrows(KeyException.class, () -> keys.replace(without(2)));
        assertThrows(KeyException.class, () -> cluster.keyrings.get(2).replace(without(2)));

        cluster.nodes.get(2).close();
        reportAsDown(2);
        cluster.run(Duration.ofSeconds(10));

        assertThrows(KeyException.class, () -> keys.replace(without(2)), "nor without a leader");
    }

    /** Replaces member 3's disk, stops all members, and recovers it without that change. */
    private static void recoverWithFormerLog(final KeyedCluster stored, final Path home)
            throws IOException {
        final RaftNode leader = stored.nodes.get(1);
        final QuorateClient root = stored.connect("root", 1);
        final long lastKept = stored.count(1, NodeCounter.COMMIT_INDEX);
        stored.nodes.get(3).close();
        stored.join(root.change(leader.membership().change().remove(3)));
        Files.move(home.resolve("member-3"), home.resolve("former"));
        stored.launch(3);
        stored.join(root.change(leader.membership().change().add(3, MemberRole.VOTER, "")));
        stored.nodes.values().forEach(RaftNode::close);

        final NodeConfig config = stored.config(3).build();
        try (Storage disk = NodeParts.standard().storageOf(config).open(config.storageSettings())) {
            disk.log().truncateFrom(lastKept + 1);
        }
        Recovery.acceptLoss(config);
    }

    @Test
    void aVoterThatIsUnsureOfItsVoteKeepsAMajorityWithoutItself(@TempDir final Path home)
            throws IOException {
        try (KeyedCluster stored = new KeyedCluster((id, usual) -> usual, home)) {
            recoverWithFormerLog(stored, home);
            stored.launch(3);
            final Keyring own = stored.keyrings.get(3);

            final String reason =
                    assertThrows(KeyException.class, () -> own.replace(without(2))).getMessage();
            assertTrue(reason.contains("members [2] use, while members [3] are down"), reason);

            stored.unreachable = List.of(2);
            stored.run(Duration.ofSeconds(1));
            assertThrows(KeyException.class, () -> own.replace(without(2)), "nor in an outage");
        }
    }

    @Test
    void aVoterThatIsUnsureOfItsVoteKeepsAMajorityThatNeedsIt(@TempDir final Path home)
            throws IOException {
        try (KeyedCluster stored = new KeyedCluster((id, usual) -> usual, home)) {
            recoverWithFormerLog(stored, home);
            stored.unreachable = List.of(2);
            stored.launch(3);
            stored.run(Duration.ofSeconds(1));
            final Keyring own = stored.keyrings.get(3);

            final String reason =
                    assertThrows(KeyException.class, () -> own.replace(without(1))).getMessage();
            assertTrue(reason.contains("members [1] use, while members [2] are down"), reason);

            own.replace(without(2));
            assertEquals(List.of(), own.list().ofMember(2));
        }
    }

    @Test
    void aVoterThatReturnsWithoutItsDiskInAnOutageCountsForNoNewLeader() {
        cluster.run(Duration.ofSeconds(1));
        cluster.nodes.get(3).close();
        reportAsDown(3);
        final RaftNode paused = cluster.nodes.remove(2);
        reportAsDown(2, 3);
        cluster.run(Duration.ofSeconds(3));
        cluster.launch(3);
        reportAsDown(2);
        cluster.nodes.put(2, paused);
        cluster.unreachable = List.of();

        for (int ms = 0; ms < 6_000; ms += 100) {
            assertThrows(KeyException.class, () -> keys.replace(without(2)));
            cluster.run(Duration.ofMillis(100));
        }
        assertNotEquals(0, paused.leaderId());
    }

    @Test
    void aVoterThatHasJustRestoredTheMajorityKeepsItsKey() {
        reportAsDown(3);
        reportAsDown(2, 3);
        cluster.unreachable = List.of(2);
        cluster.run(Duration.ofMillis(550));

        assertThrows(KeyException.class, () -> keys.replace(without(3)));

        reportAsDown(2, 3);
        assertThrows(KeyException.class, () -> keys.replace(without(3)), "also if it pauses");

        cluster.unreachable = List.of(3);
        cluster.run(Duration.ofMillis(550));
        assertThrows(KeyException.class, () -> keys.replace(without(3)),
                "member 2 may have returned without its disk");

        cluster.run(Duration.ofSeconds(3));
        keys.replace(without(3));
        assertEquals(List.of(), keys.list().ofMember(3));
    }

    @Test
    void anOutageLetsNoRefusedListInButTheKeyOfAVoterThatWasDownCanBeReplaced() {
        reportAsDown(3);
        reportAsDown(2, 3);

        assertThrows(KeyException.class, () -> keys.replace(without(2)));
        keys.replace(without(3).with(nextKey(3)).with(nextKey(2)));
    }

    @Test
    void anOutageChangesNoAnswerWhoeverWasDownBeforeIt() {
        final Random random = new Random(59);
        final List<List<Integer>> minorities = List.of(List.of(), List.of(2), List.of(3));
        for (int round = 0; round < 40; round++) {
            for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
                cluster.unreachable = minorities.get(random.nextInt(minorities.size()));
                cluster.run(Duration.ofMillis(random.nextInt(550, 2_500)));
            }
            final List<Integer> before = Stream.of(1, 2, 3).filter(this::mayWithdraw).toList();
            reportAsDown(2, 3);

            assertEquals(before, Stream.of(1, 2, 3).filter(this::mayWithdraw).toList(),
                    "round " + round);
        }
    }

    @Test
    void withoutALeaderNoVoterThatComesOrGoesLetsARefusedListIn() {
        reportAsDown(3);
        cluster.nodes.get(2).close();
        cluster.nodes.get(3).close();
        reportAsDown(2, 3);
        cluster.runUntil(() -> cluster.nodes.get(1).leaderId() == 0);
        reportAsDown(2);
        final Random random = new Random(59);
        for (int round = 0; round < 20; round++) {
            reportAsDown(Stream.of(2, 3).filter(id -> random.nextBoolean())
                    .toArray(Integer[]::new));

            assertEquals(List.of(), Stream.of(1, 2, 3).filter(this::mayWithdraw).toList(),
                    "round " + round);
        }
    }

    private boolean mayWithdraw(final int member) {
        try {
            keys.replace(without(member));
        } catch (final KeyException refused) {
            return false;
        }
        keys.replace(KeyedCluster.LIST);
        return true;
    }

    @Test
    void aChangeOfTheMembersIsLoggedWithTheirRoles() {
        cluster.join(cluster.connect("root", 1)
                .change(cluster.nodes.get(1).membership().change().role(3, MemberRole.LEARNER)));

        assertEquals(List.of("member 1 is asked by root at host:1 to change the members to [voter 1"
                + " with priority 1, voter 2 with priority 0, learner 3 with priority 0]"),
                log.of(cluster.clusterId).stream().distinct().toList());
    }
}
