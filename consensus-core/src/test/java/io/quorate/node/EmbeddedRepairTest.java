package io.quorate.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.port.StorageException;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded member, whose state machine has no snapshots, finds its log damaged. */
class EmbeddedRepairTest {
    private static final String COMMAND = "a-command-to-damage";

    @TempDir
    Path home;

    private final Map<Integer, RaftNode> nodes = new TreeMap<>();

    private static final class Silent implements StateMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return 0;
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            return 0;
        }
    }

    @AfterEach
    void close() {
        nodes.values().forEach(RaftNode::close);
    }

    /** Member 1 is the only voter, and member 2 an observer. */
    private NodeConfigBuilder member(final int id) {
        return NodeConfig.builder().cluster(7704).self(id).transport("loopback").member(1, "")
                .observer(2, "").bootstrap(true).storage("mapped", Durability.PAGE_CACHE)
                .directory(home.resolve("" + id)).set("segment", "1MiB");
    }

    private RaftNode start(final NodeConfigBuilder member) {
        final NodeConfig config = member.build();
        nodes.put(config.memberId(), RaftNode.launch(config, new Silent()));
        return nodes.get(config.memberId());
    }

    private static void await(final String what, final BooleanSupplier isSo) {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!isSo.getAsBoolean()) {
            assertTrue(System.nanoTime() - endNs < 0, "no " + what);
            LockSupport.parkNanos(1_000_000);
        }
    }

    private void commitAndDamage(final int id) throws IOException {
        final RaftNode leader = start(member(1));
        final RaftNode observer = start(member(2));
        await("leader", () -> leader.role() == Role.LEADER && observer.membership().configuration()
                .members().stream().allMatch(member -> member.identity() != 0));
        try (Caller caller = leader.caller()) {
            assertEquals(Outcome.COMMITTED,
                    caller.call(COMMAND.getBytes(ISO_8859_1), Duration.ofSeconds(30)).outcome());
        }
        await("copy", () -> observer.counters().get(NodeCounter.EXECUTED) == 1);
        nodes.remove(id).close();
        try (Stream<Path> files = Files.list(home.resolve(id + "/log"))) {
            for (final Path file : files.toList()) {
                Files.writeString(file, Files.readString(file, ISO_8859_1)
                        .replace(COMMAND, "A" + COMMAND.substring(1)), ISO_8859_1);
            }
        }
    }

    @Test
    void itsLaunchRepairsItUnlessThatIsTurnedOff() throws IOException {
        commitAndDamage(2);
        final String refusal = assertThrows(StorageException.class,
                () -> start(member(2).set("repair", "false"))).getMessage();
        assertTrue(refusal.contains("repair = false") && refusal.contains("Keep the"), refusal);

        final RaftNode repaired = start(member(2));

        await("repair", repaired::isReady);
        assertEquals(1, repaired.counters().get(NodeCounter.EXECUTED));
        await("count", () -> repaired.counters().get(NodeCounter.REPAIRS) == 1);
        assertEquals(0, repaired.counters().get(NodeCounter.REPAIRING));
    }

    /** Adds member 3, which then leads. Member 1 stops, and loses the log that has that change. */
    private void addLeaderAndLoseLog() throws IOException {
        final RaftNode first = start(member(1));
        start(member(2));
        final RaftNode added = start(member(3).member(3, "").join(true));
        await("leader", first::isReady);
        try (QuorateClient client = QuorateClient.builder(member(1).build()).connect()) {
            client.change(client.members().join().change().add(3, MemberRole.VOTER, "")
                    .role(2, MemberRole.VOTER).priority(3, 5)).join();
        }
        await("new leader", () -> added.role() == Role.LEADER && added.isReady()
                && first.counters().get(NodeCounter.COMMIT_INDEX)
                        == added.counters().get(NodeCounter.LAST_INDEX));
        nodes.remove(1).close();
        try (Stream<Path> files = Files.list(home.resolve("1/log"))) {
            for (final Path file : files.toList()) {
                Files.write(file, new byte[0]);
            }
        }
    }

    @Test
    void itIsRepairedByALeaderThatNeitherItsFileNorItsLogNames() throws IOException {
        addLeaderAndLoseLog();

        final RaftNode repaired = start(member(1));

        await("repair", () -> repaired.counters().get(NodeCounter.REPAIRS) == 1);
        assertEquals(3, repaired.leaderId());
    }

    @Test
    void recoverNeverBringsBackOutdatedVoters() throws IOException {
        addLeaderAndLoseLog();
        final NodeConfig config = member(1).build();

        final String refusal =
                assertThrows(ConfigException.class, () -> Recovery.acceptLoss(config)).getMessage();

        assertTrue(refusal.contains("voters from [1] to [1, 2, 3]"), refusal);
        assertEquals("forced 1:voter", Recovery.force(config, Set.of(1)).toString());
        assertTrue(Recovery.acceptLoss(config).endsWith("with the voters [1]"));
    }

    @Test
    void theOnlyVoterIsNeverAdvisedToGiveUpItsDisk() throws IOException {
        commitAndDamage(1);

        final String refusal = assertThrows(StorageException.class, () -> start(member(1).join(true)
                .set("heartbeat", "1ms").set("election-timeout", "10ms..20ms"))).getMessage();

        assertTrue(refusal.contains("only copy") && refusal.contains("quorate recover"), refusal);
        assertFalse(refusal.contains("replace"), refusal);
    }
}
