package io.quorate.internal.sim.faults;

import io.quorate.internal.raft.Repair;
import io.quorate.internal.sim.cluster.DamagedStart;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.EntryList;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.sim.Fault;
import java.util.stream.Stream;

/**
 * Damages the logs and snapshots of a minority, or of one of two members, which must then repair
 * themselves. It often picks the worst moment: another member lacks the newest entries, and the
 * leader is cut off just when the damaged member has dropped them.
 */
public final class DamagedFiles extends OptionalFaultInjector {
    private final Partitions partitions;

    public DamagedFiles(final SimulationContext sim) {
        super(sim, Fault.DAMAGED_FILE);
        partitions = new Partitions(sim, random.fork());
    }

    /** Does nothing in runs where other faults decide which disks and addresses may be missing. */
    public void begin() {
        if (sim.nodes.size() > 1 && sim.cluster.canRestart() && !sim.isChurning
                && Stream.of(Fault.REPLACED_DISK, Fault.RESTORED_DISK, Fault.CLONE,
                        Fault.MOVED_MEMBER, Fault.DIFFERING_FILES).noneMatch(sim::has)) {
            repeat(12 * RunParameters.SECONDS, this::strike);
        }
    }

    private void strike() {
        final SimulatedNode victim = sim.anyNode(random);
        final long lagNs = random.between(1, sim.cluster.electionNsMin());
        if (random.chance(0.5)) {
            partitions.strike(Fault.ISOLATION, sim.anyNode(random), lagNs + lagNs / 4);
        }
        sim.time.after(lagNs, () -> damage(victim));
    }

    private void damage(final SimulatedNode victim) {
        final long others =
                sim.nodes.stream().filter(node -> node != victim && node.isDamaged()).count();
        if (sim.isHealed || !victim.isUp() || others >= Math.max(1, (sim.nodes.size() - 1) / 2)
                || !sim.nodes.stream()
                        .allMatch(node -> node.isDamaged() || isKnownTo(node, victim))) {
            return;
        }
        victim.crash(random.chance(0.5));
        final EntryList log = victim.stored().log;
        final long index = random.chance(0.2) ? 0
                : log.lastIndex() + 1
                        - random.logUniform(1, log.lastIndex() - log.firstIndex() + 3);
        struck(victim, "finds its data damaged at entry", index);
        new DamagedStart(victim, 1 + random.below(Integer.MAX_VALUE - 1), inquiry -> {
            victim.stored().cutForRepair(index, inquiry.history());
            if (!sim.isHealed && random.chance(0.5)) {
                partitions.strike(Fault.ISOLATION, sim.node(inquiry.restorer()),
                        random.between(1, 4 * sim.cluster.electionNsMax()));
            }
            victim.start();
        }).begin();
    }

    /** Whether the node is of an upgraded cluster whose committed log names the victim's disk. */
    private static boolean isKnownTo(final SimulatedNode node, final SimulatedNode victim) {
        return node.stored().hardState.version() >= Repair.FIRST_VERSION && (!node.isUp()
                || node.raft().membership().asOf(node.raft().commitIndex()).members().stream()
                        .anyMatch(member -> member.identity() == victim.stored().identity));
    }
}
