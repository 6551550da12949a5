package io.quorate.peers.etcd;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.JvmNodeProcess;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerNodeProcess;
import io.quorate.peers.adapter.PeerSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One member of etcd, across restarts. Each look at its state is a call over gRPC. */
final class EtcdProcess extends ChildProcess implements PeerNodeProcess {
    static final String PROGRAM = "etcd";
    /** For each member: one for clients, and one for the other members. */
    static final int PORTS = 2;

    private static final long CALL_SECONDS = 10;
    private static final byte[] NOTHING = {};

    /** The address at which it accepts clients. */
    final String address;
    final ManagedChannel channel;

    private final List<String> words;

    /** A member that does not run yet; {@code endpoints} are those of all members. */
    EtcdProcess(final PeerSetup config, final int node, final List<String> endpoints) {
        this(config, node, endpoints.get(node * PORTS), words(config, node, endpoints));
    }

    private EtcdProcess(final PeerSetup config, final int node, final String address,
            final List<String> words) {
        super("etcd's node " + node, config.host(node), words,
                JvmNodeProcess.beside(config, node, ".log"));
        this.address = address;
        this.words = words;
        channel = connect();
    }

    private static List<String> words(final PeerSetup config, final int node,
            final List<String> endpoints) {
        final String clients = "http://" + endpoints.get(node * PORTS);
        final String members = "http://" + endpoints.get(node * PORTS + 1);
        final List<String> words = new ArrayList<>(List.of(
                config.host(node).find(PROGRAM).orElseThrow().toString(), "--name=n" + node,
                "--data-dir=" + JvmNodeProcess.beside(config, node, ""),
                "--listen-client-urls=" + clients, "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + members, "--initial-advertise-peer-urls=" + members,
                "--initial-cluster=" + IntStream.range(0, PeerCluster.NODES)
                        .mapToObj(each -> "n" + each + "=http://" + endpoints.get(each * PORTS + 1))
                        .collect(Collectors.joining(",")),
                "--initial-cluster-state=new",
                "--quota-backend-bytes=" + (8L << 30), "--logger=zap", "--log-level=fatal"));
        EtcdPeer.TIMEOUTS.of(config)
                .forEach((key, value) -> words.add("--" + key + "=" + value));
        if (!config.isSynced()) {
            words.add("--unsafe-no-fsync");
        }
        return words;
    }

    /** Opens another connection to this member. */
    ManagedChannel connect() {
        return NettyChannelBuilder.forTarget(address).usePlaintext().directExecutor().build();
    }

    @Override
    public ChildProcess process() {
        return this;
    }

    @Override
    public boolean isLeader() {
        final byte[] status = ask(EtcdMessages.STATUS, NOTHING);
        return status.length > 0 && EtcdMessages.leader(status) == EtcdMessages.member(status);
    }

    @Override
    public long term() {
        return EtcdMessages.term(ask(EtcdMessages.STATUS, NOTHING));
    }

    @Override
    public long applied() {
        return EtcdMessages.version(ask(EtcdMessages.RANGE, EtcdMessages.localRange(EtcdPeer.KEY)));
    }

    @Override
    public long position() {
        return EtcdMessages.revision(ask(EtcdMessages.STATUS, NOTHING));
    }

    /** Returns the answer, which is empty if the member does not run or does not listen yet. */
    private byte[] ask(final MethodDescriptor<byte[], byte[]> call, final byte[] question) {
        try {
            return !isAlive() ? NOTHING : ClientCalls.blockingUnaryCall(channel, call,
                    CallOptions.DEFAULT.withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS),
                    question);
        } catch (final StatusRuntimeException e) {
            channel.resetConnectBackoff();
            return NOTHING;
        }
    }

    @Override
    public String describeSettings() {
        ConditionWaiter.await("etcd's version", () -> ask(EtcdMessages.STATUS, NOTHING).length > 0);
        return "version = " + EtcdMessages.release(ask(EtcdMessages.STATUS, NOTHING))
                + "\n\n# flags; the others have their defaults\n"
                + String.join("\n", words.subList(1, words.size()));
    }
}
