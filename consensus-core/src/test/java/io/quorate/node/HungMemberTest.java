package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.node.config.Adapters;
import io.quorate.port.CloseableStateMachine;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.raft.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member on real threads whose state machine does not return. */
@Timeout(240)
class HungMemberTest {
    private final long cluster = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    private final CompletableFuture<String> seen = new CompletableFuture<>();
    private final CompletableFuture<Void> isClosed = new CompletableFuture<>();
    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();
    private List<RaftNode> nodes;

    @TempDir
    private Path directory;

    private final class Hanging implements StateMachine, CloseableStateMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            callers.add(Thread.currentThread());
            mayReturn.join();
            seen.complete(command.getStringWithoutLengthAscii(offset, length));
            return 0;
        }

        @Override
        public void close() {
            callers.add(Thread.currentThread());
            isClosed.complete(null);
        }
    }

    /** Like a storage of the application's own, which was promised one thread. */
    private static final class OwnStorage implements StorageFactory {
        @Override
        public String name() {
            return "own";
        }

        @Override
        public Storage open(final Settings settings) {
            return Adapters.storage("mapped").open(settings);
        }
    }

    /** Returns member 1, once it has led and then hangs in a command. */
    private RaftNode hang(final NodeParts parts) {
        nodes = IntStream.rangeClosed(1, 3).mapToObj(id -> RaftNode.launch(
                NodeConfig.builder().cluster(cluster).self(id).member(1, "").member(2, "")
                        .member(3, "").transport("loopback").bootstrap(true)
                        .directory(directory.resolve("member-" + id)).set("segment", "4MiB")
                        .durability(Durability.PAGE_CACHE).set("priority.1", "9")
                        .set("priority.hold", "100ms").build(),
                id == 1 ? new Hanging() : InlineCluster.ECHO, parts)).toList();
        final RaftNode hung = nodes.get(0);
        Await.until("member 1 to lead", () -> hung.role() == Role.LEADER && hung.isReady());
        final Client client = new Client(hung.submitter(64));
        Await.until("the call", () -> {
            client.answers();
            if (client.submitter.unanswered() == 0) {
                client.submit(1, "still here");
            }
            return !callers.isEmpty();
        });
        Await.until("another leader", () -> nodes.get(1).leaderId() > 1 && !hung.isReady()
                && hung.role() != Role.LEADER);
        return hung;
    }

    @AfterEach
    void close() {
        mayReturn.complete(null);
        nodes.forEach(RaftNode::close);
    }

    @Test
    @Tag("ci")
    void itSaysWhereItHangsAndClosesItsFilesOnlyWhenTheCallReturns() {
        final RaftNode hung = hang(NodeParts.standard());
        assertNotEquals(ClusterHealth.GREEN, hung.clusterHealth());
        assertTrue(hung.explain().toString().contains("Hanging.apply"), hung.explain()::toString);

        hung.close();
        assertFalse(hung.isRunning() || isClosed.isDone());

        mayReturn.complete(null);
        isClosed.join();
        assertEquals("still here", seen.join());
        assertEquals(1, callers.size());
    }

    @Test
    void withAStorageOfItsOwnItFallsSilentAndSaysSo() {
        final RaftNode hung = hang(NodeParts.standard().storage(new OwnStorage()));

        assertEquals(ClusterHealth.RED, hung.clusterHealth());
        assertTrue(hung.explain().toString().matches("(?s).*no second thread.*Hanging.apply.*"),
                hung.explain()::toString);
    }
}
