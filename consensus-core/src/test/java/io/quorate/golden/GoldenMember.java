package io.quorate.golden;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.Submitter;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.wire.ClientRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Members of the cluster that golden directories are of, run by one thread. Only public classes of
 * the product are used, so that an older build can write directories with it.
 */
public final class GoldenMember implements AutoCloseable {
    static final long CLUSTER = 77;
    static final int KEYS = 600;
    static final int SESSIONS = 2;

    private static final int WINDOW = 64;
    private static final long IDLE_NS = 100_000;
    private static final long PATIENCE_NS = 60_000_000_000L;

    private final List<RaftNode> nodes = new ArrayList<>();
    private final Submitter submitter;
    private QuorateClient client;
    private Outcome outcome;
    private byte[] reply;
    private long index;

    private GoldenMember(final RaftNode first) {
        nodes.add(first);
        submitter = first.submitter(WINDOW);
    }

    /** The settings of a member that lists so many members, beginning with 1. */
    static NodeConfigBuilder config(final int id, final int listed, final String storage,
            final Durability durability, final Path directory) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(CLUSTER).self(id)
                .storage(storage, durability).directory(directory).transport("loopback")
                .threading(Threading.INLINE).heartbeat(Duration.ofMillis(50))
                .electionTimeout(Duration.ofMillis(200), Duration.ofMillis(300))
                .set("segment", "64KiB").set("max-command", "4KiB").set("snapshot.keep", "0")
                .set("session.timeout", "1440min");
        for (int member = 1; member <= listed; member++) {
            config.member(member, "");
        }
        return config;
    }

    /** The settings of the only member in a folder of golden data. It founds a cluster if new. */
    public static NodeConfigBuilder alone(final Path folder) {
        final Path directory = folder.resolve("member-1");
        return config(1, 1, "mapped", Durability.FSYNC, directory)
                .bootstrap(!Files.exists(directory));
    }

    static GoldenMember launch(final NodeConfig config) {
        return new GoldenMember(RaftNode.launch(config, new KeyValueMachine(1 << 10, 256)));
    }

    /** Launches the only member of a folder. */
    public static GoldenMember launch(final Path folder, final StateMachine machine) {
        return new GoldenMember(RaftNode.launch(alone(folder).build(), machine));
    }

    /** Launches another member beside the first. */
    RaftNode join(final NodeConfig config) {
        nodes.add(RaftNode.launch(config, new KeyValueMachine(1 << 10, 256)));
        return nodes.get(nodes.size() - 1);
    }

    RaftNode node() {
        return nodes.get(0);
    }

    long counter(final NodeCounter counter) {
        return node().counters().get(counter);
    }

    /** Runs the member while another thread calls it, and returns the result of those calls. */
    public <T> T serve(final Function<QuorateClient, T> calls) {
        if (client == null) {
            client = QuorateClient.builder(CLUSTER).connect(Map.of(1, node()));
        }
        return await(CompletableFuture.supplyAsync(() -> calls.apply(client),
                task -> new Thread(task).start()));
    }

    <T> T await(final CompletableFuture<T> future) {
        runUntil(future::isDone);
        return future.join();
    }

    /** Takes a snapshot that includes all that is applied. */
    public void takeSnapshot() {
        final long applied = counter(NodeCounter.APPLIED_INDEX);
        node().takeSnapshot();
        runUntil(() -> counter(NodeCounter.SNAPSHOT_INDEX) >= applied);
    }

    static String value(final int key) {
        return "value " + key + " " + "x".repeat(80);
    }

    void put(final int fromKey, final int toKey) {
        for (int key = fromKey; key <= toKey; key++) {
            submit(KeyValue.put("key" + key, value(key)));
        }
    }

    /** The value of a key; null if there is none. */
    String get(final int key) {
        return get("key" + key);
    }

    String get(final String key) {
        submit(KeyValue.get(key));
        return KeyValue.status(reply) == KeyValue.Status.OK ? KeyValue.text(reply) : null;
    }

    /** Has a command executed without a session, and returns its reply. */
    byte[] submit(final byte[] command) {
        ask(() -> submitter.submit(1, new UnsafeBuffer(command), 0, command.length));
        return reply;
    }

    /** The same for the command with the number {@code seq} of a session. */
    byte[] submit(final long session, final long seq, final byte[] command) {
        ask(() -> submitter.submit(ClientRequest.allocated().kind(ClientRequest.COMMAND, 0)
                .correlation(1).session(session).seq(seq, seq), new UnsafeBuffer(command), 0,
                command.length));
        return reply;
    }

    /** Opens a session, and returns its id. */
    long openSession() {
        ask(() -> submitter.submit(ClientRequest.allocated().kind(ClientRequest.OPEN_SESSION, 0)
                .correlation(1).session(0).seq(0, 0), new UnsafeBuffer(new byte[1]), 0, 0));
        return index;
    }

    /** Asks until it is done: at first nobody leads. */
    private void ask(final Supplier<Outcome> request) {
        final long endNs = System.nanoTime() + PATIENCE_NS;
        do {
            outcome = null;
            final Outcome taken = request.get();
            runUntil(() -> taken != Outcome.ACCEPTED || outcome != null);
            if (System.nanoTime() > endNs) {
                throw new AssertionError("not done: " + taken + ", " + outcome);
            }
        } while (outcome != Outcome.COMMITTED);
    }

    void runUntil(final BooleanSupplier isDone) {
        final long endNs = System.nanoTime() + PATIENCE_NS;
        do {
            if (nodes.stream().mapToInt(RaftNode::doWork).sum() == 0) {
                LockSupport.parkNanos(IDLE_NS);          // a spin would starve the other tests
            }
            submitter.poll(answer -> {
                outcome = answer.outcome();
                index = answer.index();
                reply = new byte[answer.reply().capacity()];
                answer.reply().getBytes(0, reply);
            }, WINDOW);
            if (System.nanoTime() > endNs || !node().isRunning()) {
                throw new AssertionError("no progress: " + node().explain(), node().failure());
            }
        } while (!isDone.getAsBoolean());
    }

    @Override
    public void close() {
        nodes.forEach(RaftNode::close);
        CloseHelper.close(client);
    }
}
