package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValueMachine;
import io.quorate.liveness.TcpLivenessFactory;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeParts;
import io.quorate.node.RaftNode;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessFactory;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.raft.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader in its own process is killed as by {@code kill -9}. The other members have long
 * timeouts, so only the end of their links to it can start an election in time. Member 3 has
 * priority 0, because two candidates could split the vote.
 */
@Timeout(300)
@Tag("long")
class KilledLeaderTest {
    private static final long PATIENT_S = 25;

    private final List<Integer> ports = FreePorts.find(3);
    private final RecordedLinks links = new RecordedLinks();

    @TempDir
    Path directory;

    /** Opens links over TCP, and keeps them for the test to look at. */
    private static final class RecordedLinks implements LivenessFactory {
        private final LivenessFactory tcp = new TcpLivenessFactory();
        private final List<Liveness> opened = new CopyOnWriteArrayList<>();

        @Override
        public String name() {
            return tcp.name();
        }

        @Override
        public Liveness open(final Settings settings, final int incarnation,
                final boolean isUnshared) {
            final Liveness ofMember = tcp.open(settings, incarnation, false);
            opened.add(ofMember);
            return ofMember;
        }

        @Override
        public Liveness watch(final Settings settings) {
            return tcp.watch(settings);
        }

        long watchersOf(final int id) {
            return opened.stream().filter(ofMember -> ofMember.isWatching(id)).count();
        }
    }

    private RaftNode launch(final int id) throws IOException {
        return RaftNode.launch(NodeConfig.load(file(id)), new KeyValueMachine(),
                NodeParts.standard().liveness(links));
    }

    private Path file(final int self) throws IOException {
        final StringBuilder text = new StringBuilder("cluster.id = 7\nmember.id = " + self + "\n");
        for (int id = 1; id <= ports.size(); id++) {
            text.append("member." + id + " = 127.0.0.1:" + ports.get(id - 1) + "\n");
        }
        text.append("""
                storage = memory
                detector.link = tcp
                priority.1 = 9
                priority.3 = 0
                priority.hold = 1ms
                """);
        final long timeoutS = self == 1 ? 6 : PATIENT_S;
        text.append("election-timeout = " + timeoutS + "s.." + (timeoutS + 1) + "s\n");
        return Files.writeString(directory.resolve(self + ".properties"), text);
    }

    private static void await(final long seconds, final BooleanSupplier condition,
            final RaftNode... nodes) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - deadlineNs < 0, () -> "not within " + seconds + " s: "
                    + Stream.of(nodes).map(RaftNode::explain).toList());
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** After its first entry, the leader records each member's storage in further ones. */
    private static boolean hasAllEntriesOfTheFounding(final RaftNode node) {
        final long committed = node.counters().get(NodeCounter.COMMIT_INDEX);
        return committed > 1 && node.membership().configuration().members().stream()
                .allMatch(member -> member.identity() != 0)
                && committed == node.counters().get(NodeCounter.LAST_INDEX);
    }

    @Test
    void itIsMissedAndSucceededBeforeAnyTimeoutHasRunOut() throws IOException {
        final Process first = new ProcessBuilder(Run.command(List.of(), "node", file(1).toString()))
                .redirectOutput(directory.resolve("out").toFile()).start();
        try (RaftNode third = launch(3); RaftNode second = launch(2)) {
            // On a busy host, member 1 can lead before it answers its links.
            await(120, () -> links.watchersOf(1) == 2, second, third);
            // Member 3 would refuse its vote if only it had the leader's newest entry.
            await(120, () -> Stream.of(second, third).allMatch(node -> node.leaderId() == 1
                    && hasAllEntriesOfTheFounding(node)), second, third);
            first.destroyForcibly();
            await(PATIENT_S - 5, () -> second.role() == Role.LEADER, second, third);
        } finally {
            first.destroyForcibly();
        }
    }
}
