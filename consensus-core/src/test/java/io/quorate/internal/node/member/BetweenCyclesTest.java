package io.quorate.internal.node.member;

import static io.quorate.node.InlineCluster.ECHO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.node.config.Settings;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeParts;
import io.quorate.node.RaftNode;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import io.quorate.port.ForwardingLog;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageFactory;
import io.quorate.raft.Role;
import io.quorate.storage.mapped.MappedStorageFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Errors and interrupts that meet a node outside its duty cycle: as it starts, idles or closes. */
@Timeout(120)
class BetweenCyclesTest {
    private final long cluster = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final StorageException error = new StorageException("Input/output error");
    private final List<Throwable> reported = new CopyOnWriteArrayList<>();
    private volatile boolean isFailing;

    @TempDir
    private Path directory;

    @AfterEach
    void clearInterrupt() {
        Thread.interrupted();
    }

    @ParameterizedTest
    @EnumSource(Threading.class)
    void aDiskThatFailsWhileTheNodeIdlesStopsItWithThatReason(final Threading threading) {
        final RaftNode node = RaftNode.launch(config(threading), ECHO, NodeParts.standard()
                .storage(mapped(UnaryOperator.identity(), FailsWhileIdle::new)), reported::add);
        Await.until("a leader", () -> run(node, threading) && node.role() == Role.LEADER);

        isFailing = true;
        Await.until("the report", () -> run(node, threading) && !reported.isEmpty());

        assertFalse(node.isRunning());
        assertSame(error, node.failure());
        node.close();
        assertEquals(List.of(error), reported);
        RaftNode.launch(config(threading), ECHO).close();        // its directory is free again
    }

    @ParameterizedTest
    @EnumSource(Threading.class)
    void anInterruptedThreadStartsAndClosesANodeAndStaysInterrupted(final Threading threading) {
        for (int term = 1; term <= 2; term++) {
            Thread.currentThread().interrupt();
            final RaftNode node = RaftNode.launch(config(threading), ECHO, reported::add);
            assertTrue(Thread.interrupted(), "interrupted after the start");
            Await.until("a leader", () -> run(node, threading) && node.role() == Role.LEADER);

            Thread.currentThread().interrupt();
            node.close();

            assertTrue(Thread.interrupted(), "interrupted after the end");
            assertNull(node.failure());
            assertEquals(term, node.counters().get(NodeCounter.TERM));
        }
        assertEquals(List.of(), reported);
    }

    @Test
    void anInterruptThatArrivesWhileTheStorageIsOpenedHarmsNothing() {
        final StorageFactory interrupting = mapped(settings -> {
            Thread.currentThread().interrupt();
            return settings;
        }, UnaryOperator.identity());

        try (RaftNode node = RaftNode.launch(config(Threading.INLINE), ECHO,
                NodeParts.standard().storage(interrupting), reported::add)) {
            assertTrue(Thread.interrupted());
            Await.until("a leader", () -> node.doWork() >= 0 && node.role() == Role.LEADER);
        }
        assertEquals(List.of(), reported);
    }

    /** Does what the owner of an inline node does. */
    private static boolean run(final RaftNode node, final Threading threading) {
        if (threading == Threading.INLINE && node.doWork() == 0) {
            node.idleNs();
        }
        return true;
    }

    private NodeConfig config(final Threading threading) {
        return NodeConfig.builder().cluster(cluster).member(1, "").transport("loopback")
                .storage("mapped", Durability.PAGE_CACHE).directory(directory).bootstrap(true)
                .set("segment", "4MiB").heartbeat(Duration.ofMillis(10))
                .electionTimeout(Duration.ofMillis(50), Duration.ofMillis(100))
                .threading(threading).build();
    }

    private static StorageFactory mapped(final UnaryOperator<StorageFactory.Settings> before,
            final UnaryOperator<LogStorage> log) {
        return new StorageFactory() {
            @Override
            public String name() {
                return MappedStorageFactory.NAME;
            }

            @Override
            public Storage open(final Settings settings) {
                final Storage real = new MappedStorageFactory().open(before.apply(settings));
                return new Storage(log.apply(real.log()), real.votes(), real.snapshots());
            }
        };
    }

    /** Reports its error only to the call that decides how long the node may wait. */
    private final class FailsWhileIdle extends ForwardingLog {
        FailsWhileIdle(final LogStorage log) {
            super(log);
        }

        @Override
        public long durableIndex() {
            if (isFailing && StackWalker.getInstance().walk(frames -> frames
                    .anyMatch(frame -> frame.getMethodName().equals("idleNs")))) {
                throw error;
            }
            return super.durableIndex();
        }
    }
}
