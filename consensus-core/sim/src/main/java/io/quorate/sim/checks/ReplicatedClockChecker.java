package io.quorate.sim.checks;

import io.quorate.sim.Fault;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;
import java.util.HashMap;
import java.util.Map;

/**
 * The rule of the date, in runs that let hours pass. Every member applies a command at the same
 * date, which never runs backwards. With trouble over, all wall clocks are kept right but one,
 * which is a day wrong. Then commands have the right date, also after quiet hours and a restart of
 * each member in turn, and after an outage of all.
 */
public final class ReplicatedClockChecker {
    private static final long TOLERANCE_MS = 2_000;
    private static final long DAY_MS = 24 * 3_600_000L;

    private final SimulationContext sim;
    private final Map<Long, Long> datesMs = new HashMap<>();     // by index
    private long newestMs = Long.MIN_VALUE;
    private long originMs;                               // the right date when the run began
    private int wrongId;                                 // 0 if all clocks are right
    private long wrongByMs;
    private boolean isSynchronized;
    private String after;                                // what came before; null while not checked

    ReplicatedClockChecker(final SimulationContext sim) {
        this.sim = sim;
    }

    /** Whether this run gives its state machines the wall clock time. */
    public boolean isOn() {
        return sim.has(Fault.LONG_OUTAGE) || sim.has(Fault.QUIET_HOURS);
    }

    /** Whether this checker currently controls the wall clocks, keeping all but one correct. */
    public boolean keepsClocks() {
        return isSynchronized;
    }

    /** Checks that all members apply a command at the same date. */
    public void onApply(final SimulatedNode node, final long index, final long dateMs) {
        final Long firstMs = datesMs.putIfAbsent(index, dateMs);
        if (firstMs == null) {
            onFirstApply(index, dateMs);
        } else if (firstMs != dateMs) {
            throw new RuleViolation("date: node {} applied the entry at {} at the date {}, and"
                    + " another at {}", node.id(), index, dateMs, firstMs);
        }
    }

    private void onFirstApply(final long index, final long dateMs) {
        if (dateMs < newestMs) {
            throw new RuleViolation("date: it runs back by {} ms at entry {}", newestMs - dateMs,
                    index);
        }
        newestMs = dateMs;
        if (after != null && Math.abs(dateMs - rightMs()) > TOLERANCE_MS) {
            throw new RuleViolation("date: after {}, the command at {} is {} ms behind the clocks"
                    + " of a majority", after, index, rightMs() - dateMs);
        }
    }

    private long rightMs() {
        return originMs + sim.outages.elapsedMs();
    }

    /** Simulates idle hours and an outage, then checks the dates of new commands. */
    void run(final LivenessChecker liveness) {
        if (!isOn() || !sim.nodes.stream().allMatch(node -> node.raft().upgrade().isInLog())) {
            return;
        }
        beginSynchronizing();
        liveness.goesOn(sim.nodes);
        if (sim.has(Fault.QUIET_HOURS)) {
            sim.outages.passQuietHours();
            restartInTurn(liveness);
            check(liveness, "quiet hours");
        }
        if (sim.outages.isOn()) {
            sim.outages.strike();
            check(liveness, "an outage");
        }
        isSynchronized = false;
    }

    private void restartInTurn(final LivenessChecker liveness) {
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
    private void check(final LivenessChecker liveness, final String what) {
        if (sim.network.addresses.isOn()) {
            liveness.awaitLeader(sim.nodes);
            sim.time.runFor(LivenessChecker.TIMEOUTS * sim.cluster.electionNsMax());
        }
        after = what;
        liveness.goesOn(sim.nodes);
        after = null;
    }

    /**
     * Sets the wall clocks to one date that is later than the log's and every clock's. With three
     * or more members, one clock is left a day off.
     */
    private void beginSynchronizing() {
        final long latestMs = sim.nodes.stream().mapToLong(node -> node.clock().wallMs()).max()
                .orElseThrow();
        originMs = Math.max(latestMs, newestMs) + TOLERANCE_MS - sim.outages.elapsedMs();
        final SeededRandom random = sim.faults.random(Fault.QUIET_HOURS);
        wrongId = sim.nodes.size() < 3 ? 0 : 1 + random.below(sim.nodes.size());
        wrongByMs = random.chance(0.5) ? DAY_MS : -DAY_MS;
        isSynchronized = true;
        synchronize();
    }

    private void synchronize() {
        if (isSynchronized) {
            for (final SimulatedNode node : sim.nodes) {
                node.clock().stepWall(rightMs() + (node.id() == wrongId ? wrongByMs : 0)
                        - node.clock().wallMs());
            }
            sim.time.after(RunParameters.SECONDS, this::synchronize);
        }
    }
}
