package io.quorate.tools.gate;

import io.quorate.benchmarks.virtual.VirtualCluster;
import io.quorate.client.QuorateClient;
import io.quorate.internal.loopback.LoopbackNetwork;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounters;
import io.quorate.node.Outcome;
import io.quorate.port.ClientHandler;
import io.quorate.port.ClientTransport;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.raft.Role;
import io.quorate.transport.loopback.LoopbackTransportFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Three members with the store of {@code quorate node}, and a client that overwrites one key by
 * messages over the loopback network. All run in one thread, in virtual time.
 */
final class VirtualTimePutWorkload implements AutoCloseable {
    /** Commands that the client sends at once. */
    static final int WINDOW = 50;
    private static final List<Integer> MEMBERS = List.of(1, 2, 3);
    private static final long MS = 1_000_000;
    private static final long CYCLE_NS = 10_000;
    private static final long CYCLES_MAX = 1_000_000;
    private static final int COMMAND_MAX = 32 << 10;

    /** The parts that take turns. */
    enum Part {
        CLIENT,
        /** The leader, from a client's frame to its log. */
        FRAME_TO_LOG,
        /** All else that the leader does. */
        REST_OF_LEADER, FOLLOWERS
    }

    private final List<NodeAgent> nodes = new ArrayList<>();
    private final List<MemoryLog> logs = new ArrayList<>();
    private final UnsafeBuffer put = new UnsafeBuffer(new byte[COMMAND_MAX]);
    private final int putLength;
    private final Consumer<Part> onTurn;
    private final QuorateClient client;
    private long nowNs = 1_000 * MS;
    private long committed;
    private Outcome refusal;

    /**
     * Elects a leader and opens a session.
     *
     * @param onTurn is told which part runs next
     */
    VirtualTimePutWorkload(final byte[] value, final Consumer<Part> onTurn) {
        this.onTurn = onTurn;
        putLength = KeyValue.writePut(put, 0, new UnsafeBuffer(new byte[] {'k'}),
                new UnsafeBuffer(value));
        final LoopbackNetwork network = new LoopbackNetwork();
        MEMBERS.forEach(id -> nodes.add(member(id, network.open(id, MEMBERS))));
        for (long i = 0; nodes.stream().anyMatch(node -> node.appliedIndex() == 0); i++) {
            runMembers(i);
        }
        client = connect(network);
        commit(WINDOW);
    }

    private NodeAgent member(final int id, final Transport transport) {
        logs.add(new MemoryLog());
        final Transport watched = new ForwardingTransport(transport) {
            @Override
            public int pollClients(final ClientHandler handler, final int limit) {
                final boolean isLeader = leads(id - 1);
                onTurn.accept(isLeader ? Part.FRAME_TO_LOG : Part.FOLLOWERS);
                final int frames = super.pollClients(handler, limit);
                onTurn.accept(isLeader ? Part.REST_OF_LEADER : Part.FOLLOWERS);
                return frames;
            }
        };
        return new NodeAgent(new NodeDescription(
                RaftConfig.of(VirtualCluster.ID, id, MEMBERS, 10 * MS, 100 * MS, 200 * MS, id),
                IngressConfig.of(COMMAND_MAX, Long.BYTES),
                new Storage(logs.get(id - 1), new MemoryVoteStore(id).open(),
                        new MemorySnapshotStore(VirtualCluster.ID)),
                watched, new KeyValueStore(), new Clocks(() -> nowNs, () -> nowNs / MS),
                NodeCounters.inMemory()));
    }

    private boolean leads(final int nth) {
        return nodes.get(nth).raft().role() == Role.LEADER;
    }

    private QuorateClient connect(final LoopbackNetwork network) {
        final TransportFactory factory = new TransportFactory() {
            @Override
            public List<String> names() {
                return List.of(LoopbackTransportFactory.NAME);
            }

            @Override
            public Transport open(final Settings settings) {
                return network.open(settings.self(), MEMBERS);
            }

            @Override
            public ClientTransport openClient(final Settings settings) {
                return network.openClient(MEMBERS);
            }
        };
        return QuorateClient.builder(VirtualCluster.ID)
                .member(nodes.get(0).raft().leaderId(), "").onlyListedMembers()
                .transport(LoopbackTransportFactory.NAME, factory).window(WINDOW)
                .clock(() -> nowNs).inline(this::onAnswer).connect();
    }

    private void onAnswer(final long number, final Outcome outcome, final long index,
            final DirectBuffer reply, final int offset, final int length) {
        committed++;
        refusal = outcome == Outcome.COMMITTED ? refusal : outcome;
    }

    /**
     * Commits {@code count} puts, a multiple of the window, and waits until all are answered and
     * applied by every member.
     */
    void commit(final int count) {
        final long target = committed + count;
        long offered = committed;
        for (long i = 0; committed < target || !isApplied(); i++) {
            onTurn.accept(Part.CLIENT);
            while (offered < Math.min(target, committed + WINDOW)
                    && client.offer(offered, put, 0, putLength)) {
                offered++;
            }
            client.doWork();
            runMembers(i);
        }
        if (refusal != null) {
            throw new IllegalStateException("a put failed with outcome " + refusal);
        }
    }

    private boolean isApplied() {
        boolean isApplied = true;
        for (int i = 0; i < nodes.size(); i++) {             // an iterator would be allocated
            isApplied &= nodes.get(i).appliedIndex() == logs.get(i).lastIndex();
        }
        return isApplied;
    }

    private void runMembers(final long cycle) {
        if (cycle == CYCLES_MAX) {
            throw new IllegalStateException("no progress within ten simulated seconds");
        }
        for (int i = 0; i < nodes.size(); i++) {
            onTurn.accept(leads(i) ? Part.REST_OF_LEADER : Part.FOLLOWERS);
            nodes.get(i).doWork();
            final long purged = nodes.get(i).appliedIndex() - 2 * WINDOW;
            if (purged > logs.get(i).firstIndex()) {
                logs.get(i).purgeTo(purged);
            }
        }
        nowNs += CYCLE_NS;
    }

    @Override
    public void close() {
        client.close();
        nodes.forEach(NodeAgent::onClose);
    }
}
