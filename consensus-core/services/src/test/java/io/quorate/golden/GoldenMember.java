package io.quorate.golden;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.Submitter;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import io.quorate.wire.ClientRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Members of the cluster that golden directories are of, run by one thread. Only public classes of
 * the product are used, so that an older build can write directories with it.
 */
final class GoldenMember implements AutoCloseable {
    static final long CLUSTER = 77;
    static final int KEYS = 600;
    static final int SESSIONS = 2;
    static final int SESSION_COMMANDS = 20;

    private static final int WINDOW = 64;
    private static final long IDLE_NS = 100_000;
    private static final long PATIENCE_NS = 60_000_000_000L;

    private final List<RaftNode> nodes = new ArrayList<>();
    private final Submitter submitter;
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

    static GoldenMember launch(final NodeConfig config) {
        return new GoldenMember(RaftNode.launch(config, new KeyValueMachine(1 << 10, 256)));
    }

    /** Launches another member beside the first. */
    RaftNode join(final NodeConfig config) {
        nodes.add(RaftNode.launch(config, new KeyValueMachine(1 << 10, 256)));
        return nodes.get(nodes.size() - 1);
    }

    RaftNode node() {
        return nodes.get(0);
    }

    static String value(final int key) {
        return "value " + key + " " + "x".repeat(80);
    }

    void put(final int fromKey, final int toKey) {
        for (int key = fromKey; key <= toKey; key++) {
            final byte[] command = KeyValue.put("key" + key, value(key));
            ask(() -> submitter.submit(1, new UnsafeBuffer(command), 0, command.length));
        }
    }

    /** The value of a key; null if there is none. */
    String get(final int key) {
        final byte[] query = KeyValue.get("key" + key);
        ask(() -> submitter.submit(1, new UnsafeBuffer(query), 0, query.length));
        return KeyValue.status(reply) == KeyValue.Status.OK ? KeyValue.text(reply) : null;
    }

    /** Opens a session and has commands executed in it; the last one's answer stays kept. */
    void openSession() {
        final ClientRequest request = ClientRequest.allocated();
        final UnsafeBuffer body = new UnsafeBuffer(KeyValue.put("session", "x"));
        ask(() -> submitter.submit(request.kind(ClientRequest.OPEN_SESSION, 0).correlation(1)
                .session(0).seq(0, 0), body, 0, 0));
        final long session = index;
        for (int command = 1; command <= SESSION_COMMANDS; command++) {
            final long seq = command;
            ask(() -> submitter.submit(request.kind(ClientRequest.COMMAND, 0).correlation(1)
                    .session(session).seq(seq, seq), body, 0, body.capacity()));
        }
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
    }
}
