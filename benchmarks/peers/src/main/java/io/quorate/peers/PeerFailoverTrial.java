package io.quorate.peers;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.benchmarks.trial.FailoverTimer;
import io.quorate.benchmarks.trial.FaultSchedule;
import io.quorate.benchmarks.trial.RepeatableTrial;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.run.Measure;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Strikes a system's leader under a light load, and lets a {@link FailoverTimer} time the outage. A
 * command is due every two milliseconds, whatever became of those before; one that is refused is
 * sent again. If the old leader still runs and no other takes over, the trial ends with the time at
 * which its {@linkplain FailoverTable#trialLimit limit} ran out.
 */
final class PeerFailoverTrial implements RepeatableTrial, FailoverTimer.Load {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    /** Clients and nodes take up to two seconds to connect again to a node that is back. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(2_500);
    /** Under so light a load, a JVM may go on compiling a little for minutes. */
    private static final long COMPILE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MANY = 512;                 // unanswered: from there on, less often
    private static final int LESS_OFTEN = 5;

    private final PeerCluster peer;
    private final PeerSetup config;
    private final Fault fault;
    private final Duration limit;
    private final FaultSchedule schedule;
    private final SplittableRandom random;
    private final UnsafeBuffer command;
    private final LongConsumer onAnswer = this::onAnswer;
    private final LongArrayList sentNs = new LongArrayList();    // by the command's number
    private long answered;
    private long newest = -1;
    private long dueNs = System.nanoTime();
    private int victim;
    private LeaderFault prepared;
    private FailoverTimer timer;

    PeerFailoverTrial(final PeerCluster peer, final PeerSetup config, final Fault fault,
            final long seed) {
        this.peer = peer;
        this.config = config;
        this.fault = fault;
        limit = FailoverTable.trialLimit(config.electionTimeoutMs());
        schedule = FaultSchedule.of(TimeUnit.MILLISECONDS.toNanos(config.heartbeatMs()))
                .and(TimeUnit.MILLISECONDS.toNanos(config.electionTimeoutMs()));
        random = new SplittableRandom(seed);
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(config.payload()));
    }

    /**
     * Waits until all nodes have joined, and the trial before is forgotten. Before a kill the JIT
     * compilers get time to rest, because a node that was just restarted would make a failover of
     * milliseconds several times as long. The other faults take a whole timeout to notice.
     */
    @Override
    public void prepare() {
        runUntil("all nodes to join", peer::isComplete);
        final long joinedNs = System.nanoTime();
        final JitWarmUpMonitor compilers = new JitWarmUpMonitor(peer);
        final long longestNs = fault == Fault.KILL9 ? COMPILE_NS : SETTLE_NS;
        runUntil("the cluster to settle",
                () -> compilers.isOver() || System.nanoTime() - joinedNs > longestNs);
        awaitRandomMoment();
    }

    /** Waits for a random point of the heartbeat and of the timeout, by which some systems tick. */
    void awaitRandomMoment() {
        timer = new FailoverTimer(Duration.ofSeconds(ConditionWaiter.SECONDS));
        while (true) {
            awaitSteady();
            victim = peer.leader();
            if (victim < 0) {
                continue;
            }
            prepared = LeaderFault.prepare(fault, peer, config, victim, limit.multipliedBy(2));
            awaitSteady();                               // preparing has held up the load
            final long strikeNs = System.nanoTime() + schedule.drawWaitNs(random);
            runUntil("the moment of the fault", () -> System.nanoTime() - strikeNs >= 0);
            if (peer.leader() == victim) {
                return;
            }
            prepared.cancel().run();                     // it has just been deposed
        }
    }

    @Override
    public void perform() {
        timer.time(prepared.strike(), this);
    }

    @Override
    public void turn(final FailoverTimer running) {
        final long before = newest;
        turn();
        final long nowNs = System.nanoTime();
        if (newest > before && running.isAwaited(0, sentNs.getLong((int) newest))) {
            running.onCommit(0, sentNs.getLong((int) newest), nowNs, hasSuccessor());
        }
        if (fault != Fault.KILL9 && nowNs - running.faultNs() >= limit.toNanos()) {
            running.onCommit(0, nowNs, nowNs, true);     // gives up, with a time that says so
        }
    }

    /** A leader that is cut off may still believe that it leads, so the newest term decides. */
    private boolean hasSuccessor() {
        final int leader = peer instanceof MultiProcessPeer<?> processes ? processes.newestLeader()
                : peer.leader();
        return leader >= 0 && leader != victim;
    }

    private void turn() {
        final long nowNs = System.nanoTime();
        if (nowNs - dueNs >= 0) {
            command.putLong(0, sentNs.size());
            if (peer.send(command, 0, command.capacity())) {
                sentNs.addLong(nowNs);
                final int often = sentNs.size() - newest > MANY ? LESS_OFTEN : 1;
                dueNs = Math.max(dueNs + often * INTERVAL_NS, nowNs);
            }
        }
        peer.poll(onAnswer);
    }

    @Override
    public Result recover() {
        prepared.repair().run();
        awaitSteady();
        PeerLoad.awaitApplied(peer, answered, onAnswer);
        return new Result(Map.of(Measure.FAILOVER_NS, timer.recoveredNs() - timer.faultNs()),
                List.of());
    }

    private void awaitSteady() {
        runUntil("a leader and all nodes", () -> peer.leader() >= 0 && peer.isComplete());
        final long next = sentNs.size();
        runUntil("an answer from the healthy cluster", () -> newest >= next);
    }

    private void runUntil(final String what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            turn();
            ConditionWaiter.requireInTime(startNs, what);
        }
    }

    private void onAnswer(final long number) {
        if (number >= sentNs.size() || number <= newest && peer.isOrdered()) {
            throw new SafetyViolation("command " + number + " was answered after " + newest
                    + " (" + sentNs.size() + " commands were sent)");
        }
        newest = Math.max(newest, number);
        answered++;
    }

    @Override
    public String toString() {
        return "node " + victim + " " + fault.sentence() + ", and " + answered + " of "
                + sentNs.size() + " commands were answered";
    }
}
