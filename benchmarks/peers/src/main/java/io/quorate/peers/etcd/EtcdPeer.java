package io.quorate.peers.etcd;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.quorate.benchmarks.process.Host;
import io.quorate.peers.adapter.AnswerReorderBuffer;
import io.quorate.peers.adapter.AnsweredCommandQueue;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.peers.adapter.Timeouts;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/**
 * etcd as three processes, and a client over gRPC. A command puts one key, so that the key's
 * version counts commands. Under load the client sends to the leader. For failovers it sends to
 * each member in turn, as etcd's own client does.
 */
public final class EtcdPeer extends MultiProcessPeer<EtcdProcess> implements KeyValueClient.Source {
    /** The timeouts that a user can replace. */
    public static final Timeouts TIMEOUTS = new Timeouts("etcd", EtcdPeer::advisedTimeouts);

    static final byte[] KEY = utf8("quorate");

    private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();
    private final AnswerReorderBuffer order = new AnswerReorderBuffer();
    private final boolean usesAll;
    private int target;

    /** Starts the processes, and waits for a leader. */
    public EtcdPeer(final PeerSetup config) {
        final List<String> endpoints = endpoints(config, EtcdProcess.PORTS);
        for (int node = 0; node < NODES; node++) {
            start(new EtcdProcess(config, node, endpoints));
        }
        target = awaitLeader("etcd");
        usesAll = config.keepsLog();
    }

    /** Returns whether etcd is on the PATH of a host. */
    public static boolean isInstalled(final Host host) {
        return host.find(EtcdProcess.PROGRAM).isPresent();
    }

    /**
     * By default etcd's timeout is ten heartbeats, and a member draws its wait from one to two
     * timeouts. Pre-vote is the default since etcd 3.5, so older versions get it too.
     */
    private static Map<String, String> advisedTimeouts(final int heartbeatMs, final int timeoutMs) {
        final Map<String, String> timeouts = new LinkedHashMap<>();
        timeouts.put("heartbeat-interval", Integer.toString(heartbeatMs));
        timeouts.put("election-timeout", Integer.toString(timeoutMs));
        timeouts.put("pre-vote", "true");
        return timeouts;
    }

    /** Throws an {@link IllegalArgumentException} if etcd refuses these timeouts at its start. */
    public static void requireUsable(final Map<String, String> timeouts) {
        final long timeoutMs = Long.parseLong(timeouts.get("election-timeout"));
        if (timeoutMs < 5 * Long.parseLong(timeouts.get("heartbeat-interval"))
                || timeoutMs > 50_000) {
            throw new IllegalArgumentException("election-timeout must be at least five times"
                    + " heartbeat-interval, and at most 50000");
        }
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        final long number = command.getLong(offset);
        target = usesAll ? (target + 1) % NODES : target;
        order.onSend(number);
        var _ = call(nodes.get(target).channel, EtcdMessages.PUT,
                EtcdMessages.put(KEY, bytes(command, offset, length)))
                .thenRun(() -> inbox.put(number));
        return true;
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        inbox.poll(usesAll ? onAnswer : number -> order.onAnswer(number, onAnswer));
    }

    @Override
    public boolean isOrdered() {
        return !usesAll;
    }

    /** Returns the leader's client port. */
    public int leadersPort() {
        return Integer.parseInt(nodes.get(awaitLeader("etcd")).address.replaceFirst(".*:", ""));
    }

    /** Connects to the leader, because a follower would pass every call on to it. */
    @Override
    public KeyValueClient connect(final int number) {
        return new Client(nodes.get(awaitLeader("etcd")).connect());
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.channel.shutdownNow());
        super.close();
    }

    private static byte[] utf8(final String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    private static CompletableFuture<byte[]> call(final ManagedChannel channel,
            final MethodDescriptor<byte[], byte[]> method, final byte[] request) {
        final Answer answer = new Answer();
        ClientCalls.asyncUnaryCall(channel.newCall(method,
                CallOptions.DEFAULT.withDeadlineAfter(ConditionWaiter.SECONDS, TimeUnit.SECONDS)),
                request, answer);
        return answer;
    }

    /** A client with a connection of its own. */
    private record Client(ManagedChannel channel) implements KeyValueClient {
        @Override
        public CompletableFuture<?> update(final String key, final byte[] value) {
            return call(channel, EtcdMessages.PUT, EtcdMessages.put(utf8(key), value));
        }

        @Override
        public CompletableFuture<byte[]> read(final String key) {
            return call(channel, EtcdMessages.RANGE, EtcdMessages.range(utf8(key)))
                    .thenApply(EtcdMessages::value);
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }

    /** The outcome of one call. */
    private static final class Answer extends CompletableFuture<byte[]>
            implements
                StreamObserver<byte[]> {
        @Override
        public void onNext(final byte[] answer) {
            complete(answer);
        }

        @Override
        public void onError(final Throwable failure) {
            completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            // the answer has been told
        }
    }
}
