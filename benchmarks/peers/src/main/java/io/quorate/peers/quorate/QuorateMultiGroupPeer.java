package io.quorate.peers.quorate;

import io.quorate.Idle;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Link;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.Submitter;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.MultiGroupPeer;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Role;
import io.quorate.shard.ShardedNode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Quorate's shards, submitted to at their leaders. One group is a node without shards. What a
 * leader has no room for is offered again.
 */
public final class QuorateMultiGroupPeer extends MultiGroupPeer {
    private static final int WINDOW_MIN = 1_024;
    /** A group may be that many times as far behind as the average one. */
    private static final int UNEVEN = 4;

    private final List<AutoCloseable> members = new ArrayList<>();
    private final RaftNode[] leaders;
    private final Counter[] counters;                    // of the leaders
    private final Submitter[] submitters;
    private final int window;                            // of one group
    private final IdleStrategy idle = Idle.BACKOFF.strategy();
    private final AnswerHandler handler = this::onAnswer;
    private final Deque<Long> refused = new ArrayDeque<>();
    private final UnsafeBuffer again;
    private LongConsumer onAnswer;
    private String settings;

    /** Starts the members, and waits until each group is led by the member that is to lead it. */
    public QuorateMultiGroupPeer(final PeerSetup config, final int groups) {
        super(groups);
        window = groups == 1 ? config.window() : Math.min(config.window(),
                Math.max(WINDOW_MIN, UNEVEN * config.window() / groups));
        again = new UnsafeBuffer(ByteBuffer.allocateDirect(config.payload()));
        leaders = new RaftNode[groups];
        counters = new Counter[groups];
        submitters = new Submitter[groups];
        final List<Peer> peers = FreePorts.members(NODES);
        for (int member = 0; member < NODES; member++) {
            start(config, peers, member);
        }
        for (int group = 0; group < groups; group++) {
            final RaftNode leader = leaders[group];
            ConditionWaiter.await("the leader of group " + group,
                    () -> leader.role() == Role.LEADER);
            submitters[group] = leader.submitter(window);
        }
    }

    @Override
    public String describeSettings() {
        return settings;
    }

    private void start(final PeerSetup config, final List<Peer> peers, final int member) {
        final NodeConfigBuilder builder = NodeConfig.builder().cluster(1).self(member + 1)
                .set("directory", config.directory(member).toString())
                .bootstrap(true).storage("mapped").link(Link.NONE)
                .set("durability", config.durability().label())
                .set("heartbeat", config.heartbeatMs() + "ms")
                .set("election-timeout",
                        ELECTION_TIMEOUT_MS + "ms.." + 2 * ELECTION_TIMEOUT_MS + "ms")
                .set("priority.hold", "1s").set("max-reply", "0B")
                .set("transport.aeron.mtu", config.links().datagramBytes() + "B")
                .set("shards", Integer.toString(groups));
        peers.forEach(peer -> builder.member(peer.id(), peer.address()));
        if (groups == 1) {
            builder.priority(leaderOf(0) + 1, 2);        // shards have such a rule by default
        }
        settings = builder.build().toString();
        final Counter[] own = Stream.generate(Counter::new).limit(groups).toArray(Counter[]::new);
        final List<RaftNode> nodes;
        if (groups == 1) {
            final RaftNode node = RaftNode.launch(builder.build(), own[0]);
            members.add(node);
            nodes = List.of(node);
        } else {
            final ShardedNode node = ShardedNode.launch(builder.build(), shard -> own[shard]);
            members.add(node);
            nodes = node.shards();
        }
        for (int group = 0; group < groups; group++) {
            if (leaderOf(group) == member) {
                leaders[group] = nodes.get(group);
                counters[group] = own[group];
            }
        }
    }

    @Override
    protected boolean send(final int group, final DirectBuffer command, final int offset,
            final int length) {
        return submitters[group].submit(command.getLong(offset), command, offset, length)
                == Outcome.ACCEPTED;
    }

    @Override
    public void poll(final LongConsumer listener) {
        onAnswer = listener;
        int answers = 0;
        for (final Submitter submitter : submitters) {
            answers += submitter.poll(handler, window);
        }
        while (!refused.isEmpty() && offerAgain(refused.peek())) {
            refused.remove();
        }
        idle.idle(answers);
    }

    private boolean offerAgain(final long number) {
        again.putLong(0, number);
        return send(again, 0, again.capacity());
    }

    private void onAnswer(final Answer answer) {
        if (answer.outcome() == Outcome.COMMITTED) {
            onAnswer.accept(answer.correlationId());
        } else if (answer.outcome() == Outcome.BACK_PRESSURED) {
            refused.add(answer.correlationId());
        } else {
            throw new IllegalStateException("a command was not committed: " + answer.outcome());
        }
    }

    @Override
    protected long applied(final int group) {
        return counters[group].applied;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(submitters);
        CloseHelper.closeAll(members);
    }

    /** Counts the commands of one group. */
    private static final class Counter implements StateMachine {
        private volatile long applied;       // written by the member's thread alone

        @Override
        @SuppressWarnings("NonAtomicVolatileUpdate")
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            applied++;
            return 0;
        }

        @Override
        public SnapshotView snapshot() {
            final UnsafeBuffer record = new UnsafeBuffer(new byte[Long.BYTES]);
            record.putLong(0, applied);
            return SnapshotView.of(record);
        }

        @Override
        public void beginRestore() {
            applied = 0;
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            applied = record.getLong(offset);
        }
    }
}
