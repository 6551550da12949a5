package io.quorate.sim.faults;

import io.quorate.node.ChangeAnswer;
import io.quorate.port.Durability;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.network.SimulatedAddresses;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * An operator who moves members as docs/OPERATIONS.md says: one, followed by {@code members move},
 * or all at once, with nothing but new files. The next move waits until the log has the last one.
 * Files may keep old addresses or get wrong ones, and members may be
 * {@linkplain MachineClones cloned}.
 */
public final class AddressChanges {
    private enum Move {
        NONE,
        ONE,
        ALL
    }

    private final SimulationContext sim;
    private final SimulatedAddresses addresses;
    private final SeededRandom ofMoves;
    private final SeededRandom ofFiles;
    private final boolean mayRestart;
    private Move pending = Move.NONE;                    // that the log does not have yet
    private CompletableFuture<ChangeAnswer> asked;       // the newest; null before

    public AddressChanges(final SimulationContext sim) {
        this.sim = sim;
        addresses = sim.network.addresses;
        ofMoves = sim.faults.random(Fault.MOVED_MEMBER);
        ofFiles = sim.faults.random(Fault.DIFFERING_FILES);
        mayRestart = sim.conditions.cluster().durability() != Durability.MEMORY;
    }

    public void begin() {
        if (mayRestart && sim.faults.has(Fault.MOVED_MEMBER)) {
            planMove();
            watchLog();
        }
        if (mayRestart && sim.faults.has(Fault.DIFFERING_FILES) && sim.nodes.size() > 1) {
            planMistake();
        }
        new MachineClones(sim).begin();
    }

    /**
     * Completes a move that found no leader, by correcting all files and restarting all members.
     */
    public void end() {
        if (pending == Move.ONE) {
            pending = Move.ALL;
            sim.nodes.forEach(node -> addresses.correct(node.id()));
            sim.nodes.forEach(AddressChanges::restart);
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

    private void planMove() {
        sim.time.after(ofMoves.exponential(6 * RunParameters.SECONDS), this::move);
    }

    private void move() {
        if (sim.isHealed) {
            return;
        }
        if (pending == Move.NONE && areRecorded()) {
            if (ofMoves.chance(0.25)) {
                moveAll();
            } else {
                moveOne(sim.nodes.get(ofMoves.below(sim.nodes.size())));
            }
        }
        planMove();
    }

    private void moveAll() {
        final List<SimulatedNode> up = sim.nodes.stream().filter(SimulatedNode::isUp).toList();
        sim.struck(Fault.MOVED_MEMBER, up);
        sim.trace.note(Event.WEATHER, 0, "all move, of whom are up", up.size());
        pending = Move.ALL;
        up.forEach(AddressChanges::stop);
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
        sim.struck(Fault.MOVED_MEMBER, node);
        sim.trace.note(Event.WEATHER, node.id(), "moves to host", host);
        for (final SimulatedNode owner : sim.nodes) {
            if (owner == node || !sim.faults.has(Fault.DIFFERING_FILES) || ofMoves.chance(0.5)) {
                addresses.write(owner.id(), node.id(), host);
            }
        }
        pending = Move.ONE;
        restart(node);
    }

    /**
     * Requests {@code members move} for wrong addresses in the log, unless all members have moved
     * at once. This is also needed after a change of members that was requested before a move and
     * carried out after it.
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
        sim.time.after(sim.conditions.cluster().electionNsMin(), this::watchLog);
    }

    private void askForMove(final SimulatedNode leader, final int id) {
        asked = leader.agent().change(MembershipChange.of(leader.raft().configuration(),
                leader.raft().configurationIndex()).move(id, addresses.of(id)));
        leader.wakeSoon();
    }

    // ---- files that differ ----------------------------------------------------------------------

    private void planMistake() {
        sim.time.after(ofFiles.exponential(5 * RunParameters.SECONDS), this::makeMistake);
    }

    /** Writes a wrong address into a member's file, while the log has the right one. */
    private void makeMistake() {
        if (sim.isHealed) {
            return;
        }
        final SimulatedNode owner = sim.nodes.get(ofFiles.below(sim.nodes.size()));
        final int member = 1 + ofFiles.below(sim.nodes.size());
        if (member != owner.id() && pending == Move.NONE && areRecorded()) {
            sim.struck(Fault.DIFFERING_FILES, owner);
            sim.trace.note(Event.WEATHER, owner.id(), "has a wrong address for member", member);
            addresses.write(owner.id(), member, addresses.newHost());
            restart(owner);
        }
        planMistake();
    }

    // ---- processes ------------------------------------------------------------------------------

    private static void restart(final SimulatedNode node) {
        if (node.isUp()) {
            stop(node);
            node.start();
        }
    }

    /** Kills the node's process, which also works if it is paused or its disk has failed. */
    private static void stop(final SimulatedNode node) {
        node.crash(false);
    }

    private SimulatedNode leader() {
        SimulatedNode newest = null;
        for (final SimulatedNode node : sim.nodes) {
            if (node.isUp() && (newest == null || node.raft().term() > newest.raft().term()
                    || node.raft().term() == newest.raft().term() && node.role() == Role.LEADER)) {
                newest = node;
            }
        }
        return newest != null && newest.role() == Role.LEADER ? newest : null;
    }
}
