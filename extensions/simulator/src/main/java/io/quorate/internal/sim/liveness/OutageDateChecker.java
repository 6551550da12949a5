package io.quorate.internal.sim.liveness;

import io.quorate.internal.sim.checks.ReplicatedClockChecker;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.faults.LongOutages;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;

/**
 * Checks the date once the faults have ended. All wall clocks are kept right but one, which is a
 * day wrong. Then commands have the right date, also after quiet hours and a restart of each member
 * in turn, and after an outage of all.
 */
final class OutageDateChecker {
    private static final long DAY_MS = 24 * 3_600_000L;

    private final SimulationContext sim;
    private final ReplicatedClockChecker dates;
    private final LongOutages outages;
    private final LivenessChecker liveness;
    private long originMs;                               // the right date when the run began
    private int wrongId;                                 // 0 if all clocks are right
    private long wrongByMs;

    OutageDateChecker(final SimulationContext sim, final ReplicatedClockChecker dates,
            final LongOutages outages, final LivenessChecker liveness) {
        this.sim = sim;
        this.dates = dates;
        this.outages = outages;
        this.liveness = liveness;
    }

    private long rightMs() {
        return originMs + outages.elapsedMs();
    }

    /** Simulates idle hours and an outage, then checks the dates of new commands. */
    void run() {
        if (!dates.isOn()) {
            return;
        }
        beginSynchronizing();
        liveness.goesOn(sim.nodes);
        if (sim.has(Fault.QUIET_HOURS)) {
            outages.passQuietHours();
            restartInTurn();
            check("quiet hours");
        }
        if (outages.isOn()) {
            outages.strike();
            check("an outage");
        }
        dates.keepClocksAt(null);
    }

    private void restartInTurn() {
        for (final SimulatedNode node : sim.nodes) {
            if (sim.cluster.canRestart()) {
                node.stop();
                node.start();
            }
            liveness.await("a leader that has committed", () -> sim.leaders().anyMatch(
                    any -> any.id() == node.raft().leaderId()
                            && node.agent().appliedIndex() == any.raft().lastIndex()));
        }
    }

    /**
     * Runs commands and checks their dates. If addresses may have changed, it first waits until the
     * members have found each other.
     */
    private void check(final String what) {
        if (sim.network.addresses.isOn()) {
            liveness.awaitLeader(sim.nodes);
            sim.time.runFor(LivenessChecker.TIMEOUTS * sim.cluster.electionNsMax());
        }
        dates.requireRightDate(what, () -> liveness.goesOn(sim.nodes));
    }

    /**
     * Sets the wall clocks to one date that is later than the log's and every clock's. With three
     * or more members, one clock is left a day off.
     */
    private void beginSynchronizing() {
        final long latestMs = sim.nodes.stream().mapToLong(node -> node.clock().wallMs()).max()
                .orElseThrow();
        originMs = Math.max(latestMs, dates.newestMs()) + ReplicatedClockChecker.TOLERANCE_MS
                - outages.elapsedMs();
        final SeededRandom random = sim.faults.random(Fault.QUIET_HOURS);
        wrongId = sim.nodes.size() < 3 ? 0 : 1 + random.below(sim.nodes.size());
        wrongByMs = random.chance(0.5) ? DAY_MS : -DAY_MS;
        dates.keepClocksAt(this::rightMs);
        synchronize();
    }

    private void synchronize() {
        if (dates.keepsClocks()) {
            for (final SimulatedNode node : sim.nodes) {
                node.clock().stepWall(rightMs() + (node.id() == wrongId ? wrongByMs : 0)
                        - node.clock().wallMs());
            }
            sim.time.after(RunParameters.SECONDS, this::synchronize);
        }
    }
}
