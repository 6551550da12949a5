package io.quorate.benchmarks.rig;

import io.quorate.Idle;
import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.client.ClientBuilder;
import io.quorate.client.InMemoryChannel;
import io.quorate.client.QuorateClient;
import io.quorate.internal.calls.LocalLeaderNotices;
import io.quorate.internal.calls.LocalReply;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Health;
import io.quorate.node.Outcome;
import io.quorate.node.Submitter;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Runs a cluster in this JVM, injects faults into its members, and compares them.
 * <pre>
 *   inline             the caller's thread: turn() ──► member 1, member 2, member 3, media driver
 *   thread-per-node    each member has a thread; turn() only checks whether one has failed
 *   transport.aeron.threading=shared  the media driver has a thread of its own in either case
 * </pre>
 * Log entries that all members have applied are purged while the cluster runs. One thread calls
 * everything here.
 */
public final class ClusterRig extends RigMembersView implements ClusterUnderTest {
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int CYCLES_BETWEEN_CHECKS = 64;

    private final RigResources parts;
    private final List<AutoCloseable> users = new ArrayList<>();
    private final IdleStrategy idle = Idle.BACKOFF.strategy();
    private int cycles;
    private InProcessChannel channel;                    // null unless a client was connected
    private CompletableFuture<Void> restarts = CompletableFuture.completedFuture(null);

    private ClusterRig(final RigConfig config, final RigCustomizer customizer) {
        super(config);
        parts = new RigResources(config, customizer);
        final SplittableRandom seeds = new SplittableRandom(config.seed());
        for (int id = 1; id <= parts.peers.size(); id++) {
            members.add(new Member(id, seeds.split(), parts));
        }
    }

    /** Launches a new cluster; it has no leader yet. */
    public static ClusterRig launch(final RigConfig config) {
        return launch(config, RigCustomizer.BARE);
    }

    /** Launches a cluster with the caller's own state machines and settings. */
    public static ClusterRig launch(final RigConfig config, final RigCustomizer customizer) {
        final ClusterRig rig = new ClusterRig(config, customizer);
        try {
            rig.startAll(true);
            return rig;
        } catch (final RuntimeException e) {
            rig.close();
            throw e;
        }
    }

    private void startAll(final boolean isFirst) {
        members.forEach(member -> member.open(isFirst));
        members.forEach(Member::startThread);
    }

    /** Builds a client of this cluster, on the members' media driver if they have one. */
    @Override
    public ClientBuilder client() {
        return parts.client();
    }

    /**
     * Connects a client that calls the members directly, bypassing their transport. A rig has at
     * most one such client.
     */
    @Override
    public QuorateClient connect(final ClientBuilder builder) {
        channel = new InProcessChannel(this);
        return builder.connect(channel, SystemNanoClock.INSTANCE);
    }

    @Override
    public String label() {
        return "one JVM over " + config.transport() + ", " + config.storage() + ", "
                + config.durability().label();
    }

    /** Registers something, such as a client, to be closed before the members and their driver. */
    public void closeFirst(final AutoCloseable user) {
        users.add(user);
    }

    /**
     * Runs one duty cycle of each inline member, and checks from time to time that none has failed.
     *
     * @throws IllegalStateException if a member has stopped by itself, with the reason
     */
    public void turn() {
        if (config.isInline()) {
            for (int i = 0; i < members.size(); i++) {
                if (members.get(i).isAlive()) {
                    turn(members.get(i));
                }
            }
        }
        if (++cycles % CYCLES_BETWEEN_CHECKS == 0) {
            checkMembers();
        }
    }

    @Override
    public void turn(final boolean isIdle) {
        if (restarts.isDone()) {
            restarts.join();                             // throws if a restart failed
        }
        turn();
        idle(isIdle ? 0 : 1);
    }

    private static void turn(final Member member) {
        try {
            member.doWork();
        } catch (final AgentTerminationException e) {
            throw stopped(member, e.getCause());
        }
    }

    private void checkMembers() {
        long settled = Long.MAX_VALUE;
        for (final Member member : members) {
            if (member.failure() != null) {
                throw stopped(member, member.failure());
            }
            settled = Math.min(settled, member.settledIndex());
        }
        if (settled > parts.purgeable.get() && !parts.customizer.keepsLog()) {
            parts.purgeable.set(settled);
        }
    }

    private static IllegalStateException stopped(final Member member, final Throwable reason) {
        return reason instanceof SafetyViolation violation ? violation
                : new IllegalStateException("member " + member.id() + " has stopped: " + reason,
                        reason);
    }

    /** Idles if the members have threads of their own and the caller had no work. */
    public void idle(final int work) {
        if (!config.isInline()) {
            idle.idle(work);
        }
    }

    /**
     * Runs the cluster until a condition holds.
     *
     * @param what names the condition, for the exception
     * @throws IllegalStateException if it does not hold within {@link #timeoutNs}
     */
    public void await(final String what, final BooleanSupplier condition) {
        await(what, timeoutNs(), condition);
    }

    /** How long anything may take: 30 seconds plus the longest time to suspect a leader. */
    public long timeoutNs() {
        return WAIT_NS + config.detectionNsMax();
    }

    /** Like {@link #await(String, BooleanSupplier)}, with a time limit of the caller's. */
    public void await(final String what, final long timeoutNs, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            turn();
            idle(0);
            if (System.nanoTime() - startNs > timeoutNs) {
                checkMembers();
                throw new IllegalStateException("waited "
                        + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs)
                        + " s for " + what + "; " + this);
            }
        }
    }

    /**
     * Waits until all live members follow one leader, have applied what it committed, and have
     * their TCP links if the configuration asks for them. Returns the leader.
     */
    public Member awaitLeader() {
        final Member[] leader = {null};                  // a second look might find none
        await("a leader that all members follow", () -> {
            leader[0] = leader();
            return isSettledUnder(leader[0]);
        });
        return leader[0];
    }

    /**
     * Has each member take a snapshot if it needs one to restart, and runs {@code load} meanwhile.
     * Call it before each crash, outside the timed part.
     */
    public void prepareRestarts(final Runnable load) {
        for (final Member member : members) {
            final long covered = member.prepareRestart();
            await("a snapshot of member " + member.id(), () -> {
                load.run();
                return member.snapshotIndex() >= covered;
            });
        }
    }

    /**
     * Waits until no member counts as unhealthy, and runs {@code load} meanwhile. A member stays
     * unhealthy for ten election timeouts after its disk has stalled, and would not start the next
     * election.
     */
    public void awaitHealthy(final Runnable load) {
        final long quietNs = config.member().health().quietNs();
        await("all members to be healthy", quietNs + timeoutNs(), () -> {
            load.run();
            return members.stream()
                    .allMatch(member -> member.counters().health() == Health.HEALTHY);
        });
    }

    /**
     * Injects a fault into a member. Faults that a member survives need a rig that
     * {@link RigCustomizer#hasFaults has faults}.
     */
    @Override
    public void strike(final int id, final Fault fault, final FaultStrength by, final long forNs) {
        restarts.join();                                 // a fault needs a running member
        switch (fault) {
            case CRASH, KILL9 -> crash(member(id));
            case TRANSFER -> {
                var _ = member(id).node().transfer(0);    // its role shows the outcome
            }
            default -> inject(id, fault, by);
        }
    }

    private void inject(final int id, final Fault fault, final FaultStrength by) {
        if (!parts.customizer.hasFaults()) {
            throw fault.impossibleIn("a rig that was launched without faults");
        } else if (fault.strikesLinks()) {
            parts.network.loseOf(id, fault.sentLoss(by), fault.receivedLoss(by));
        } else {
            member(id).faults.set(fault, true, by.byNs());
        }
    }

    /** Returns how many messages the link faults have dropped. */
    public long lostMessages() {
        return parts.network.lost();
    }

    /**
     * Ends a fault. If a client is connected, a crashed member is restarted on another thread, so
     * that the client is not blocked.
     */
    @Override
    public void mend(final int id, final Fault fault) {
        if (fault.strikesLinks()) {
            parts.network.loseOf(id, 0, 0);
        } else if (fault.endsProcess() && channel == null) {
            restart(member(id));
        } else if (fault.endsProcess()) {
            restarts = restarts.thenRunAsync(() -> restart(member(id)));
        } else if (!fault.isMomentary()) {
            member(id).faults.set(fault, false, 0);
        }
    }

    /** Stops a member at once; it sends nothing more. Its storage stays as it is. */
    public void crash(final Member member) {
        member.crash();
        if (config.isInline()) {
            member.doWork();
        }
        if (channel != null) {
            channel.forget(member.id());
        }
    }

    /** Restarts a crashed member on its storage. */
    public void restart(final Member member) {
        member.releaseResources();
        member.open(false);
        member.startThread();
    }

    /** Crashes all members and closes their files and transports. */
    public void stopAll() {
        members.forEach(this::crash);
        members.forEach(Member::releaseResources);
    }

    /** Restarts all members after {@link #stopAll}. */
    public void startAll() {
        startAll(false);
    }

    /**
     * Waits until all live members have applied as much as the leader, and compares their states.
     *
     * @throws SafetyViolation if any two members applied different commands
     */
    @Override
    public void verify() {
        restarts.join();
        awaitLeader();
        requireAgreement();
    }

    @Override
    public void close() {
        restarts.exceptionally(failure -> null).join();  // turn() has reported it
        CloseHelper.closeAll(users);
        try (parts) {
            members.forEach(Member::crash);
            members.forEach(Member::releaseResources);
        }
    }

    /**
     * Connects a client to members of this JVM as if it ran elsewhere: a crashed member is silent,
     * and requests to it are never answered.
     */
    private static final class InProcessChannel extends InMemoryChannel {
        private static final int WINDOW = 1 << 11;

        private final ClusterRig rig;
        private final Submitter[] submitters;
        private final LocalLeaderNotices notices = new LocalLeaderNotices();
        private final LocalReply reply = new LocalReply();
        private final AnswerHandler onAnswer = this::onAnswer;
        private ReplyHandler handler;

        InProcessChannel(final ClusterRig rig) {
            this.rig = rig;
            submitters = new Submitter[rig.members().size()];
        }

        @Override
        public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
                final int offset, final int length) {
            final Member to = rig.members().get(member - 1);
            if (!to.isAlive()) {
                return true;                                 // taken, and lost
            }
            if (submitters[member - 1] == null) {
                submitters[member - 1] = to.node().submitter(WINDOW);
            }
            return submitters[member - 1].submit(request, body, offset, length)
                    != Outcome.BACK_PRESSURED;
        }

        @Override
        public int poll(final ReplyHandler to) {
            handler = to;
            int answers = 0;
            for (int place = 0; place < submitters.length; place++) {
                final Member member = rig.members().get(place);
                if (member.isAlive()) {
                    answers += submitters[place] == null ? 0
                            : submitters[place].poll(onAnswer, WINDOW);
                    final ClientReply elected = notices.poll(place + 1, member.counters());
                    if (elected != null) {
                        to.onReply(elected);
                    }
                }
            }
            return answers;
        }

        private void onAnswer(final Answer answer) {
            handler.onReply(reply.keep(answer));
        }

        /** Drops the connection to a crashed member and all its answers. */
        void forget(final int member) {
            submitters[member - 1] = null;
        }

        @Override
        public void close() {
            for (final Submitter submitter : submitters) {
                if (submitter != null) {
                    submitter.close();
                }
            }
        }
    }
}
