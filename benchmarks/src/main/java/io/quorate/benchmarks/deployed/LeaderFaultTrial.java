package io.quorate.benchmarks.deployed;

import io.quorate.CompilerThreads;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.load.ClientTarget;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.trial.FailoverTimer;
import io.quorate.benchmarks.trial.FaultSchedule;
import io.quorate.benchmarks.trial.RepeatableTrial;
import io.quorate.benchmarks.trial.RepeatedWrites;
import io.quorate.benchmarks.trial.WitnessWrite;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.results.run.Measure;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * Kills or pauses the leader's process, and divides the {@link FailoverTimer}'s time
 * into phases. These are from the counters that members publish. Only the processes of one machine
 * have one monotonic clock, so on other machines only the phases within the new leader are known.
 */
final class LeaderFaultTrial implements RepeatableTrial, AutoCloseable {
    private static final byte[] WRITE = KeyValue.put("key", "value");
    private static final int WRITES = 250;
    /** Ends the writes early on a network, where each takes a round trip or two. */
    private static final long WRITING_NS_MAX = TimeUnit.SECONDS.toNanos(3);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final ProcessCluster cluster;
    private final boolean isPaused;
    private final FaultSchedule schedule;
    private final long calmNs;
    private final SplittableRandom random;
    private final QuorateClient client;
    private long beganNs;                                // when all members last had a leader
    private Map<Measure, Long> counts = Map.of();
    private MemberProcess victim;
    private FailoverTimer timer;
    private RepeatedWrites writes;
    private WitnessWrite witness;
    private List<Long> establishedBefore;                // by member, each by its own clock

    /**
     * Trials on a cluster.
     *
     * @param calmNs how long each trial at least watches the healthy cluster
     * @param seed   decides when in the schedule each fault strikes
     */
    LeaderFaultTrial(final ProcessCluster cluster, final Fault fault, final FaultSchedule schedule,
            final long calmNs, final long seed) {
        this.cluster = cluster;
        isPaused = fault == Fault.PAUSE;
        this.schedule = schedule;
        this.calmNs = calmNs;
        random = new SplittableRandom(seed);
        client = cluster.connect(cluster.client().inline());
        CompilerThreads.yieldToOthers();                 // the members' processors are these, too
    }

    /** Waits until all members are back, then writes every two milliseconds for a while. */
    @Override
    public void prepare() {
        cluster.awaitRest();
        final long term = cluster.awaitLeader().counter(NodeCounter.TERM);
        beganNs = System.nanoTime();
        for (int i = 0; System.nanoTime() - beganNs < Math.max(calmNs,
                i < WRITES ? WRITING_NS_MAX : 0); i++) {
            awaitCommit(client.submit(WRITE));
            LockSupport.parkNanos(INTERVAL_NS);
        }
        witness = new WitnessWrite(client, "witness", call -> ClientTarget.await(client, call));
        establishedBefore = cluster.members().stream()
                .map(member -> member.counter(NodeCounter.ESTABLISHED_NS)).toList();
        LockSupport.parkNanos(schedule.drawWaitNs(random));
        victim = cluster.awaitLeader();
        counts = Map.of(Measure.NEEDLESS_ELECTIONS, victim.counter(NodeCounter.TERM) - term,
                Measure.WATCHED_NS, System.nanoTime() - beganNs);
        timer = new FailoverTimer(cluster.timeout());
        writes = new RepeatedWrites(1, cluster.members().indexOf(victim) + 1,
                group -> client.submit(WRITE), this::awaitCommit);
    }

    private Reply awaitCommit(final CompletableFuture<Reply> write) {
        final Reply reply = ClientTarget.await(client, write);
        if (reply.outcome() != Outcome.COMMITTED) {
            throw new IllegalStateException("a write failed with outcome " + reply.outcome());
        }
        return reply;
    }

    @Override
    public Map<Measure, Long> counts() {
        return counts;
    }

    @Override
    public void perform() {
        timer.time(isPaused ? () -> victim.pause(true) : victim::kill, writes);
    }

    /**
     * Brings the member back, once the new leader has published its timestamps. The trial
     * is missed if the election began before the fault, which only a common clock can tell.
     */
    @Override
    public Result recover() {
        final MemberProcess successor = cluster.member(writes.successorId());
        final boolean hasOneClock = successor.host().isThisMachine();
        final long beforeNs = establishedBefore.get(writes.successorId() - 1);
        cluster.await("the new leader publishes the time of its first commit",
                () -> successor.counter(NodeCounter.ESTABLISHED_NS) != beforeNs);
        witness.verify();
        if (isPaused) {
            victim.pause(false);
        } else {
            victim.start();
        }
        if (!hasOneClock) {
            return new Result(timesByOwnClocks(successor), List.of());
        }
        return wasElectingAtKill(successor) ? Result.MISSED
                : new Result(times(successor), List.of());
    }

    /** Whether the successor stood, or a member's newest suspicion began, just before the kill. */
    private boolean wasElectingAtKill(final MemberProcess successor) {
        return successor.counter(NodeCounter.STOOD_NS) - timer.faultNs() < 0
                || ofSurvivors(NodeCounter.LEADER_SUSPECTED_NS)
                        .anyMatch(ns -> ns != 0 && ns - beganNs >= 0 && ns - timer.faultNs() < 0);
    }

    /** Returns the times that the client's clock alone gives, or the new leader's alone. */
    private Map<Measure, Long> timesByOwnClocks(final MemberProcess successor) {
        final long electedNs = successor.counter(NodeCounter.ELECTED_NS);
        return Map.of(Measure.FAILOVER_NS, timer.recoveredNs() - timer.faultNs(),
                Measure.VOTE_NS, electedNs - successor.counter(NodeCounter.STOOD_NS),
                Measure.ESTABLISH_NS, successor.counter(NodeCounter.ESTABLISHED_NS) - electedNs);
    }

    /** Returns the durations of the failover's phases, from the members' counters. */
    private Map<Measure, Long> times(final MemberProcess successor) {
        final long killedNs = timer.faultNs();
        final long answeredNs = timer.recoveredNs();
        final long stoodNs = successor.counter(NodeCounter.STOOD_NS);
        final long electedNs = successor.counter(NodeCounter.ELECTED_NS);
        final long establishedNs =
                Math.min(answeredNs, successor.counter(NodeCounter.ESTABLISHED_NS));
        final long suspectedNs =
                Math.min(stoodNs, first(NodeCounter.LEADER_SUSPECTED_NS).orElse(stoodNs));
        final Map<Measure, Long> times = new EnumMap<>(Map.of(
                Measure.FAILOVER_NS, answeredNs - killedNs,
                Measure.ELECTION_NS, electedNs - killedNs,
                Measure.DETECT_NS, suspectedNs - killedNs,
                Measure.STAND_NS, stoodNs - suspectedNs,
                Measure.VOTE_NS, electedNs - stoodNs,
                Measure.ESTABLISH_NS, establishedNs - electedNs,
                Measure.CLIENT_NS, answeredNs - establishedNs));
        first(NodeCounter.LINK_ENDED_NS)
                .ifPresent(ns -> times.put(Measure.STREAM_END_NS, ns - killedNs));
        return times;
    }

    /**
     * Returns the earliest timestamp in the surviving members' counter {@code time}, ignoring those
     * from before the kill.
     */
    private OptionalLong first(final NodeCounter time) {
        return ofSurvivors(time).filter(ns -> ns - timer.faultNs() >= 0).min();
    }

    private LongStream ofSurvivors(final NodeCounter counter) {
        return cluster.members().stream().filter(member -> member != victim)
                .mapToLong(member -> member.counter(counter));
    }

    @Override
    public void close() {
        client.close();
    }
}
