package io.quorate.sim.checks;

import io.quorate.sim.Event;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.disk.SimulatedEntry;
import io.quorate.wire.AppendEntries;
import io.quorate.wire.EntryType;
import io.quorate.wire.Message;

/**
 * Passes each event of a simulation to all checkers. Each checks only what has changed, so that
 * they can run after every event.
 */
public final class InvariantChecker {
    /** The checkers whose memory ends with a process. */
    private record OfProcess(MonotonicityChecker positions, CheckQuorumChecker contact,
            UnhealthyLeaderHandoverChecker handOvers, LeadershipTransferChecker transfers) {
    }

    public final CommittedLogChecker commitment;
    public final ReplicatedClockChecker dates;
    final StateMachineSafetyChecker states;
    private final SimulationContext sim;
    private ElectionSafetyChecker elections = new ElectionSafetyChecker();
    private LogMatchingChecker logs = new LogMatchingChecker();
    private HardStateChecker hardStates;
    private final PreVoteChecker preVotes;
    private final UpgradeChecker upgrades;
    private final OfProcess[] processes;                 // by id
    private boolean mayLoseWrites;

    public InvariantChecker(final SimulationContext sim) {
        this.sim = sim;
        commitment = new CommittedLogChecker(sim);
        dates = new ReplicatedClockChecker(sim);
        states = new StateMachineSafetyChecker(sim);
        hardStates = new HardStateChecker(sim);
        preVotes = new PreVoteChecker(sim);
        upgrades = new UpgradeChecker(sim);
        processes = new OfProcess[sim.cluster.nodes() + 1];
    }

    /** Turns off the checkers that rely on one committed log; others must take their place. */
    public void allowLostWrites() {
        mayLoseWrites = true;
    }

    public boolean mayLoseWrites() {
        return mayLoseWrites;
    }

    /** Forgets all terms and entries, as the members begin another cluster from a backup. */
    public void onOtherCluster() {
        elections = new ElectionSafetyChecker();
        logs = new LogMatchingChecker();
        hardStates = new HardStateChecker(sim);
    }

    /** Called when a node starts, after its storage is opened and before its agent is created. */
    public void onStart(final SimulatedNode node) {
        hardStates.onStart(node);
        processes[node.id()] = new OfProcess(new MonotonicityChecker(),
                new CheckQuorumChecker(sim.cluster.nodes()), new UnhealthyLeaderHandoverChecker(),
                new LeadershipTransferChecker());
        states.onStart(node);
        commitment.onStart(node);
    }

    /** Called before a node restarts with a new disk, or with an older copy of its own. */
    public void onOtherDisk(final SimulatedNode node) {
        hardStates.onOtherDisk(node);
    }

    /**
     * Checks an entry that a node appends; {@code termBefore} is the term of the entry before it.
     */
    public void onAppend(final SimulatedNode node, final SimulatedEntry entry,
            final long termBefore) {
        logs.onAppend(node, entry, termBefore);
        upgrades.onAppend(node, entry);
        if (entry.type() == EntryType.COMMAND && !mayLoseWrites) {
            sim.replies.onAppend(entry.chunk().getLong(entry.commandOffset()));
        }
    }

    /** Checks a truncation before a node removes the entries from {@code index} on. */
    public void onTruncate(final SimulatedNode node, final long index, final long lastIndex) {
        sim.note(Event.TRUNCATE, node, index, lastIndex - index + 1);
        elections.onTruncate(node, index);
        commitment.onTruncate(node, index);
    }

    /** Checks a message that a node has sent, once the transport has accepted it. */
    public void onSent(final SimulatedNode node, final int to, final Message message) {
        if (!message.isOfRaft()) {
            return;
        }
        hardStates.onSent(node, to, message);
        preVotes.onSent(node, to, message);
        if (message instanceof AppendEntries) {
            onLeader(node, message.term());
        }
    }

    private void onLeader(final SimulatedNode node, final long term) {
        if (elections.isNewLeader(node, term)) {
            commitment.onLeader(node, term);
            hardStates.onLeader(node, term);
            processes[node.id()].contact.onLeader(node);
        }
    }

    /** Checks an entry that a node has applied to its state machine. */
    public void onApply(final SimulatedNode node, final long index, final long command,
            final int reply) {
        sim.note(Event.APPLY, node, index, command);
        if (!mayLoseWrites && states.onApply(node, index, reply)) {
            sim.replies.onFirstApply(command, index, reply);
        }
    }

    /**
     * Records that a node begins to restore its state machine from a snapshot up to {@code index}.
     */
    public void onRestore(final SimulatedNode node, final long index) {
        sim.note(Event.RESTORE, node, index, 0);
        states.onRestore(node, index);
    }

    /**
     * Records that a node has opened its storage, and will apply the entries after
     * {@code appliedIndex}.
     */
    public void onOpened(final SimulatedNode node, final long appliedIndex) {
        states.onContinue(node, appliedIndex);
    }

    /** Checks the rules that also hold while a node is paused within a duty cycle. */
    public void withinCycle(final SimulatedNode node) {
        if (node.isLeader()) {
            onLeader(node, node.raft().term());
        }
        if (!mayLoseWrites) {
            commitment.afterCycle(node);
        }
    }

    /** Checks a node's invariants after each of its duty cycles. */
    public void afterCycle(final SimulatedNode node) {
        final OfProcess process = processes[node.id()];
        process.positions.afterCycle(node);
        withinCycle(node);
        if (!mayLoseWrites) {
            upgrades.afterCycle(node);
        }
        process.contact.afterCycle(node);
        process.handOvers.afterCycle(node);
        process.transfers.afterCycle(node);
    }

    /**
     * Records that a leader begins a transfer to member {@code to}, or to the best voter if that is
     * 0.
     */
    public void onTransfer(final SimulatedNode node, final int to) {
        processes[node.id()].transfers.onBegin(node, to);
    }

    /**
     * Records that a node has received an undamaged message, which counts as contact with the
     * sender.
     */
    public void onReceived(final SimulatedNode node, final Message message) {
        if (message.isOfRaft()) {
            processes[node.id()].contact.onReceived(node, message.from());
        }
    }

    public long leaders() {
        return elections.leaders();
    }
}
