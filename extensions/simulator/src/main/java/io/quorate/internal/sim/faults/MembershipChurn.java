package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.MembershipView;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Adds and removes members and changes their roles, several at a time, during all other faults.
 * Some of a run's nodes begin as voters, and the others join later.
 */
public final class MembershipChurn {
    private final SimulationContext sim;
    private final SeededRandom random;
    private final int voters;
    private final List<CompletableFuture<ChangeAnswer>> asked = new ArrayList<>();
    private final SeededRandom priorities;                     // null while all have the same
    private final SeededRandom transfers;                      // to members that leave
    private boolean isEnding;

    public MembershipChurn(final SimulationContext sim, final SeededRandom random,
            final boolean isOn) {
        this.sim = sim;
        this.random = random;
        transfers = sim.faults.random(Fault.TRANSFER);
        priorities = sim.has(Fault.PRIORITIES) ? sim.faults.random(Fault.PRIORITIES).fork() : null;
        final int nodes = sim.cluster.nodes();
        sim.isChurning = isOn && nodes > 1;
        voters = !sim.isChurning ? nodes : sim.growsStandalone() ? 1 : 1 + random.below(nodes);
    }

    /** The number of initial voters, whose ids begin at 1. */
    public int voters() {
        return voters;
    }

    public void begin() {
        if (sim.isChurning) {
            sim.time.after(random.exponential(8 * sim.cluster.electionNsMax()), this::strike);
        }
    }

    private void strike() {
        asked.removeIf(this::countIfDone);
        sim.leaders().filter(leader -> !leader.disk().isPoisoned()).forEach(this::ask);
        if (isEnding) {
            sim.time.after(sim.cluster.electionNsMin(), this::strike);
        } else {
            begin();
        }
    }

    private void ask(final SimulatedNode leader) {
        final MembershipView view = leader.agent().membership();
        final MembershipChange change = new MembershipChange(view.index(), wanted());
        if (reliesOnUnnoticedLoss(leader, change)) {
            return;
        }
        sim.announce(leader.id(), "is asked to change the membership at index", view.index());
        asked.add(leader.change(change));
        if (transfers.chance(0.3)) {
            sim.time.after(transfers.logUniform(RunParameters.MICROS,
                    sim.cluster.electionNsMin()), () -> handOver(leader, change));
        }
    }

    /**
     * Whether the wanted voters are a majority only with one that has just lost its disk. No leader
     * can refuse that before it misses the member, and no cluster survives it.
     */
    private boolean reliesOnUnnoticedLoss(final SimulatedNode leader,
            final MembershipChange change) {
        final List<Integer> wanted = change.members().stream()
                .filter(member -> member.role() == MemberRole.VOTER)
                .map(MembershipChange.Wanted::id).toList();
        final long away = wanted.stream().filter(id -> sim.node(id).isAway()).count();
        return 2 * away >= wanted.size() && leader.raft().status().standing().peers().stream()
                .anyMatch(peer -> wanted.contains(peer.id()) && sim.node(peer.id()).isAway()
                        && peer.silentNs() <= leader.config().electionTimeoutNsMin());
    }

    /** Transfers leadership, in the middle of a change, to a voter that is being removed. */
    private void handOver(final SimulatedNode leader, final MembershipChange change) {
        if (!leader.isLeader() || leader.raft().changeState() != ChangeState.CATCHING_UP) {
            return;
        }
        for (final Configuration.Member member : leader.raft().configuration().members()) {
            final boolean isStaying = change.members().stream().anyMatch(wanted ->
                    wanted.id() == member.id() && wanted.role() == MemberRole.VOTER);
            if (!isStaying) {
                sim.transfer(leader, member.id());
            }
        }
    }

    /** Counts a membership change in the coverage once it has ended; returns whether it has. */
    private boolean countIfDone(final CompletableFuture<ChangeAnswer> answer) {
        if (answer.isDone()) {
            sim.countIf(Fault.MEMBERSHIP_CHANGE, answer.join().state() == ChangeState.DONE);
            sim.countIf(Fault.CHANGE_INTERRUPTED, answer.join().state() == ChangeState.LOST);
        }
        return answer.isDone();
    }

    private List<MembershipChange.Wanted> wanted() {
        final List<MembershipChange.Wanted> wanted = new ArrayList<>();
        final int certain = 1 + random.below(sim.nodes.size());
        for (final SimulatedNode node : sim.nodes) {
            final MemberRole role = isEnding || node.id() == certain ? MemberRole.VOTER : any();
            if (role != MemberRole.NONE) {
                wanted.add(new MembershipChange.Wanted(node.id(), role, priority(),
                        sim.network.addresses.of(node.id())));
            }
        }
        return wanted;
    }

    /** Draws a member's election priority, which may be 0. */
    private int priority() {
        return priorities == null || isEnding ? Configuration.DEFAULT_PRIORITY
                : priorities.below(3);
    }

    private MemberRole any() {
        if (random.chance(0.6)) {
            return MemberRole.VOTER;
        }
        return random.chance(0.5) ? MemberRole.NONE
                : random.chance(0.5) ? MemberRole.LEARNER : MemberRole.OBSERVER;
    }

    /** Ends the random changes: one last change makes every node a voter. */
    public void end() {
        isEnding = true;
        strike();
    }

    /** Whether every node is a voter, and all nodes know that this configuration is committed. */
    public boolean hasEnded() {
        return sim.nodes.stream().allMatch(node -> node.isUp() && !node.raft().configuration()
                .isJoint() && node.raft().configurationIndex() <= node.raft().commitIndex()
                && node.raft().configuration().members().stream()
                        .filter(member -> member.after() == MemberRole.VOTER).count()
                        == sim.nodes.size());
    }
}
