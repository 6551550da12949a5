package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ClassRecorder;
import io.quorate.internal.loopback.LoopbackNetwork;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.port.Storage;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverClassesTest {
    /** The methods of Raft that act; those that return a value mostly look. */
    private static final String ACTIONS = "io/quorate/internal/raft/.*\\)V";

    @Test
    void theArchitecturePageListsTheClassesFromASilentLeaderToTheNextOne() throws Exception {
        final List<String> recorded = ClassRecorder.classesOf(SilentLeader.class, ACTIONS);

        assertEquals(ClassRecorder.listedAfter("From a silent leader"),
                recorded.subList(0, recorded.indexOf("Leader") + 1));
    }

    /** Three members in virtual time, whose leader runs no more duty cycles. */
    public static final class SilentLeader implements Runnable {
        private static final long MS = 1_000_000;
        private static final List<Integer> IDS = List.of(1, 2, 3);

        private final List<NodeAgent> running = new ArrayList<>();
        private long nowNs;

        @Override
        public void run() {
            final LoopbackNetwork network = new LoopbackNetwork();
            for (final int id : IDS) {
                running.add(new NodeAgent(new NodeDescription(
                        RaftConfig.of(1, id, IDS, 10 * MS, 100 * MS, 200 * MS, id),
                        IngressConfig.of(64, 64), new Storage(new MemoryLog(),
                                new MemoryVoteStore(id).open(), new MemorySnapshotStore(1)),
                        network.open(id, IDS), InlineCluster.ECHO,
                        new Clocks(() -> nowNs, () -> nowNs / MS), NodeCounters.inMemory())));
            }
            final List<NodeAgent> all = List.copyOf(running);
            runFor(1_000);
            ClassRecorder.baseline(() -> runFor(2_000));
            assertTrue(running.removeIf(SilentLeader::leads));
            ClassRecorder.step(() -> {
                for (int ms = 0; running.stream().noneMatch(SilentLeader::leads); ms++) {
                    assertTrue(ms < 1_000, "no leader is elected");
                    runFor(1);
                }
            });
            all.forEach(NodeAgent::onClose);
        }

        private static boolean leads(final NodeAgent member) {
            return member.raft().role() == Role.LEADER;
        }

        private void runFor(final int ms) {
            for (int i = 0; i < ms; i++) {
                nowNs += MS;
                running.forEach(NodeAgent::doWork);
            }
        }
    }
}
