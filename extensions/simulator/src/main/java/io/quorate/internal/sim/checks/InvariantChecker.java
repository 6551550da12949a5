package io.quorate.internal.sim.checks;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.sim.cluster.ClusterObserver;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.SimulatedEntry;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.node.NodeCounter;
import io.quorate.sim.Event;
import io.quorate.wire.Message;

/**
 * Passes each event of a simulation to all checkers. Each checks only what has changed, so that
 * they can run after every event.
 */
public final class InvariantChecker implements ClusterObserver {
    /** The checkers whose memory ends with a process. */
    private record OfProcess(MonotonicityChecker positions, CheckQuorumChecker contact,
            UnhealthyLeaderHandoverChecker handOvers, LeadershipTransferChecker transfers) {
    }

    public final CommittedLogChecker commitment;
    public final ReplicatedClockChecker dates;
    public final ReplyChecker replies = new ReplyChecker();
    public final TypedCommandChecker typedCommands = new TypedCommandChecker();
    private final StateMachineSafetyChecker states;
    private final SimulationContext sim;
    private ElectionSafetyChecker elections = new ElectionSafetyChecker();
    private LogMatchingChecker logs = new LogMatchingChecker();
    private HardStateChecker hardStates;
    private final PreVoteChecker preVotes;
    private final UpgradeChecker upgrades;
    private final OfProcess[] processes;                 // by id
    private boolean mayLoseWrites;
    private boolean mayDiverge;

    private InvariantChecker(final SimulationContext sim) {
        this.sim = sim;
        commitment = new CommittedLogChecker(sim);
        dates = new ReplicatedClockChecker(sim);
        states = new StateMachineSafetyChecker(sim, commitment);
        hardStates = new HardStateChecker(sim);
        preVotes = new PreVoteChecker(sim);
        upgrades = new UpgradeChecker(sim, commitment);
        processes = new OfProcess[sim.cluster.nodes() + 1];
    }

    /** Creates the checkers of a cluster, and makes them its observer. */
    public static InvariantChecker attachTo(final SimulationContext sim) {
        final InvariantChecker checks = new InvariantChecker(sim);
        sim.observer = checks;
        return checks;
    }

    /** Turns off the checkers that rely on one committed log; others must take their place. */
    public void allowLostWrites() {
        mayLoseWrites = true;
    }

    /** Lets members execute the log differently, and say so. */
    public void allowDivergence() {
        mayDiverge = true;
    }

    @Override
    public boolean mayLoseWrites() {
        return mayLoseWrites;
    }

    /** Forgets all terms and entries, as the members begin another cluster from a backup. */
    public void onOtherCluster() {
        elections = new ElectionSafetyChecker();
        logs = new LogMatchingChecker();
        hardStates = new HardStateChecker(sim);
    }

    @Override
    public void onStart(final SimulatedNode node) {
        hardStates.onStart(node);
        processes[node.id()] = new OfProcess(new MonotonicityChecker(),
                new CheckQuorumChecker(sim.cluster.nodes()), new UnhealthyLeaderHandoverChecker(),
                new LeadershipTransferChecker());
        states.onStart(node);
        commitment.onStart(node);
    }

    @Override
    public void onOtherDisk(final SimulatedNode node) {
        hardStates.onOtherDisk(node);
    }

    @Override
    public void onAppend(final SimulatedNode node, final SimulatedEntry entry,
            final long termBefore) {
        logs.onAppend(node, entry, termBefore);
        upgrades.onAppend(node, entry);
        if (entry.type() == EntryType.COMMAND && !mayLoseWrites) {
            replies.onAppend(entry.chunk().getLong(entry.commandOffset()));
        }
    }

    @Override
    public void onTruncate(final SimulatedNode node, final long index, final long lastIndex) {
        sim.note(Event.TRUNCATE, node, index, lastIndex - index + 1);
        elections.onTruncate(node, index);
        commitment.onTruncate(node, index);
    }

    @Override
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
            replies.onFirstApply(command, index, reply);
        }
    }

    /**
     * Records that a node begins to restore its state machine from a snapshot up to {@code index}.
     */
    public void onRestore(final SimulatedNode node, final long index) {
        sim.note(Event.RESTORE, node, index, 0);
        states.onRestore(node, index);
    }

    @Override
    public void onOpened(final SimulatedNode node, final long appliedIndex) {
        states.onContinue(node, appliedIndex);
    }

    @Override
    public void withinCycle(final SimulatedNode node) {
        if (node.isLeader()) {
            onLeader(node, node.raft().term());
        }
        if (!mayLoseWrites) {
            commitment.afterCycle(node);
        }
    }

    @Override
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
        if (!mayDiverge && (node.counters().get(NodeCounter.DIVERGENCE) != 0
                || node.raft().comparison().divergedPeer() != 0)) {
            throw new RuleViolation("I16 comparison: node {} finds that the members have executed"
                    + " the log differently, although their replies are the same", node.id());
        }
    }

    @Override
    public void onTransfer(final SimulatedNode node, final int to) {
        processes[node.id()].transfers.onBegin(node, to);
    }

    @Override
    public void onReceived(final SimulatedNode node, final Message message) {
        if (message.isOfRaft()) {
            processes[node.id()].contact.onReceived(node, message.from());
        }
    }

    /** Whether a node's state includes every command that any node has applied. */
    public boolean hasAppliedAll(final SimulatedNode node) {
        return states.hasAppliedAll(node);
    }

    public long leaders() {
        return elections.leaders();
    }
}
