package io.quorate.sim.faults;

import io.quorate.sim.Fault;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/** Partitions the network in various shapes, and heals each cut after a random time. */
final class Partitions {
    private static final int FLAPS = 8;

    private record Cut(int from, int to) {
    }

    private final SimulationContext sim;
    private final SeededRandom random;
    private final int nodes;
    private final SeededRandom ofHalves;
    private final boolean isMendedByHalves;
    private boolean isOver;

    Partitions(final SimulationContext sim, final SeededRandom random) {
        this.sim = sim;
        this.random = random;
        nodes = sim.conditions.cluster().nodes();
        ofHalves = sim.faults.random(Fault.HALF_MENDED);
        isMendedByHalves = sim.faults.has(Fault.HALF_MENDED);
    }

    /** Stops making cuts. The caller heals those that exist. */
    public void end() {
        isOver = true;
    }

    public void strike(final Fault kind, final SimulatedNode victim, final long durationNs) {
        final int id = victim.id();
        final List<SimulatedNode> one = List.of(victim);
        switch (kind) {
            case PARTITION -> cut(kind, sim.nodes, halves(halfOf(0)), durationNs);
            case ONE_WAY_PARTITION -> cut(kind, one, oneWay(id, random.chance(0.5)), durationNs);
            case ISOLATION -> cut(kind, one, halves(1 << id), durationNs);
            case BRIDGE -> cut(kind, one, without(id, halves(halfOf(id))), durationNs);
            case RING -> cut(kind, sim.nodes, ring(), durationNs);
            default -> flap(victim, halves(random.chance(0.5) ? 1 << id : halfOf(0)), FLAPS);
        }
    }

    /** Returns a random set of the members other than {@code but}, with one bit for each id. */
    private int halfOf(final int but) {
        int half = 0;
        for (int id = 1; id <= nodes; id++) {
            half |= id != but && random.chance(0.5) ? 1 << id : 0;
        }
        return half;
    }

    private List<Cut> halves(final int half) {
        final List<Cut> cuts = new ArrayList<>();
        for (int from = 1; from <= nodes; from++) {
            for (int to = 1; to <= nodes; to++) {
                if ((half >> from & 1) != (half >> to & 1)) {
                    cuts.add(new Cut(from, to));
                }
            }
        }
        return cuts;
    }

    private static List<Cut> without(final int bridge, final List<Cut> cuts) {
        cuts.removeIf(cut -> cut.from == bridge || cut.to == bridge);
        return cuts;
    }

    private List<Cut> oneWay(final int id, final boolean isDeaf) {
        final List<Cut> cuts = new ArrayList<>();
        for (int other = 1; other <= nodes; other++) {
            if (other != id) {
                cuts.add(isDeaf ? new Cut(other, id) : new Cut(id, other));
            }
        }
        return cuts;
    }

    private List<Cut> ring() {
        final List<Cut> cuts = new ArrayList<>();
        for (int from = 1; from <= nodes; from++) {
            for (int to = 1; to <= nodes; to++) {
                final int apart = Math.floorMod(from - to, nodes);
                if (apart > 1 && apart < nodes - 1) {
                    cuts.add(new Cut(from, to));
                }
            }
        }
        return cuts;
    }

    private void cut(final Fault kind, final List<SimulatedNode> struck, final List<Cut> cuts,
            final long durationNs) {
        if (isOver || cuts.isEmpty()) {
            return;
        }
        sim.struck(kind, struck);
        for (final Cut cut : cuts) {
            sim.network.cut(cut.from, cut.to);
        }
        sim.time.after(durationNs, () -> mend(cuts));
    }

    private void mend(final List<Cut> cuts) {
        if (isOver) {
            return;
        }
        final List<Cut> stay = isMendedByHalves && ofHalves.chance(0.5) ? oneDirection(cuts)
                : List.of();
        for (final Cut cut : cuts) {
            if (!stay.contains(cut)) {
                sim.network.mend(cut.from, cut.to);
            }
        }
        if (!stay.isEmpty()) {
            sim.coverage.count(Fault.HALF_MENDED);
            final RunParameters.Cluster cluster = sim.conditions.cluster();
            sim.time.after(ofHalves.logUniform(cluster.electionNsMin(),
                    20 * cluster.electionNsMax()), () -> mendRest(stay));
        }
    }

    private void mendRest(final List<Cut> rest) {
        for (final Cut cut : rest) {
            if (!isOver) {
                sim.network.mend(cut.from, cut.to);
            }
        }
    }

    /** Returns the direction of a two-way cut that is healed later; empty for a one-way cut. */
    private List<Cut> oneDirection(final List<Cut> cuts) {
        final int pivot = cuts.get(ofHalves.below(cuts.size())).from;
        final List<Cut> out = cuts.stream().filter(cut -> !cuts.contains(new Cut(pivot, cut.from)))
                .toList();
        return out.size() == cuts.size() ? List.of() : out;
    }

    /**
     * Makes and heals the cuts {@code times} times, at the pace of the shortest election timeout.
     */
    private void flap(final SimulatedNode victim, final List<Cut> cuts, final int times) {
        final long periodNs = sim.conditions.cluster().electionNsMin();
        if (times > 0) {
            cut(Fault.FLAPPING, List.of(victim), cuts, periodNs);
            sim.time.after(periodNs + random.exponential(periodNs),
                    () -> flap(victim, cuts, times - 1));
        }
    }
}
