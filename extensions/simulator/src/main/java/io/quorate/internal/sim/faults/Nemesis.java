package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;
import java.util.List;

/** Injects random faults, often several at once, with quiet periods in between. */
public final class Nemesis {
    private final SimulationContext sim;
    private final SeededRandom random;
    private final Partitions partitions;
    private final List<Fault> troubles;
    private final long longestNs;
    private boolean isQuiet;

    public Nemesis(final SimulationContext sim, final SeededRandom random) {
        this.sim = sim;
        this.random = random;
        partitions = new Partitions(sim, random.fork());
        troubles = sim.conditions.troubles();
        longestNs = 6 * sim.cluster.electionNsMax();
    }

    public void begin() {
        storm();
        planStrike();
    }

    private void storm() {
        isQuiet = false;
        sim.network.isCalm(sim.isHealed);
        sim.time.after(random.logUniform(5 * RunParameters.SECONDS, 60 * RunParameters.SECONDS),
                this::quiet);
    }

    private void quiet() {
        isQuiet = true;
        sim.network.isCalm(true);
        sim.announce(0, "quiet", 0);
        sim.time.after(random.logUniform(RunParameters.SECONDS, 15 * RunParameters.SECONDS),
                this::storm);
    }

    private void planStrike() {
        sim.time.after(random.exponential(sim.conditions.calmNs()), this::strike);
    }

    private void strike() {
        if (sim.isHealed || troubles.isEmpty()) {
            return;
        }
        if (!isQuiet) {
            final Fault kind = troubles.get(random.below(troubles.size()));
            final SimulatedNode victim = victim();
            final long durationNs = random.logUniform(5 * RunParameters.MILLIS, longestNs);
            sim.announce(victim.id(), kind.name(), durationNs / 1000);
            strike(kind, victim, durationNs);
        }
        planStrike();
    }

    /** Picks the node for a fault, the leader more often than others. */
    private SimulatedNode victim() {
        return random.chance(0.4) && sim.leader() != null ? sim.leaders().findFirst().orElseThrow()
                : sim.anyNode(random);
    }

    /** Injects a fault at {@code victim} now, of a random kind among those that this run has. */
    void strikeNow(final SeededRandom which, final SimulatedNode victim) {
        if (!sim.isHealed && !isQuiet && !troubles.isEmpty()) {
            strike(troubles.get(which.below(troubles.size())), victim,
                    which.logUniform(5 * RunParameters.MILLIS, longestNs));
        }
    }

    private void strike(final Fault kind, final SimulatedNode victim, final long durationNs) {
        switch (kind) {
            case CRASH_OF_ALL -> crashAll(durationNs);
            case SLEEPING_LEADER -> sendToSleep(victim, durationNs);
            case BACK_PRESSURE -> refuse(victim, durationNs);
            case PARTITION, ONE_WAY_PARTITION, ISOLATION, BRIDGE, RING, FLAPPING ->
                partitions.strike(kind, victim, durationNs);
            default -> {
                if (victim.isUp()) {
                    strikeProcess(kind, victim, durationNs);
                }
            }
        }
    }

    private void strikeProcess(final Fault kind, final SimulatedNode victim,
            final long durationNs) {
        switch (kind) {
            case CRASH -> crash(victim, random.chance(0.7), durationNs);
            case STOP -> {
                victim.stop();
                sim.time.after(durationNs, victim::startIfDown);
            }
            case CRASH_WITHIN_CYCLE -> victim.crashPoints().crashWithin(1 + random.below(30));
            case DISK_STALL -> victim.disk().stall(durationNs);
            case DISK_ERROR -> victim.disk().poison();
            case NO_ROOM -> victim.disk().fill(durationNs);
            case PAUSE -> victim.stand(durationNs, false);
            case SUSPENSION -> victim.stand(durationNs, true);
            case TRANSFER -> sim.transfer(victim, random.chance(0.5) ? 0 : sim.anyNode(random)
                    .id());
            default -> throw new IllegalArgumentException("no trouble of its own: " + kind);
        }
    }

    private void crash(final SimulatedNode victim, final boolean isPowerLost,
            final long durationNs) {
        sim.struck(Fault.CRASH, victim);
        victim.crash(isPowerLost);
        sim.time.after(durationNs, victim::startIfDown);
    }

    private void crashAll(final long durationNs) {
        sim.struck(Fault.CRASH_OF_ALL, sim.nodes);
        for (final SimulatedNode node : sim.nodes) {
            if (node.isUp()) {
                node.crash(true);
                sim.time.after(random.between(1, durationNs), node::startIfDown);
            }
        }
    }

    /**
     * Isolates a leader for one election timeout, and pauses its process during that time. The
     * leader wakes up after the partition has healed.
     */
    private void sendToSleep(final SimulatedNode leader, final long durationNs) {
        final long electionNs = sim.cluster.electionNsMin();
        if (leader.isLeader()) {
            sim.struck(Fault.SLEEPING_LEADER, leader);
            partitions.strike(Fault.ISOLATION, leader, electionNs);
            sim.time.after(random.between(0, electionNs), () -> {
                if (leader.isUp() && !sim.isHealed) {
                    leader.stand(electionNs + durationNs, false);
                }
            });
        }
    }

    private void refuse(final SimulatedNode from, final long durationNs) {
        final boolean toAll = random.chance(0.5);
        final SimulatedNode one = sim.anyNode(random);
        for (final SimulatedNode to : sim.nodes) {
            if (toAll || to == one) {
                sim.network.refuse(from.id(), to.id(), durationNs);
            }
        }
    }
}
