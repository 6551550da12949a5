package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeParts;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.Submitter;
import io.quorate.node.Threading;
import io.quorate.port.ForwardingLog;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.raft.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The owner of a node waits while the disk syncs, and the end of the sync wakes it. */
@Timeout(120)
class SyncWakeUpTest {
    private final TestDisk disk = new TestDisk(4 << 20);
    private final AtomicInteger wakeUps = new AtomicInteger();
    private final List<Outcome> outcomes = new ArrayList<>();

    @TempDir
    private Path directory;

    private RaftNode node;
    private Submitter submitter;

    @AfterEach
    void close() {
        disk.release();
        node.close();
    }

    /** Launches a single member, and runs it until a command waits for a sync that is held. */
    private void awaitHeldSync(final UnaryOperator<LogStorage> wrapper) throws Exception {
        node = RaftNode.launch(NodeConfig.builder().cluster(39_002).member(1, "")
                .transport("loopback").directory(directory).bootstrap(true)
                .heartbeat(Duration.ofMillis(100))
                .electionTimeout(Duration.ofMillis(200), Duration.ofMillis(300))
                .threading(Threading.INLINE).build(), (index, command, at, length, reply) -> 0,
                NodeParts.standard().storage(onTestDisk(wrapper)), failure -> {});
        node.wakeBy(wakeUps::incrementAndGet);
        submitter = node.submitter(8);
        Await.until("an idle leader", () -> node.doWork() == 0 && node.role() == Role.LEADER);
        submit();
        Await.until("a first commit", this::isAnswered);
        outcomes.clear();
        disk.hold();
        submit();
        Await.until("the entry", () -> node.doWork() > 0);
        disk.awaitSync();
        Await.until("an idle cycle", () -> node.doWork() == 0);
    }

    private void submit() {
        submitter.submit(1, new UnsafeBuffer(new byte[8]), 0, 8);
    }

    private boolean isAnswered() {
        node.doWork();
        return submitter.poll(answer -> outcomes.add(answer.outcome()), 1) > 0;
    }

    private void releaseAndAwaitWakeUp() {
        wakeUps.set(0);
        disk.release();
        Await.until("a wake-up", () -> wakeUps.get() > 0);
    }

    @Test
    void theOwnerWaitsDuringASyncAndNotAfterIt() throws Exception {
        awaitHeldSync(UnaryOperator.identity());
        Await.until("leave to wait", () -> node.doWork() == 0 && node.idleNs() > 0);

        releaseAndAwaitWakeUp();

        Await.until("a sync that the node has not seen", () -> node.idleNs() == 0);
        Await.until("the answer", this::isAnswered);
        assertEquals(List.of(Outcome.COMMITTED), outcomes);
    }

    @Test
    void aFailedSyncWakesTheOwnerToo() throws Exception {
        awaitHeldSync(UnaryOperator.identity());
        disk.failNext(new IOException("Input/output error"));

        releaseAndAwaitWakeUp();

        Await.until("the end of the node", () -> node.doWork() == 0 && !node.isRunning());
    }

    @Test
    void aLogThatPromisesNoWakeUpIsPolled() throws Exception {
        awaitHeldSync(log -> new ForwardingLog(log) {});

        assertEquals(0, node.idleNs());
    }

    private StorageFactory onTestDisk(final UnaryOperator<LogStorage> wrapper) {
        return new StorageFactory() {
            @Override
            public String name() {
                return "test";
            }

            @Override
            public Storage open(final Settings settings) {
                final Storage real =
                        SegmentedStorage.open(settings, name(), (path, bytes, kept) -> disk);
                return new Storage(wrapper.apply(real.log()), real.votes(), real.snapshots());
            }
        };
    }
}
