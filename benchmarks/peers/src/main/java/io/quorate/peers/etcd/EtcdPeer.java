package io.quorate.peers.etcd;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.ProcessCpuTime;
import io.quorate.benchmarks.process.ProgramFinder;
import io.quorate.node.FreePorts;
import io.quorate.peers.AnswerReorderBuffer;
import io.quorate.peers.AnsweredCommandQueue;
import io.quorate.peers.ConditionWaiter;
import io.quorate.peers.Peer;
import io.quorate.peers.PeerConfig;
import io.quorate.port.Durability;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/**
 * etcd, three processes and a client over gRPC with one channel to the leader. A command puts one
 * key, so that the key's version counts commands.
 */
public final class EtcdPeer implements Peer {
    private static final byte[] KEY = "quorate".getBytes(StandardCharsets.US_ASCII);
    private static final int STATUS_MS = 100;
    private static final long CALL_SECONDS = 2;

    private final List<EtcdProcess> members = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<Integer> ports = FreePorts.find(EtcdProcess.ports(NODES));
    private final long[] ids = new long[NODES];
    private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();
    private final AnswerReorderBuffer order = new AnswerReorderBuffer();
    private volatile int leader = -1;

    /** Starts the processes, and waits for a leader. */
    public EtcdPeer(final PeerConfig config) {
        for (int node = 0; node < NODES; node++) {
            members.add(new EtcdProcess(config, node, ports));
            members.get(node).start();
            channels.add(NettyChannelBuilder
                    .forAddress(config.host(node).address(), EtcdProcess.clientPort(ports, node))
                    .usePlaintext().directExecutor().build());
        }
        ConditionWaiter.await("a leader of etcd", () -> leader() >= 0);
    }

    /** Returns whether etcd is on the PATH. */
    public static boolean isInstalled() {
        return EtcdProcess.program().isPresent();
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        final int target = leader();
        if (target < 0) {
            return false;
        }
        final byte[] value = new byte[length];
        command.getBytes(offset, value);
        final long number = command.getLong(offset);
        order.onSend(number);
        ClientCalls.asyncUnaryCall(channels.get(target).newCall(EtcdMessages.PUT,
                CallOptions.DEFAULT.withDeadlineAfter(ConditionWaiter.SECONDS, TimeUnit.SECONDS)),
                EtcdMessages.put(KEY, value), new Answer(number, target));
        return true;
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        inbox.poll(number -> order.onAnswer(number, onAnswer));
    }

    @Override
    public int leader() {
        for (int node = 0; leader < 0 && node < NODES; node++) {
            if (members.get(node).runs()) {
                leader = leaderSaidBy(node);
            }
        }
        return leader;
    }

    /** Returns the leader's client port. */
    public int leadersPort() {
        return EtcdProcess.clientPort(ports, leader());
    }

    public List<ProcessHandle> processes() {
        return members.stream().map(EtcdProcess::handle).toList();
    }

    private int leaderSaidBy(final int node) {
        try {
            final byte[] status = ask(node, EtcdMessages.STATUS, new byte[0], STATUS_MS);
            ids[node] = EtcdMessages.member(status);
            final long named = EtcdMessages.leader(status);
            for (int other = 0; named != 0 && other < NODES; other++) {
                if (ids[other] == named && members.get(other).runs()) {
                    return other;
                }
            }
            return -1;
        } catch (final StatusRuntimeException e) {
            return -1;      // it does not answer: another may
        }
    }

    private byte[] ask(final int node, final MethodDescriptor<byte[], byte[]> call,
            final byte[] question, final long deadlineMs) {
        return ClientCalls.blockingUnaryCall(channels.get(node), call,
                CallOptions.DEFAULT.withDeadlineAfter(deadlineMs, TimeUnit.MILLISECONDS),
                question);
    }

    @Override
    public void kill(final int node) {
        order.onLoss();
        members.get(node).kill();
        members.get(node).awaitEnd();
        leader = -1;
    }

    @Override
    public void restart(final int node) {
        members.get(node).start();
    }

    @Override
    public long applied() {
        final int asked = leader();
        return asked < 0 ? 0 : EtcdMessages.version(ask(asked, EtcdMessages.RANGE,
                EtcdMessages.range(KEY), TimeUnit.SECONDS.toMillis(CALL_SECONDS)));
    }

    @Override
    public List<ProcessHandle> nodeProcesses() {
        return processes();
    }

    @Override
    public long outsideCpuNs() {
        return processes().stream().mapToLong(ProcessCpuTime::cpuNs).sum();
    }

    @Override
    public boolean isOfThisJvm() {
        return false;
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        members.forEach(EtcdProcess::kill);
        members.forEach(EtcdProcess::awaitEnd);
    }

    /** What hears that a put is done, or that whom it was sent to leads no more. */
    private final class Answer implements StreamObserver<byte[]> {
        private final long number;
        private final int asked;

        Answer(final long number, final int asked) {
            this.number = number;
            this.asked = asked;
        }

        @Override
        public void onNext(final byte[] answer) {
            inbox.put(number);
        }

        @Override
        public void onError(final Throwable failure) {
            if (leader == asked) {
                leader = -1;
            }
        }

        @Override
        public void onCompleted() {
            // the answer has been told
        }
    }

    /** One member of etcd, across restarts. */
    private static final class EtcdProcess extends ChildProcess {
        private static final String PROGRAM = "etcd";
        private static final int PORTS = 2;

        /** A member that does not run yet; {@code ports} are those of all members. */
        EtcdProcess(final PeerConfig config, final int node, final List<Integer> ports) {
            super("etcd's node " + node, config.host(node).command(words(config, node, ports)),
                    config.directory().resolve("node-" + node + ".log"));
        }

        /** Where the program is, if it is on the PATH. */
        static Optional<Path> program() {
            return ProgramFinder.find(PROGRAM);
        }

        /** Returns how many TCP ports a cluster of {@code members} members needs. */
        static int ports(final int members) {
            return members * PORTS;
        }

        static int clientPort(final List<Integer> ports, final int node) {
            return ports.get(node * PORTS);
        }

        private static String peerUrl(final PeerConfig config, final List<Integer> ports,
                final int node) {
            return "http://" + config.host(node).address() + ":" + ports.get(node * PORTS + 1);
        }

        private static List<String> words(final PeerConfig config, final int node,
                final List<Integer> ports) {
            final String clients =
                    "http://" + config.host(node).address() + ":" + clientPort(ports, node);
            final List<String> words = new ArrayList<>(List.of(program().orElseThrow().toString(),
                    "--name", "n" + node, "--data-dir", config.directory(node).toString(),
                    "--listen-client-urls", clients, "--advertise-client-urls", clients,
                    "--listen-peer-urls", peerUrl(config, ports, node),
                    "--initial-advertise-peer-urls", peerUrl(config, ports, node),
                    "--initial-cluster", IntStream.range(0, ports.size() / PORTS)
                            .mapToObj(member -> "n" + member + "=" + peerUrl(config, ports, member))
                            .collect(Collectors.joining(",")),
                    "--initial-cluster-state", "new",
                    "--heartbeat-interval", Integer.toString(config.heartbeatMs()),
                    "--election-timeout", Integer.toString(config.electionTimeoutMs()),
                    "--snapshot-count", "100000000",
                    "--quota-backend-bytes", Long.toString(8L << 30),
                    "--logger", "zap", "--log-level", "fatal"));
            if (config.durability() != Durability.FSYNC) {
                words.add("--unsafe-no-fsync");
            }
            return words;
        }
    }
}
