package io.quorate.internal.sim.faults;

import io.quorate.internal.raft.Raft;
import io.quorate.internal.sim.checks.NaiveQuorum;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.DiskContent;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.ChangeAnswer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * An operator who replaces lost disks as docs/operate/change.md#replace-a-disk says: the member is
 * removed, started with an empty disk, and added again. At times a member is removed before its
 * disk goes. Founding members that have never run are removed, started, and added again, too.
 *
 * <p>Never is more than one disk lost whose member is still counted.
 */
public final class DiskReplacements extends OptionalFaultInjector {
    private static final int LATE_MESSAGES = 10;

    /** One member on its way out and back in. */
    private static final class Absence {
        private final SimulatedNode node;
        private final boolean isLate;                    // it has never run, and keeps its disk
        private boolean isBack;                          // its process runs, to be added
        private long notBeforeNs;
        private long lostIdentity;                       // of the disk that it had; 0 if it kept it
        private byte[] heldUp;                           // the last that the lost disk let it say
        private long removedAt;                          // the entry that left it out

        Absence(final SimulatedNode node, final boolean isLate) {
            this.node = node;
            this.isLate = isLate;
        }
    }

    private final List<Absence> absences = new ArrayList<>();
    private CompletableFuture<ChangeAnswer> asked;       // the newest change; null before
    private boolean isEnding;

    public DiskReplacements(final SimulationContext sim) {
        super(sim, Fault.REPLACED_DISK);

        if (sim.has(Fault.LATE_FOUNDER)) {
            drawLate(sim.faults.random(Fault.LATE_FOUNDER));
        }
    }

    /** Delays the start of a random minority of the initial members. */
    private void drawLate(final SeededRandom ofLate) {
        final int founders = sim.founders.members().size();
        for (int late = 1 + ofLate.below((founders + 1) / 2), id = founders;
                late > 0 && founders - id < (founders - 1) / 2; late--, id--) {
            final SimulatedNode node = sim.node(id);
            node.stayAway();
            sim.time.after(ofLate.logUniform(RunParameters.SECONDS, 60 * RunParameters.SECONDS),
                    () -> comeLate(node, ofLate.chance(0.5)));
        }
    }

    private void comeLate(final SimulatedNode node, final boolean isRemovedBefore) {
        if (node.isAway() && isRemovedBefore && !isEnding) {
            absences.add(new Absence(node, true));
        } else if (node.isAway()) {
            startLate(node);
        }
    }

    private void startLate(final SimulatedNode node) {
        node.comeBack();
        sim.struck(Fault.LATE_FOUNDER, node);
    }

    public void begin() {
        planStrike();
        sim.time.after(sim.cluster.electionNsMax(), this::goOn);
    }

    /** Ends the faults: every absent member comes back as soon as possible. */
    public void end() {
        isEnding = true;
        absences.forEach(absence -> absence.notBeforeNs = 0);
        for (final SimulatedNode node : sim.nodes) {
            if (node.isAway() && absences.stream().noneMatch(absence -> absence.node == node)) {
                startLate(node);
            }
        }
    }

    /** Whether every member has its process and its disk. */
    public boolean isNobodyAway() {
        return absences.isEmpty() && sim.nodes.stream().noneMatch(SimulatedNode::isAway);
    }

    /** Whether all replacements are complete. */
    public boolean hasEnded() {
        return absences.isEmpty();
    }

    // ---- lost disks -----------------------------------------------------------------------------

    private void planStrike() {
        if (isOn() && sim.nodes.size() > 1 && !isEnding) {
            sim.time.after(random.exponential(15 * RunParameters.SECONDS), this::strike);
        }
    }

    private void strike() {
        final SimulatedNode victim = sim.anyNode(random);
        final SimulatedNode leader = sim.leader();
        if (!sim.isHealed && leader != null && !victim.isAway()
                && absences.stream().allMatch(absence -> absence.isLate)) {
            final Configuration now = leader.raft().configuration();
            final List<Integer> others = now.members().stream()
                    .filter(member -> member.after() == MemberRole.VOTER)
                    .map(Configuration.Member::id).filter(id -> id != victim.id()).toList();
            final long present = others.stream().filter(id -> !sim.node(id).isAway()).count();
            final boolean isSudden = present > (others.size() + 1) / 2 && random.chance(0.5);
            if (NaiveQuorum.isVoter(now, victim.id()) && !now.isJoint()
                    && present > others.size() / 2) {
                absences.add(new Absence(victim, false));
                if (isSudden) {
                    lose(victim);
                }
            }
        }
        planStrike();
    }

    private void lose(final SimulatedNode victim) {
        struck(victim, "loses its disk", 0);
        victim.stayAway();
    }

    // ---- out and back in ------------------------------------------------------------------------

    private void goOn() {
        final SimulatedNode leader = sim.leader();
        if (leader != null) {
            absences.removeIf(absence -> sim.time.nowNs() >= absence.notBeforeNs
                    && isOver(absence, leader));
        }
        if (!isEnding || !hasEnded()) {
            sim.time.after(sim.cluster.electionNsMax(), this::goOn);
        }
    }

    /** Takes the next step of replacing a member's disk, and returns whether the member is back. */
    private boolean isOver(final Absence absence, final SimulatedNode leader) {
        final Raft raft = leader.raft();
        final int id = absence.node.id();
        final Configuration.Member member = raft.configuration().member(id);
        if (raft.configurationIndex() > raft.commitIndex() || raft.configuration().isJoint()) {
            return false;
        }
        requireNotBoundAgain(absence, raft);
        if (!absence.isBack) {
            if (!absence.node.isAway() && NaiveQuorum.isAlone(raft.configuration(), id)) {
                return true;                             // all others have left: it has to stay
            }
            if (member == null) {
                absence.removedAt = raft.configurationIndex();
                comeBack(absence);
            } else {
                ask(leader, change -> withPriority(change.remove(id)));
            }
            return false;
        }
        if (member == null) {
            ask(leader, change -> change.add(id, MemberRole.VOTER, sim.network.addresses.of(id)));
            speakLate(absence, leader);
        } else if (member.identity() != 0 && member.identity() != absence.node.stored().identity) {
            ask(leader, change -> change.remove(id));    // somebody else has added the old one
        } else if (member.after() != MemberRole.VOTER) {
            ask(leader, change -> change.role(id, MemberRole.VOTER));
        } else {
            return member.identity() != 0;
        }
        return false;
    }

    /**
     * Sometimes delivers to the leader a delayed message that the member sent before it lost its
     * disk.
     */
    private void speakLate(final Absence absence, final SimulatedNode leader) {
        if (absence.heldUp != null && random.chance(0.5)) {
            for (int i = 1; i <= LATE_MESSAGES; i++) {
                sim.time.after(i * RunParameters.MILLIS, () -> sim.network.arrive(
                        absence.node.id(), leader.id(), absence.heldUp, false));
            }
        }
    }

    /** Fails the run if a member's lost disk reappears in the configuration. */
    private void requireNotBoundAgain(final Absence absence, final Raft raft) {
        final Configuration.Member member = raft.configuration().member(absence.node.id());
        if (member != null && absence.lostIdentity != 0
                && member.identity() == absence.lostIdentity
                && raft.configurationIndex() > absence.removedAt) {
            throw new RuleViolation("storage: entry {} binds node {} to the disk that it lost"
                    + " before it was removed by entry {}", raft.configurationIndex(),
                    absence.node.id(), absence.removedAt);
        }
    }

    /** Returns {@code change} with at least one voter of a priority above 0. */
    private static MembershipChange withPriority(final MembershipChange change) {
        final List<MembershipChange.Wanted> voters = change.members().stream()
                .filter(member -> member.role() == MemberRole.VOTER).toList();
        return voters.stream().anyMatch(voter -> voter.priority() > 0) ? change
                : change.priority(voters.get(0).id(), Configuration.DEFAULT_PRIORITY);
    }

    private void ask(final SimulatedNode leader,
            final UnaryOperator<MembershipChange> difference) {
        if (asked == null || asked.isDone()) {
            final Raft raft = leader.raft();
            asked = leader.change(difference.apply(
                    MembershipChange.of(raft.configuration(), raft.configurationIndex())));
        }
    }

    /** Restarts a removed member with an empty disk, and adds it at once or later. */
    private void comeBack(final Absence absence) {
        final SimulatedNode node = absence.node;
        if (!absence.isLate) {
            if (!node.isAway()) {
                lose(node);
            }
            absence.lostIdentity = node.stored().identity;
            absence.heldUp = sim.network.newestReply(node.id());
            node.disk().replace(new DiskContent(random.seed() | 1));
            sim.settings.join(node.id());
        } else {
            sim.struck(Fault.LATE_FOUNDER, node);
        }
        node.comeBack();
        absence.isBack = true;
        absence.notBeforeNs = sim.time.nowNs() + (isEnding || random.chance(0.5) ? 0
                : random.exponential(10 * RunParameters.SECONDS));
    }
}
