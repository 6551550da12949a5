package io.quorate.internal.sim.faults;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.sim.checks.CommittedLogChecker;
import io.quorate.internal.sim.checks.NaiveQuorum;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.DiskContent;
import io.quorate.internal.sim.disk.EntryList;
import io.quorate.internal.sim.disk.SimulatedEntry;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.raft.Configuration;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts members' disks back to older copies of themselves, as an operator does who restores a backup
 * or a virtual machine. It happens only while nothing that the copy lacks depends on that disk:
 * all others follow one leader in one term, and a quorum without this member has its newest entry.
 */
public final class DiskRollbacks extends OptionalFaultInjector {
    private record Copy(SimulatedNode node, DiskContent content) {
    }

    private final CommittedLogChecker commitment;
    private final DiskReplacements losses;
    private final List<Copy> copies = new ArrayList<>();

    public DiskRollbacks(final SimulationContext sim, final CommittedLogChecker commitment,
            final DiskReplacements losses) {
        super(sim, Fault.RESTORED_DISK);
        this.commitment = commitment;
        this.losses = losses;
    }

    public void begin() {
        if (sim.nodes.size() > 2) {
            repeat(2 * RunParameters.SECONDS, this::strike);
        }
    }

    private void strike() {
        final SimulatedNode any = sim.anyNode(random);
        if (any.isUp() && random.chance(0.2) && hasOthers(any)) {
            copies.removeIf(copy -> copy.node == any);
            copies.add(new Copy(any, any.stored().copy()));
        } else if (random.chance(0.5)) {
            copies.removeIf(copy -> copy.node == any && tryToRestore(copy));
        }
    }

    private static boolean hasOthers(final SimulatedNode node) {
        final Raft raft = node.raft();
        return raft.configurationIndex()
                <= Math.min(raft.commitIndex(), node.stored().log.lastIndex())
                && !NaiveQuorum.isAlone(raft.configuration(), node.id());
    }

    /** Whether the member has been a quorum by itself at any time since the copy was made. */
    private boolean wasAloneSince(final Copy copy) {
        for (long i = copy.content.log.lastIndex() + 1; i <= commitment.lastIndex(); i++) {
            final SimulatedEntry entry = commitment.get(i);
            if (entry.type() == EntryType.CONFIGURATION
                    && NaiveQuorum.isAlone(entry.configuration(), copy.node.id())) {
                return true;
            }
        }
        return false;
    }

    private boolean tryToRestore(final Copy copy) {
        final SimulatedNode node = copy.node;
        final boolean isWhole = node.isUp() && losses.isNobodyAway()
                && copy.content.identity == node.stored().identity && !wasAloneSince(copy)
                && copy.content.hardState.promiseNs() == node.stored().hardState.promiseNs()
                && isExpendable(node);
        if (isWhole) {
            struck(node, "has its disk rolled back to incarnation", copy.content.openings);
            node.crash(true);
            node.disk().replace(copy.content);
            node.start();
        }
        return isWhole;
    }

    /** Whether the cluster would lose nothing if the victim's disk lost all its content. */
    private boolean isExpendable(final SimulatedNode victim) {
        final Configuration members = victim.raft().configuration();
        final long term = victim.raft().term();
        final int leader = victim.raft().leaderId();
        for (final SimulatedNode node : sim.nodes) {
            if (!node.isUp() || node.raft().term() != term || node.raft().leaderId() != leader
                    || node.stored().hardState.term() != term
                    || !node.raft().configuration().equals(members)) {
                return false;
            }
        }
        final EntryList log = victim.disk().log().live();
        return leader > 0 && leader != victim.id() && !members.isJoint()
                && (!log.has(log.lastIndex())
                        || isHeldByOthers(victim, members, log.get(log.lastIndex())))
                && (commitment.lastIndex() == 0
                        || isHeldByOthers(victim, members, commitment.get(commitment.lastIndex())));
    }

    private boolean isHeldByOthers(final SimulatedNode victim, final Configuration members,
            final SimulatedEntry entry) {
        return NaiveQuorum.areReached(members,
                id -> id != victim.id() && sim.node(id).stored().holds(entry));
    }
}
