package io.quorate.internal.warmup;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.Raft;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.Clocks;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounters;
import io.quorate.node.Outcome;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.ForwardingVotes;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.port.VoteStore;
import io.quorate.raft.Role;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lets three members in memory elect one leader after the other, so that the JVM loads and compiles
 * the code of an election and of a new leader's first command. They run on the caller's thread in
 * virtual time, without files or sockets. Their buffers are small, because a process that has
 * touched more memory takes longer to end, and its peers notice that later.
 */
public final class ElectionWarmup {
    /** Enough elections for the JIT compiler, which takes a method after 256 calls at most. */
    public static final int ELECTIONS = 280;

    private static final int MEMBERS = 3;
    private static final int CLUSTER = 1;
    private static final int LOG_CHUNK_BYTES = 1 << 16;
    private static final int CYCLES_MAX = 10_000;                // for one step; it takes some ten
    private static final long CYCLE_NS = 100_000;
    private static final DirectBuffer PUT = new UnsafeBuffer(KeyValue.put("key", "value"));

    private final List<QueueTransport> network = new ArrayList<>();
    private final List<NodeAgent> members = new ArrayList<>();
    private final ClientRequest request = ClientRequest.allocated();
    private final ClientRequest poll = ClientRequest.allocated();
    private final ClientReply reply = ClientReply.allocated();
    private NodeAgent leader;
    private NodeAgent lost;                                      // runs no cycles; null for none
    private long nowNs;

    private ElectionWarmup() {
    }

    /** Replaces the leader {@code elections} times, and returns the last leader's term. */
    public static long run(final int elections) {
        final ElectionWarmup cluster = new ElectionWarmup();
        try {
            return cluster.loseLeaders(elections);
        } finally {
            cluster.members.forEach(NodeAgent::onClose);
        }
    }

    private long loseLeaders(final int elections) {
        for (int id = 1; id <= MEMBERS; id++) {
            start(id);
        }
        runUntil(this::hasNewLeader);
        final long session = commit(request.kind(ClientRequest.OPEN_SESSION, 0), 0);
        for (int seq = 1; seq <= elections; seq++) {
            poll();
            lost = leader;
            runUntil(this::hasNewLeader);
            lost = null;
            commit(request.kind(ClientRequest.COMMAND, 0).session(session).seq(seq, seq),
                    PUT.capacity());
        }
        return leader.raft().term();
    }

    private void start(final int id) {
        final NodeConfigBuilder builder = NodeConfig.builder().cluster(CLUSTER).self(id)
                .directory(Path.of("unused")).bootstrap(true).set("max-command", "1KiB")
                .set("max-reply", "64B").set("max-uncommitted", "1024");
        for (int member = 1; member <= MEMBERS; member++) {
            builder.member(member, "127.0.0.1:" + member);
        }
        final NodeConfig config = builder.build();
        final QueueTransport transport = new QueueTransport(network);
        network.add(transport);
        final Storage storage = new Storage(
                new MemoryLog(LOG_CHUNK_BYTES, LOG_CHUNK_BYTES / 2),
                ofOwnClass(id, new MemoryVoteStore(id).open()), new MemorySnapshotStore(CLUSTER));
        members.add(new NodeAgent(new NodeDescription(config.raft(), config.ingress(), storage,
                ofOwnClass(id, transport), new KeyValueStore(),
                new Clocks(() -> nowNs, () -> TimeUnit.NANOSECONDS.toMillis(nowNs)),
                NodeCounters.inMemory())));
    }

    /**
     * Wraps the transport in a class that differs for each member. With a single class, the JIT
     * would compile code that it must discard once the real transport appears.
     */
    @SuppressWarnings("DuplicateBranches")
    private static Transport ofOwnClass(final int id, final Transport transport) {
        return id == 1 ? transport : id == 2 ? new ForwardingTransport(transport) {
        } : new ForwardingTransport(transport) {
        };
    }

    /**
     * Returns the vote store in a different class for each member, so that the JIT compiler does
     * not specialise calls for one class.
     */
    @SuppressWarnings("DuplicateBranches")
    private static VoteStore ofOwnClass(final int id, final VoteStore votes) {
        return id == 1 ? votes : id == 2 ? new ForwardingVotes(votes) {
        } : new ForwardingVotes(votes) {
        };
    }

    /** Asks every member for notices of new leaders, as a remote client does. */
    private void poll() {
        poll.kind(ClientRequest.MEMBERS, 0).correlation(LeaderNotice.POLL).body(PUT, 0, 0)
                .speaker(CLUSTER, 0, 0);
        network.forEach(member -> member.addRequest(poll, PUT, 0));
    }

    /** Sends a request to the leader until it is committed, as a remote client does. */
    private long commit(final ClientRequest next, final int bodyLength) {
        final QueueTransport transport = network.get(members.indexOf(leader));
        next.body(PUT, 0, bodyLength).speaker(CLUSTER, 0, 0);
        transport.addRequest(next, PUT, bodyLength);
        runUntil(() -> {
            final boolean isAnswered = transport.pollReply(reply);
            if (isAnswered && reply.outcome() != Outcome.COMMITTED.code()) {
                transport.addRequest(next, PUT, bodyLength);
                return false;
            }
            return isAnswered;
        });
        return reply.index();
    }

    /**
     * Whether a member other than the lost leader leads and has committed its whole log. If so,
     * records it as the leader.
     */
    private boolean hasNewLeader() {
        for (final NodeAgent member : members) {
            final Raft raft = member.raft();
            if (member != lost && raft.role() == Role.LEADER
                    && raft.commitIndex() == raft.lastIndex()) {
                leader = member;
                return true;
            }
        }
        return false;
    }

    /** Runs duty cycles. While no member has work, time jumps to the next deadline. */
    private void runUntil(final BooleanSupplier isDone) {
        for (int cycles = 0; !isDone.getAsBoolean(); cycles++) {
            if (cycles == CYCLES_MAX) {
                throw new IllegalStateException("the warm-up cluster is making no progress: "
                        + members.stream().map(NodeAgent::raft).toList());
            }
            long waitNs = Long.MAX_VALUE;
            for (final NodeAgent member : members) {
                if (member != lost) {
                    waitNs = Math.min(waitNs, cycle(member));
                }
            }
            nowNs += Math.max(CYCLE_NS, waitNs);
        }
    }

    /** Runs one duty cycle; returns how long the member has nothing to do. */
    private long cycle(final NodeAgent member) {
        if (lost != null) {
            member.raft().onConnectionLost(members.indexOf(lost) + 1);
        }
        return member.doWork() > 0 ? 0 : member.cycle().nextDeadlineNs() - nowNs;
    }
}
