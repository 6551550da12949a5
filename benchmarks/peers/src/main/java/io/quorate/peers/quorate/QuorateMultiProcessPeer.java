package io.quorate.peers.quorate;

import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerNodeProcess;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.peers.adapter.Timeouts;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Quorate as users deploy it: three {@code quorate node} processes with the settings of the
 * examples. A command is the value that is put for one key; a put that the store refuses is an
 * error. Commits come from a client that runs its own media driver, as Aeron Cluster's does. In
 * failovers and as key-value clients, they connect by TCP, which is the default of the examples.
 */
public final class QuorateMultiProcessPeer
        extends
            MultiProcessPeer<QuorateMultiProcessPeer.DeployedNode>
        implements
            KeyValueClient.Source {
    /** The timeouts that a user can replace. */
    public static final Timeouts TIMEOUTS =
            new Timeouts("quorate", QuorateMultiProcessPeer::advisedTimeouts);

    private static final String TCP = "tcp";
    private static final Duration LOAD_TIMEOUT = Duration.ofSeconds(5);

    private final ProcessCluster cluster;
    private final QuorateClient client;
    private final PendingCommandCounter commands;
    private final UnsafeBuffer key = new UnsafeBuffer("q".getBytes(StandardCharsets.US_ASCII));
    private final UnsafeBuffer value = new UnsafeBuffer();
    private final byte[] status = new byte[1];
    private final UnsafeBuffer put;

    /** Starts the processes, waits for a leader, and connects the client. */
    public QuorateMultiProcessPeer(final PeerSetup config, final QuorateVariant variant) {
        cluster = new ProcessCluster(plan(config, variant));
        cluster.members().forEach(member -> nodes.add(new DeployedNode(member)));
        awaitLeader("Quorate's processes");
        commands = new PendingCommandCounter(config.window());
        put = new UnsafeBuffer(ByteBuffer.allocateDirect(
                KeyValue.HEAD_LENGTH + key.capacity() + config.payload()));
        final ClientBuilder builder = cluster.client().window(commands.window())
                .inline(this::onAnswer);
        client = cluster.connect(
                config.keepsLog() ? builder : builder.responseTimeout(LOAD_TIMEOUT));
    }

    /** By default the election timeout is drawn from ten to twenty heartbeats. */
    private static Map<String, String> advisedTimeouts(final int heartbeatMs, final int timeoutMs) {
        final Map<String, String> timeouts = new LinkedHashMap<>();
        timeouts.put("heartbeat", heartbeatMs + "ms");
        timeouts.put("election-timeout", timeoutMs + "ms.." + 2 * timeoutMs + "ms");
        timeouts.put("detector", "election-timeout");
        timeouts.put("detector.link", "tcp");
        return timeouts;
    }

    /** Checks settings as a member does at its start, and throws what the member would throw. */
    public static void requireUsable(final Map<String, String> timeouts) {
        final NodeConfigBuilder member =
                NodeConfig.builder().cluster(1).self(1).directory(Path.of("unused"));
        for (int id = 1; id <= NODES; id++) {
            member.member(id, "127.0.0.1:" + (9000 + id));
        }
        timeouts.forEach(member::set);
        var _ = member.build();
    }

    private static ProcessClusterPlan plan(final PeerSetup config, final QuorateVariant variant) {
        final ProcessClusterPlan plan = ProcessClusterPlan.ofExamples(NODES).defaultHeap()
                .links(config.links()).in(config.directory()).jvm(variant.jvmFlags())
                .security(variant.settings().getOrDefault("security", "off"))
                .set("durability", config.durability().label())
                .clientTransport(config.keepsLog() ? TCP : ProcessClusterPlan.SAME);
        TIMEOUTS.of(config).forEach(plan::set);
        variant.settings().forEach(plan::set);
        return variant == QuorateVariant.RELEASED ? plan.launcher(QuorateVariant::releasedServer)
                : plan;
    }

    private void onAnswer(final long number, final Outcome outcome, final long index,
            final DirectBuffer reply, final int offset, final int length) {
        if (outcome == Outcome.COMMITTED) {
            reply.getBytes(offset, status);
            if (KeyValue.status(status) != KeyValue.Status.OK) {
                throw new SafetyViolation("command " + number + " was committed, and the store"
                        + " answered " + KeyValue.status(status) + " instead of executing it");
            }
        }
        commands.onAnswer(number, outcome, index, reply, offset, length);
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        if (commands.isFull()) {
            return false;
        }
        value.wrap(command, offset, length);
        final int putLength = KeyValue.writePut(put, 0, key, value);
        return commands.offered(client.offer(command.getLong(offset), put, 0, putLength));
    }

    @Override
    public void poll(final LongConsumer listener) {
        commands.reportTo(listener);
        client.idle(client.doWork());
    }

    @Override
    public KeyValueClient connect(final int number) {
        return new Client(cluster.connect(cluster.client().transport(TCP)));
    }

    @Override
    public String describeSettings() {
        final Path file = cluster.member(1).file();
        return "# member 1; other keys have their defaults\n"
                + cluster.member(1).host().call(() -> Files.readString(file))
                + "\n# the client; those of 'peers ycsb' have transport.client = " + TCP + "\n"
                + Host.LOOPBACK.call(() -> Files.readString(cluster.remote().file()))
                + "\n# JVM\n" + String.join(" ", cluster.member(1).jvmFlags());
    }

    @Override
    public void close() {
        commands.reportTo(number -> {});
        client.close();
        cluster.close();
    }

    /** A client with its default settings, and so with a thread of its own. */
    private record Client(QuorateClient client) implements KeyValueClient {
        @Override
        public CompletableFuture<?> update(final String key, final byte[] value) {
            return client.submit(KeyValue.put(key.getBytes(StandardCharsets.UTF_8), value))
                    .thenApply(Client::valueOf);
        }

        @Override
        public CompletableFuture<byte[]> read(final String key) {
            return client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key))
                    .thenApply(Client::valueOf);
        }

        private static byte[] valueOf(final Reply reply) {
            final KeyValue.Status status = KeyValue.status(reply.bytes());
            if (status != KeyValue.Status.OK) {
                throw new IllegalStateException("the store answered " + status);
            }
            return KeyValue.value(reply.bytes());
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** A member of a cluster of processes, as the counters that it publishes show it. */
    record DeployedNode(MemberProcess process) implements PeerNodeProcess {
        @Override
        public boolean isLeader() {
            return isAlive() && process.leads();
        }

        /** A member that was paused twice within {@code health.quiet} is unhealthy for so long. */
        @Override
        public boolean isReadyToLead() {
            return process.counter(NodeCounter.HEALTH) == 0;
        }

        @Override
        public long term() {
            return process.counter(NodeCounter.TERM);
        }

        @Override
        public long position() {
            return process.counter(NodeCounter.APPLIED_INDEX);
        }

        @Override
        public long applied() {
            return process.counter(NodeCounter.EXECUTED);
        }
    }
}
