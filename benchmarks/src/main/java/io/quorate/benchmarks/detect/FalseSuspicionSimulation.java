package io.quorate.benchmarks.detect;

/** A living leader that is watched hour after hour. */
public final class FalseSuspicionSimulation {
    /** Heartbeats in an hour. */
    public static final int HEARTBEATS = 72_000;

    private final LeaderDetectorSimulation leader;
    private long untilNs;

    /** Watching begins. */
    public FalseSuspicionSimulation(final ComparedDetector contender, final DisturbanceKind weather,
            final long seed) {
        leader = new LeaderDetectorSimulation(contender.detector(seed),
                new SeededDisturbances(weather, seed), ComparedDetector.HEARTBEAT_NS, seed);
    }

    /** Simulates another hour; returns how often the leader has been suspected since the start. */
    public long goOn() {
        untilNs += HEARTBEATS * ComparedDetector.HEARTBEAT_NS;
        leader.pass(untilNs);
        return leader.suspicions();
    }
}
