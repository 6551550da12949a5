package io.quorate.server.hosts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.locks.Coordinator;
import io.quorate.locks.Lock;
import io.quorate.locks.Session;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A command takes five seconds to apply, on the thread that by default runs the media driver too.
 * It prints how long the calls took, for both kinds of threading.
 */
@Tag("long")
@Timeout(300)
class SlowApplyTest {
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int CLIENTS_HOST = 4;
    private static final int CALLS = 100;

    @TempDir
    Path directory;

    @ParameterizedTest(name = "with threading = {0}, on {1}")
    @CsvSource({"invoker, leader", "shared, leader", "invoker, all", "shared, all"})
    void eachCallIsExecutedOnceAndNoSessionIsLost(final String threading, final String who) {
        try (Sandbox router = new Sandbox(directory)) {
            final Members members = new Network(router, CLIENTS_HOST)
                    .configure("transport.aeron.threading = " + threading + "\n");
            members.ids().forEach(id -> router.start("exec " + Network.on(id) + " "
                    + Sandbox.java(Node.class) + " " + id + ".properties > " + id + ".log 2>&1"));

            final String said = router
                    .run(Network.on(CLIENTS_HOST) + " " + Sandbox.java(Owner.class) + " " + who);

            System.out.println(threading + ", " + who + ": " + said);
            assertEquals(who.equals("all") ? 3 : 1,
                    members.logs().lines().filter("stalled"::equals).count(), members::logs);
        }
    }

    /** A member that counts commands. A command of one digit stalls that member, or all if 0. */
    static final class Node {
        private Node() {
        }

        public static void main(final String[] args) {
            final NodeConfig config = NodeConfig.load(Path.of(args[0]));
            final long[] count = new long[1];
            RaftNode.launch(config, Coordinator.around((index, command, offset, length, reply) -> {
                if (length == 1 && List.of(0, config.memberId())
                        .contains(command.parseIntAscii(offset, 1))) {
                    System.out.println("stalled");
                    final long endNs = System.nanoTime() + STALL_NS;
                    while (System.nanoTime() - endNs < 0) {
                        LockSupport.parkNanos(endNs - System.nanoTime());
                    }
                }
                return reply.putLongAscii(0, ++count[0]);
            }));
        }
    }

    /** Holds a lock, and sends the slow command with others behind it. */
    static final class Owner {
        private Owner() {
        }

        public static void main(final String[] args) throws InterruptedException {
            try (QuorateClient client = QuorateClient.connect(
                    ClusterConfig.load(Path.of("1.properties")));
                    Session session = Session.open(client, "owner");
                    Lock lock = session.lock("job")) {
                final int leader = client.submit(new byte[2]).join().leaderId();
                final long startNs = System.nanoTime();
                final CompletableFuture<?> slow = client
                        .submit((args[0].equals("all") ? "0" : "" + leader).getBytes(US_ASCII));
                final List<String> counts = IntStream.range(0, CALLS)
                        .mapToObj(call -> client.submit(new byte[2])).toList().stream()
                        .map(CompletableFuture::join).map(reply -> reply.text()).toList();
                slow.join();
                final long answeredNs = System.nanoTime();
                while (System.nanoTime() - startNs < 3 * STALL_NS) {
                    client.submit(new byte[2]).join();
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                }
                assertEquals(IntStream.range(3, CALLS + 3).mapToObj(Integer::toString).toList(),
                        counts);
                assertTrue(lock.isHeld() && session.isOpen(), "the lock is still held");
                System.out.println("all answered after "
                        + TimeUnit.NANOSECONDS.toMillis(answeredNs - startNs) + " ms");
            }
        }
    }
}
