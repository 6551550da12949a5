package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;
import java.util.List;
import java.util.function.Predicate;

/** Partitions the network in various shapes, and heals each cut after a random time. */
final class Partitions {
    private static final int FLAPS = 8;

    /** One direction between two members. */
    private record Cut(int from, int to) {
        boolean touches(final int id) {
            return from == id || to == id;
        }
    }

    private final SimulationContext sim;
    private final SeededRandom random;
    private final SeededRandom ofHalves;

    Partitions(final SimulationContext sim, final SeededRandom random) {
        this.sim = sim;
        this.random = random;
        ofHalves = sim.faults.random(Fault.HALF_MENDED);
    }

    void strike(final Fault kind, final SimulatedNode victim, final long durationNs) {
        final int id = victim.id();
        final List<SimulatedNode> one = List.of(victim);
        switch (kind) {
            case PARTITION -> cut(kind, sim.nodes, cuts(between(halfOf(0, id))), durationNs);
            case ONE_WAY_PARTITION -> cut(kind, one,
                    cuts(random.chance(0.5) ? cut -> cut.to == id : cut -> cut.from == id),
                    durationNs);
            case ISOLATION -> cut(kind, one, cuts(cut -> cut.touches(id)), durationNs);
            case BRIDGE -> cut(kind, one,
                    cuts(between(halfOf(id, id)).and(cut -> !cut.touches(id))), durationNs);
            case RING -> cut(kind, sim.nodes, cuts(this::crossesRing), durationNs);
            default -> flap(victim, cuts(between(random.chance(0.5) ? 1 << id : halfOf(0, id))),
                    FLAPS);
        }
    }

    /** Cuts a node off for exactly that time, as a part of another fault. */
    void isolate(final SimulatedNode node, final long durationNs) {
        if (!sim.isHealed) {
            final List<Cut> cuts = cuts(cut -> cut.touches(node.id()));
            cuts.forEach(cut -> sim.network.cut(cut.from, cut.to));
            sim.time.after(durationNs, () -> mend(cuts));
        }
    }

    private int halfOf(final int but, final int victim) {
        return halfOf(sim.nodes.size(), but, victim, random);
    }

    /**
     * Returns one side of a random partition of the members other than {@code but}, with one bit
     * for each id. If all land on one side, which would cut nothing, the member after the victim
     * changes sides. That takes no further draw, so the later draws of a seed stay as they are.
     */
    static int halfOf(final int members, final int but, final int victim,
            final SeededRandom random) {
        int all = 0;
        int half = 0;
        for (int id = 1; id <= members; id++) {
            if (id != but) {
                all |= 1 << id;
                half |= random.chance(0.5) ? 1 << id : 0;
            }
        }
        return half == 0 || half == all ? half ^ (1 << (victim % members + 1)) : half;
    }

    private static Predicate<Cut> between(final int half) {
        return cut -> (half >> cut.from & 1) != (half >> cut.to & 1);
    }

    private boolean crossesRing(final Cut cut) {
        final int apart = Math.floorMod(cut.from - cut.to, sim.nodes.size());
        return apart > 1 && apart < sim.nodes.size() - 1;
    }

    /** Returns the one-way links between members that the predicate {@code shape} selects. */
    private List<Cut> cuts(final Predicate<Cut> shape) {
        return sim.nodes.stream()
                .flatMap(from -> sim.nodes.stream().map(to -> new Cut(from.id(), to.id())))
                .filter(cut -> cut.from != cut.to).filter(shape).toList();
    }

    private void cut(final Fault kind, final List<SimulatedNode> struck, final List<Cut> cuts,
            final long durationNs) {
        if (sim.isHealed || cuts.isEmpty()) {
            return;
        }
        sim.struck(kind, struck);
        cuts.forEach(cut -> sim.network.cut(cut.from, cut.to));
        sim.time.after(durationNs, () -> mendAllOrHalf(cuts));
    }

    private void mendAllOrHalf(final List<Cut> cuts) {
        if (sim.isHealed) {
            return;
        }
        final List<Cut> stay = sim.has(Fault.HALF_MENDED) && ofHalves.chance(0.5)
                ? oneDirection(cuts)
                : List.of();
        mend(cuts.stream().filter(cut -> !stay.contains(cut)).toList());
        if (!stay.isEmpty()) {
            sim.coverage.count(Fault.HALF_MENDED);
            sim.time.after(ofHalves.logUniform(sim.cluster.electionNsMin(),
                    20 * sim.cluster.electionNsMax()), () -> mend(stay));
        }
    }

    private void mend(final List<Cut> cuts) {
        if (!sim.isHealed) {
            cuts.forEach(cut -> sim.network.mend(cut.from, cut.to));
        }
    }

    /**
     * Returns the cuts of one direction of a two-way partition, which are healed later than the
     * others. Empty for a one-way partition.
     */
    private List<Cut> oneDirection(final List<Cut> cuts) {
        final int pivot = cuts.get(ofHalves.below(cuts.size())).from;
        final List<Cut> out = cuts.stream().filter(cut -> !cuts.contains(new Cut(pivot, cut.from)))
                .toList();
        return out.size() == cuts.size() ? List.of() : out;
    }

    /** Repeats a partition {@code times} times; each lasts the shortest election timeout. */
    private void flap(final SimulatedNode victim, final List<Cut> cuts, final int times) {
        final long periodNs = sim.cluster.electionNsMin();
        if (times > 0) {
            cut(Fault.FLAPPING, List.of(victim), cuts, periodNs);
            sim.time.after(periodNs + random.exponential(periodNs),
                    () -> flap(victim, cuts, times - 1));
        }
    }
}
