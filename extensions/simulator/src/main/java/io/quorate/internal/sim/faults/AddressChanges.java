package io.quorate.internal.sim.faults;

import io.quorate.internal.raft.Raft;
import io.quorate.internal.sim.cluster.SimulatedAddresses;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.ChangeAnswer;
import io.quorate.raft.MembershipChange;
import io.quorate.sim.Fault;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * An operator who moves members as docs/operate/change.md#move-a-member says: one, followed by
 * {@code members move}, or all at once, with nothing but new files. The next move waits until the
 * log has the last one. Files may keep old addresses or get wrong ones, and members may be
 * {@linkplain MachineClones cloned}.
 */
public final class AddressChanges extends OptionalFaultInjector {
    private enum Move {
        NONE,
        ONE,
        ALL
    }

    private final SimulatedAddresses addresses;
    private final SeededRandom ofFiles;
    private Move pending = Move.NONE;                    // that the log does not have yet
    private CompletableFuture<ChangeAnswer> asked;       // the newest; null before

    public AddressChanges(final SimulationContext sim) {
        super(sim, Fault.MOVED_MEMBER);
        addresses = sim.network.addresses;
        ofFiles = sim.faults.random(Fault.DIFFERING_FILES);
    }

    public void begin() {
        if (sim.cluster.canRestart() && isOn()) {
            repeat(6 * RunParameters.SECONDS, this::move);
            watchLog();
        }
        if (sim.cluster.canRestart() && sim.has(Fault.DIFFERING_FILES) && sim.nodes.size() > 1) {
            sim.repeat(ofFiles, 5 * RunParameters.SECONDS, this::makeMistake);
        }
        new MachineClones(sim).begin();
    }

    /**
     * Finishes a pending move of one member, by correcting all configuration files and restarting
     * all members.
     */
    public void end() {
        if (pending == Move.ONE) {
            pending = Move.ALL;
            sim.nodes.forEach(node -> addresses.correct(node.id()));
            sim.nodes.forEach(SimulatedNode::restart);
        }
    }

    /** Whether a committed configuration has the correct address of each of its members. */
    public boolean areRecorded() {
        final SimulatedNode leader = leader();
        if (leader == null) {
            return false;
        }
        final Raft raft = leader.raft();
        return raft.configurationIndex() > 0 && raft.configurationIndex() <= raft.commitIndex()
                && raft.configuration().members().stream()
                        .allMatch(member -> member.address().equals(addresses.of(member.id())));
    }

    // ---- members that move ----------------------------------------------------------------------

    private void move() {
        if (pending == Move.NONE && areRecorded()) {
            if (random.chance(0.25)) {
                moveAll();
            } else {
                moveOne(sim.anyNode(random));
            }
        }
    }

    private void moveAll() {
        final List<SimulatedNode> up = sim.nodes.stream().filter(SimulatedNode::isUp).toList();
        sim.struck(Fault.MOVED_MEMBER, up);
        sim.announce(0, "all members move to new addresses; members that are up:", up.size());
        pending = Move.ALL;
        up.forEach(node -> node.crash(false));
        sim.nodes.forEach(node -> addresses.write(node.id(), node.id(), addresses.newHost()));
        sim.nodes.forEach(node -> addresses.correct(node.id()));
        up.forEach(SimulatedNode::start);
    }

    /**
     * Moves one node to a new host. The others read their configuration files when they restart,
     * and some files keep the old address.
     */
    private void moveOne(final SimulatedNode node) {
        final int host = addresses.newHost();
        struck(node, "moves to host", host);
        for (final SimulatedNode owner : sim.nodes) {
            if (owner == node || !sim.has(Fault.DIFFERING_FILES) || random.chance(0.5)) {
                addresses.write(owner.id(), node.id(), host);
            }
        }
        pending = Move.ONE;
        node.restart();
    }

    /**
     * Checks periodically whether the log has an outdated address, and requests
     * {@code members move} for it. After all members have moved at once, the cluster must correct
     * the log by itself.
     */
    private void watchLog() {
        final SimulatedNode leader = leader();
        if (areRecorded()) {
            pending = Move.NONE;
        } else if (pending != Move.ALL && leader != null && (asked == null || asked.isDone())
                && !leader.raft().configuration().isJoint()) {
            leader.raft().configuration().members().stream()
                    .filter(member -> !member.address().equals(addresses.of(member.id())))
                    .findFirst().ifPresent(member -> askForMove(leader, member.id()));
        }
        sim.time.after(sim.cluster.electionNsMin(), this::watchLog);
    }

    private void askForMove(final SimulatedNode leader, final int id) {
        asked = leader.change(MembershipChange.of(leader.raft().configuration(),
                leader.raft().configurationIndex()).move(id, addresses.of(id)));
    }

    // ---- files that differ ----------------------------------------------------------------------

    /** Writes a wrong address into a member's file, while the log has the right one. */
    private void makeMistake() {
        final SimulatedNode owner = sim.anyNode(ofFiles);
        final int member = 1 + ofFiles.below(sim.nodes.size());
        if (member != owner.id() && pending == Move.NONE && areRecorded()) {
            sim.struck(Fault.DIFFERING_FILES, owner);
            sim.announce(owner.id(), "has a wrong address for member", member);
            addresses.write(owner.id(), member, addresses.newHost());
            owner.restart();
        }
    }

    /** The leader, unless a running node is in a later term; null if there is none. */
    private SimulatedNode leader() {
        final SimulatedNode leader = sim.leader();
        return leader != null && sim.nodes.stream().filter(SimulatedNode::isUp)
                .allMatch(node -> node.raft().term() <= leader.raft().term()) ? leader : null;
    }
}
