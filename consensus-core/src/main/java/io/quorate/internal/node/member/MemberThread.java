package io.quorate.internal.node.member;

import io.quorate.internal.waits.LoopThread;
import io.quorate.internal.waits.WaitGuard;
import io.quorate.node.NodeConfig;
import io.quorate.node.ReadLevel;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

/** Records which thread runs a member, and refuses that thread's waits for the member itself. */
public final class MemberThread implements WaitGuard {
    /** The members that a thread has ever run; weak, as an application's thread outlives them. */
    private static final ThreadLocal<Set<MemberThread>> OF_THREAD = new ThreadLocal<>();

    private final LoopThread loop = new LoopThread();
    private final NodeConfig config;
    private final String group;
    private final NodeAgent agent;
    private boolean hasWarned;

    MemberThread(final NodeConfig config, final String group, final NodeAgent agent) {
        this.config = config;
        this.group = group;
        this.agent = agent;
    }

    /** Returns the running members that stand still while the calling thread waits. */
    static List<MemberThread> ofCurrentThread(final boolean orRanLast) {
        final Set<MemberThread> members = OF_THREAD.get();
        return members == null ? List.of() : members.stream()
                .filter(member -> member.loop.isCurrent(orRanLast) && !member.agent.isStopped())
                .toList();
    }

    /** Marks the calling thread as running this member. A dedicated thread never leaves. */
    public void enter() {
        if (loop.enter()) {
            register();
        }
    }

    void leave() {
        loop.leave();
    }

    /** Runs code of the application that delays the first cycle of an inline member. */
    public void runBeforeLoop(final Runnable code) {
        loop.expect();
        register();
        try {
            code.run();
        } finally {
            loop.release();
        }
    }

    private void register() {
        if (OF_THREAD.get() == null) {
            OF_THREAD.set(Collections.newSetFromMap(new WeakHashMap<>()));
        }
        OF_THREAD.get().add(this);
    }

    /** Whether the calling thread is running this member now. */
    public boolean isCurrent() {
        return loop.isCurrent(false);
    }

    @Override
    public String conflict(final boolean orRanLast) {
        return loop.isCurrent(orRanLast) ? misuse() : null;
    }

    String misuse() {
        return "this thread runs member " + id() + " of " + group + ", so it cannot wait for a call"
                + " that needs that member; " + (isCurrent()
                        ? "in a state machine or a callback of the node, continue with thenAccept"
                        : "call doWork() until the call has ended")
                + ", or wait on another thread";
    }

    /** Warns once. A follower cannot know whether the others are up, and not waiting too. */
    void onAllowedWait() {
        if (isCurrent() && !hasWarned) {
            hasWarned = true;
            System.getLogger("io.quorate.node").log(System.Logger.Level.WARNING, "member " + id()
                    + " of " + group + " waits for its own cluster in a state machine or a"
                    + " callback, and cannot answer anyone while it waits. If the leader or the"
                    + " majority waits too, the cluster stalls until the call times out; use"
                    + " thenAccept instead of waiting");
        }
    }

    /**
     * Throws if the calling thread must not wait for a request that it submits to this member.
     *
     * @param level that of a read; null for a command
     */
    public void checkWaitFor(final ReadLevel level) {
        if (OF_THREAD.get() != null && !agent.isStopped()) {
            final boolean needsLeader = level == null ? config.limits().isForwarding() || isLeader()
                    : level.needsLeader();
            Destination.guard(() -> Destination.of(List.of(this)), needsLeader).check();
        }
    }

    int id() {
        return config.memberId();
    }

    long clusterId() {
        return config.clusterId();
    }

    long identity() {
        return agent.membership().configuration().clusterIdentity();
    }

    /** The address that this member's settings give for a member; null if they name none. */
    String addressOf(final int member) {
        return config.members().stream().filter(peer -> peer.id() == member).findFirst()
                .map(Peer::address).orElse(null);
    }

    /** Asks the core, as the counters show a new role only after the cycle that began it. */
    boolean isLeader() {
        return agent.raft().role() == Role.LEADER;
    }

    boolean lacksQuorumWithout(final List<Integer> ids) {
        final List<Integer> voters = agent.membership().configuration().members().stream()
                .filter(Configuration.Member::isVoter).map(Configuration.Member::id).toList();
        return !voters.isEmpty()
                && 2 * voters.stream().filter(ids::contains).count() >= voters.size();
    }
}
