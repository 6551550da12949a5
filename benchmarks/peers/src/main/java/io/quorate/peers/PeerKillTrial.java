package io.quorate.peers;

import io.quorate.benchmarks.rig.SafetyViolation;
import io.quorate.benchmarks.trial.FailoverTimer;
import io.quorate.benchmarks.trial.FaultSchedule;
import io.quorate.benchmarks.trial.RepeatableTrial;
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
 * Kills a system's leader under a light load, and lets a {@link FailoverTimer} time the outage. A
 * command is due every two milliseconds, whatever became of those before; one that is refused is
 * sent again.
 */
final class PeerKillTrial implements RepeatableTrial, FailoverTimer.Load {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int MANY = 512;                 // unanswered: from there on, less often
    private static final int LESS_OFTEN = 25;

    private final Peer peer;
    private final FaultSchedule schedule;
    private final SplittableRandom random;
    private final UnsafeBuffer command;
    private final LongConsumer onAnswer = this::onAnswer;
    private final LongArrayList sentNs = new LongArrayList();    // by the command's number
    private long answered;
    private long newest = -1;
    private long dueNs = System.nanoTime();
    private int victim;
    private FailoverTimer timer;

    PeerKillTrial(final Peer peer, final PeerConfig config, final long seed) {
        this.peer = peer;
        schedule = FaultSchedule.of(TimeUnit.MILLISECONDS.toNanos(config.heartbeatMs()))
                .and(TimeUnit.MILLISECONDS.toNanos(config.electionTimeoutMs()));
        random = new SplittableRandom(seed);
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(config.payload()));
    }

    /**
     * Waits until all nodes have joined and their JIT compilers rest. A node that the trial before
     * restarted would otherwise make this failover several times as long.
     */
    @Override
    public void prepare() {
        runUntil("all nodes to join", peer::isComplete);
        runUntil("the compilers to rest", new JitWarmUpMonitor(peer)::isOver);
        awaitRandomMoment();
    }

    /** Waits for a random point of the heartbeat and of the timeout, by which some systems tick. */
    void awaitRandomMoment() {
        timer = new FailoverTimer(Duration.ofSeconds(ConditionWaiter.SECONDS));
        do {
            awaitSteady();
            final long strikeNs = System.nanoTime() + schedule.drawWaitNs(random);
            runUntil("the moment of the fault", () -> System.nanoTime() - strikeNs >= 0);
            victim = peer.leader();
        } while (victim < 0);                            // one may just have been deposed
    }

    @Override
    public void perform() {
        timer.time(() -> peer.kill(victim), this);
    }

    @Override
    public void turn(final FailoverTimer running) {
        final long before = newest;
        turn();
        final long nowNs = System.nanoTime();
        if (newest > before && running.isAwaited(0, sentNs.getLong((int) newest))) {
            final int leader = peer.leader();
            running.onCommit(0, sentNs.getLong((int) newest), nowNs,
                    leader >= 0 && leader != victim);
        }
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
        peer.restart(victim);
        awaitSteady();
        PeerLoad.awaitApplied(peer, answered, onAnswer);
        return new Result(Map.of(Measure.FAILOVER_NS, timer.recoveredNs() - timer.faultNs()),
                List.of());
    }

    private void awaitSteady() {
        runUntil("a leader and all nodes", () -> peer.leader() >= 0 && peer.isComplete());
        final long next = sentNs.size();
        runUntil("an answer while nothing was amiss", () -> newest >= next);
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
                    + ", of " + sentNs.size() + " that were sent");
        }
        newest = Math.max(newest, number);
        answered++;
    }

    @Override
    public String toString() {
        return "node " + victim + " was killed, and " + answered + " of " + sentNs.size()
                + " commands are answered";
    }
}
