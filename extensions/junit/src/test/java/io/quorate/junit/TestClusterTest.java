package io.quorate.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.Caller;
import io.quorate.port.StateMachine;
import io.quorate.raft.Role;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.TypedStateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

class TestClusterTest {
    record Add(long amount) implements Command<Long> {
    }

    static final class Counter extends TypedStateMachine {
        private long count;

        Counter() {
            super(Codec.records());
            onCommand(Add.class, add -> count += add.amount());
        }
    }

    @Nested
    class ThreeMembers {
        @RegisterExtension
        final TestCluster<Counter> cluster = TestCluster.of(3, id -> new Counter());

        private long add(final long amount) {
            return cluster.client(Codec.records()).submit(new Add(amount)).join();
        }

        @Test
        void aKilledLeaderIsReplacedAndCatchesUpAfterItsRestart() {
            add(1);
            final int leader = cluster.leader();
            final Counter before = cluster.stateMachine(leader);

            cluster.kill(leader);

            assertFalse(cluster.node(leader).isRunning());
            assertEquals(3, add(2));
            assertNotEquals(leader, cluster.leader());

            cluster.restart(leader);
            cluster.awaitApplied();

            assertNotSame(before, cluster.stateMachine(leader));
            assertEquals(3, cluster.stateMachine(leader).count);
        }

        @Test
        void aLeaderThatIsCutOffMissesCommandsUntilThePartitionHeals() {
            add(1);
            cluster.awaitApplied();
            final int leader = cluster.leader();

            cluster.partition(leader);

            assertNotEquals(leader, cluster.leader());
            assertEquals(3, add(2));
            assertEquals(1, cluster.stateMachine(leader).count);

            cluster.heal();
            cluster.awaitApplied();

            assertEquals(3, cluster.stateMachine(leader).count);
        }
    }

    @Test
    void aStateMachineCannotWaitForItsOwnMember() {
        final List<Executable> waits = new CopyOnWriteArrayList<>();
        final TestCluster<StateMachine> cluster =
                TestCluster.of(1, id -> (index, command, offset, length, reply) -> {
                    waits.forEach(wait -> assertTrue(assertThrows(IllegalStateException.class, wait)
                            .getMessage().startsWith("this thread runs member 1")));
                    return 0;
                });
        waits.add(() -> cluster.kill(1));
        waits.add(() -> cluster.client().status().join());
        cluster.start("test");
        try {
            cluster.client().submit(new byte[1]).join();
        } finally {
            cluster.stop("test");
        }
    }

    @Test
    void aClusterOfAClassOutlivesEachTestAndKeepsItsFilesOverAKill() {
        final TestCluster<Counter> cluster = TestCluster.of(1, id -> new Counter());
        cluster.start("class");
        try {
            cluster.start("test");
            cluster.client(Codec.records()).submit(new Add(5)).join();
            cluster.stop("test");

            cluster.kill(1);
            assertEquals("stopped; it was a " + Role.LEADER, cluster.node(1).explain().node());
            cluster.restart(1);
            cluster.awaitApplied();

            assertEquals(5, cluster.stateMachine(1).count);
        } finally {
            cluster.stop("class");
        }
        assertThrows(IllegalStateException.class, cluster::client);
    }

    @Test
    void aMemberThatFailsFailsTheTest() {
        final TestCluster<?> cluster = TestCluster.of(1, id -> (index, command, at, n, reply) -> {
            throw new IllegalStateException("a broken state machine");
        });
        cluster.start("test");
        try (Caller caller = cluster.node(1).caller()) {
            caller.call(new byte[1], Duration.ofMinutes(1));
        }

        final AssertionError failure =
                assertThrows(AssertionError.class, () -> cluster.stop("test"));

        assertTrue(failure.getMessage().contains("a broken state machine"), failure::getMessage);
    }

    @Test
    @Tag("ci")
    void aJvmWithoutFlagsIsToldTheLineForItsPom() throws Exception {
        final Process java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), WithoutFlags.class.getName())
                .redirectErrorStream(true).start();

        final String output = new String(java.getInputStream().readAllBytes(), UTF_8);

        assertTrue(output.contains("<argLine>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"
                + " --add-opens=java.base/java.util.zip=ALL-UNNAMED</argLine>"), output);
    }

    static final class WithoutFlags {
        private WithoutFlags() {
        }

        public static void main(final String[] args) {
            TestCluster.of(1, id -> new Counter()).start("test");
        }
    }
}
