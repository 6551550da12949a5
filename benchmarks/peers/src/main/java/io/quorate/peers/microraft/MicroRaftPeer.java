package io.quorate.peers.microraft;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.quorate.peers.adapter.AnsweredCommandQueue;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.LocallyStartedPeer;
import io.quorate.peers.adapter.PeerSetup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/**
 * MicroRaft in memory, submitted to by {@code RaftNode.replicate} in the leader's process. It has
 * no network of its own: messages are handed over as objects.
 */
public final class MicroRaftPeer extends LocallyStartedPeer<MicroRaftMember> {
    private static final int PATIENT_SECONDS = 10;
    private static final int MS_PER_SECOND = 1_000;

    private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();
    private final String settings;

    /** Starts the nodes, and waits for a leader. */
    public MicroRaftPeer(final PeerSetup config) {
        final List<RaftEndpoint> names = IntStream.range(0, NODES)
                .<RaftEndpoint>mapToObj(MicroRaftMember.Name::new).toList();
        final Map<RaftEndpoint, MicroRaftMember> all = new HashMap<>();
        for (final RaftEndpoint name : names) {
            all.put(name, new MicroRaftMember((MicroRaftMember.Name) name, names, all,
                    timing(config), speed(config)));
        }
        settings = timing(config) + "\nspeed of the clock = " + speed(config);
        names.forEach(name -> start(all.get(name)));
        ConditionWaiter.await("MicroRaft's leader to accept commands", this::isReady);
    }

    /** Whether the leader accepts commands, which it does once its first entry is committed. */
    private boolean isReady() {
        final int leader = awaitLeader("MicroRaft");
        final CompletableFuture<?> asked = nodes.get(leader).replicate("are you ready?");
        return asked.handle((done, failure) -> failure == null).join();
    }

    @Override
    public String describeSettings() {
        return settings;
    }

    /** The speed-up of MicroRaft's clock, needed as its heartbeats are set in whole seconds. */
    private static int speed(final PeerSetup config) {
        return config.keepsLog() ? MS_PER_SECOND / config.heartbeatMs() : 1;
    }

    private static RaftConfig timing(final PeerSetup config) {
        return RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(1)
                .setLeaderHeartbeatTimeoutSecs(config.keepsLog()
                        ? config.electionTimeoutMs() / config.heartbeatMs() : PATIENT_SECONDS)
                .build();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored")       // what completes it is told everything
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        final int leader = leader();
        if (leader < 0) {
            return false;
        }
        final long number = command.getLong(offset);
        nodes.get(leader).replicate(bytes(command, offset, length))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        inbox.put(number);
                    }
                });
        return true;
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        inbox.poll(onAnswer);
    }

    @Override
    public void close() {
        nodes.forEach(MicroRaftMember::close);
    }
}
