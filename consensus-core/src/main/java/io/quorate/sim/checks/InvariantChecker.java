package io.quorate.sim.checks;

import io.quorate.sim.Event;
import io.quorate.sim.clients.SimulatedClient;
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
    private final SimulationContext sim;
    private final ElectionSafetyChecker elections;
    private final LogMatchingChecker logs;
    private final CommittedHistory commitment;
    private final StateMachineSafetyChecker states;
    private final HardStateChecker hardStates;
    private final MonotonicityChecker progression;
    private final PreVoteChecker preVotes;
    private final CheckQuorumChecker contact;
    private final HandoverChecker handOvers;
    private final LeadershipTransferChecker transfers;
    private final CommandDateChecker dates;
    private final UpgradeChecker upgrades;
    private ReplyChecker answers;

    public InvariantChecker(final SimulationContext sim) {
        this.sim = sim;
        elections = new ElectionSafetyChecker(this);
        logs = new LogMatchingChecker(this);
        commitment = new CommittedHistory(sim, this);
        states = new StateMachineSafetyChecker(sim, this);
        hardStates = new HardStateChecker(sim, this);
        preVotes = new PreVoteChecker(sim, this);
        contact = new CheckQuorumChecker(sim, this);
        handOvers = new HandoverChecker(sim, this);
        transfers = new LeadershipTransferChecker(sim, this);
        dates = new CommandDateChecker(sim);
        upgrades = new UpgradeChecker(sim, this);
        progression = new MonotonicityChecker(sim, this);
    }

    public void answers(final ReplyChecker answers) {
        this.answers = answers;
    }

    /** Ends the simulation with a broken rule. Each {} in the sentence is replaced by a detail. */
    public void fail(final String sentence, final Object... details) {
        String told = sentence;
        for (final Object detail : details) {
            final int at = told.indexOf("{}");
            told = told.substring(0, at) + detail + told.substring(at + 2);
        }
        throw new RuleViolation(told);
    }

    /** Called when a node starts, after its storage is opened and before its agent is created. */
    public void onStart(final SimulatedNode node) {
        hardStates.onStart(node);
        handOvers.onStart(node);
        transfers.onStart(node);
        progression.onStart(node);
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
        if (entry.type() == EntryType.COMMAND) {
            answers.onAppend(entry.chunk().getLong(entry.commandOffset()));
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
            contact.onLeader(node);
        }
    }

    /** Checks an entry that a node has applied to its state machine. */
    public void onApply(final SimulatedNode node, final long index, final long command,
            final int reply) {
        sim.note(Event.APPLY, node, index, command);
        if (states.onApply(node, index, reply)) {
            onFirstApply(index, command, reply);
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

    /**
     * Reports the first execution of a command to the part that tracks it. Commands of sessions
     * have numbers below 0.
     */
    private void onFirstApply(final long index, final long command, final int reply) {
        if (command <= -SimulatedClient.FIRST_NUMBER && sim.clients != null) {
            sim.clients.onFirstApply(-command, index, reply);
        } else if (command < 0) {
            sim.sessions.onFirstApply(-command, index, reply);
        } else {
            answers.onFirstApply(command, index, reply);
        }
    }

    /** Checks what a node has done so far, when it is paused within a duty cycle. */
    public void withinCycle(final SimulatedNode node) {
        if (node.isLeader()) {
            onLeader(node, node.raft().term());
        }
        commitment.afterCycle(node);
    }

    /** Checks a node's invariants after each of its duty cycles. */
    public void afterCycle(final SimulatedNode node) {
        progression.afterCycle(node);
        if (node.isLeader()) {
            onLeader(node, node.raft().term());
        }
        commitment.afterCycle(node);
        upgrades.afterCycle(node);
        contact.afterCycle(node);
        handOvers.afterCycle(node);
        transfers.afterCycle(node);
    }

    /**
     * Records that a leader begins a transfer to member {@code to}, or to the best voter if that is
     * 0.
     */
    public void onTransfer(final SimulatedNode node, final int to) {
        transfers.onBegin(node, to);
    }

    /**
     * Records that a node has received an undamaged message, which counts as contact with the
     * sender.
     */
    public void onReceived(final SimulatedNode node, final Message message) {
        if (!message.isOfRaft()) {
            return;
        }
        contact.onReceived(node, message.from());
    }

    public CommittedHistory commitment() {
        return commitment;
    }

    public CommandDateChecker dates() {
        return dates;
    }

    StateMachineSafetyChecker states() {
        return states;
    }

    public long leaders() {
        return elections.leaders();
    }
}
