package io.quorate.internal.node.apply;

import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.messages.HeldEntryState;
import io.quorate.internal.node.parts.ExecutionRecord;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.replies.PendingCommands;
import io.quorate.internal.node.requests.RequestPipeline;
import io.quorate.internal.node.standin.ExecutionPace;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.standin.StandIn;
import io.quorate.internal.node.time.TimeAndTimerDispatcher;
import io.quorate.internal.raft.FormatUpgrade;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.sessions.HistoryState;
import io.quorate.internal.sessions.SessionAction;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.node.ApplyException;
import io.quorate.port.BatchListener;
import io.quorate.port.HistoryListener;
import io.quorate.port.LogStorage;
import io.quorate.port.MembershipListener;
import io.quorate.port.StateMachine;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.wire.EntryFrame;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads committed entries from log memory, applies them to the state machine, and passes the
 * replies on. A batch ends after a quarter of a heartbeat, so that requests and replies do not wait
 * for a whole backlog. The clock is read after each run of frames, and within a run the
 * {@code StandIn}'s tick tells the time.
 */
public final class Applier {
    private static final int RUN_BYTES = 64 << 10;

    /** How long a batch may last. */
    public final long budgetNs;

    private final LogStorage log;
    private final PendingCommands pending;
    private final Loan loan;
    private final ExecutionPace pace;
    private final NanoClock clock;
    private final SessionTable table;
    private final EntryExecutor executor;
    private final TimeAndTimerDispatcher time;
    private final MembershipNotifier members;
    private final HistoryStarter histories;
    private final BatchListener batches;                 // null if the state machine has none
    private final ExecutionRecord record;
    private final UnsafeBuffer run = new UnsafeBuffer(0, 0);
    private final ExpandableDirectByteBuffer copy = new ExpandableDirectByteBuffer();
    private final RunReplies replies;
    private long executed;               // the executor's count, as of the last loan
    private boolean isAwaited;           // a snapshot waits for the end of a frame
    private int nth;                     // entries of the current frame that are applied
    private int next;                    // offset of the next command in that frame
    private long limit = Long.MAX_VALUE; // the entry after it is held
    private long appliedIndex;
    private long appliedTerm;            // of the frame that was read last
    private long appliedBytes;
    private long restoredIndex;
    private long leaderTerm;             // of the last leader's first entry that is applied
    private boolean isAnnounced;         // the state machine knows time and members

    public Applier(final NodeDescription node, final Raft raft, final RequestPipeline parts) {
        final StateMachine stateMachine = node.stateMachine;
        log = raft.storedDamage().checkedLog();
        time = parts.time;
        table = parts.sessions;
        pending = parts.pending;
        replies = new RunReplies(pending);
        loan = parts.loan;
        pace = parts.pace;
        members = new MembershipNotifier(stateMachine, loan);
        histories = new HistoryStarter(stateMachine, table, raft.upgrade(), loan);
        batches = stateMachine.ability(BatchListener.class);
        clock = node.clocks.monotonic();
        budgetNs = node.config.heartbeatNs() / StandIn.TICKS_PER_HEARTBEAT;
        record = node.executions;
        executor = new EntryExecutor(log, stateMachine, parts, node.limits, raft, record);
        appliedIndex = log.firstIndex() - 1;
        executor.limitReplies(appliedIndex);
    }

    /**
     * Continues applying after {@code index}, the last entry of a state that was just restored.
     *
     * @param configuration the last one in the log up to there, encoded; empty if there is none
     */
    public void skipTo(final long index, final DirectBuffer configuration) {
        members.onRestored(configuration);
        isAnnounced = false;
        nth = 0;
        appliedIndex = Math.max(appliedIndex, index);
        restoredIndex = index;
        executor.checksum.clear();
        executor.limitReplies(appliedIndex);
        pending.skippedTo(index);
    }

    /** Applies entries up to {@code commitIndex}, in a cycle that began at {@code cycleNs}. */
    public int apply(final long commitIndex, final long cycleNs) {
        if (!isAnnounced) {
            isAnnounced = true;
            time.onRestored();
            members.tell();
        }
        if (appliedIndex >= commitIndex) {
            return 0;
        }
        limit = executor.held.limit(appliedIndex, commitIndex);
        final long last = Math.min(limit, commitIndex);
        if (appliedIndex == last) {
            return 0;
        }
        final long before = appliedIndex;
        isAwaited &= nth > 0;
        loan.beginBatch();
        boolean goesOn = true;
        long tookNs = 0;
        while (goesOn && appliedIndex < last && tookNs < budgetNs) {
            readRun(last);
            try {
                goesOn = applyRun();
            } catch (final ApplyException e) {
                record.onThrown();
                throw e;
            }
            tookNs = clock.nanoTime() - cycleNs;
        }
        pace.onBatch(appliedIndex - before, tookNs);
        if (batches != null) {
            endBatch();
        }
        return (int) Math.min(appliedIndex - before, Integer.MAX_VALUE);
    }

    /** Copies entries that are not durable, because a stand-in's appends may end their view. */
    private void readRun(final long last) {
        final boolean isDurable = appliedIndex < log.durableIndex();
        log.read(appliedIndex + 1, last, RUN_BYTES, run);
        if (!isDurable) {
            copy.putBytes(0, run, 0, run.capacity());
            run.wrap(copy, 0, run.capacity());
        }
    }

    private boolean applyRun() {
        int at = 0;
        boolean goesOn = true;
        while (goesOn && at < run.capacity() && appliedIndex < limit) {
            final int count = EntryFrame.count(run, at);
            appliedTerm = EntryFrame.term(run, at);
            executor.onFrame(appliedTerm, EntryFrame.type(run, at));
            at += count == 1 ? applyEntry(at) : applyCommands(at, count);
            executed = executor.executed;
            goesOn = !(isAwaited && nth == 0) && !loan.isOverdue();
        }
        return goesOn;
    }

    private void endBatch() {
        loan.begin(Loan.Call.LISTENER);
        try {
            batches.onBatchEnd(appliedIndex);
        } finally {
            loan.end();
        }
    }

    /**
     * Returns whether applying has stopped at a frame boundary, which a snapshot needs. If not,
     * makes the next cycle stop at the end of the current frame.
     */
    public boolean hasWholeFrames() {
        isAwaited = nth > 0;
        return !isAwaited;
    }

    /** Applies an entry that has a frame of its own; returns the frame's length. */
    private int applyEntry(final int at) {
        final int type = EntryFrame.type(run, at);
        final int payload = at + EntryFrame.HEADER_LENGTH;
        final int length = EntryFrame.payloadLength(run, at);
        final int frameLength = EntryFrame.frameLength(length);
        appliedIndex++;
        appliedBytes += frameLength;
        if (type == EntryType.NO_OP) {
            leaderTerm = appliedTerm;
            executor.checksum.onNoOp(appliedIndex, appliedTerm);
        } else if (type == EntryType.CONFIGURATION) {
            histories.onConfiguration(appliedIndex, appliedTerm,
                    Configuration.decode(run, payload, length));
            members.onConfiguration(run, payload, length);
        }
        record.onBegun(appliedIndex, appliedTerm);
        executor.execute(appliedIndex, type, run, payload, length);
        record.onFinished(appliedIndex);
        pending.applied(appliedIndex, appliedTerm, executor.reply);
        return frameLength;
    }

    /**
     * Applies commands that share a frame, under one loan, until the batch is overdue. Returns the
     * frame's length once all are applied, and 0 before. The stand-in reads {@link #appliedIndex},
     * so the loop counts by itself meanwhile.
     */
    private int applyCommands(final int at, final int count) {
        final boolean isOfSession = EntryFrame.type(run, at) == EntryType.SESSION_COMMAND;
        final int payload = at + EntryFrame.HEADER_LENGTH;
        int place = nth > 0 ? at + next
                : isOfSession ? payload + SessionEntry.HEAD_LENGTH : payload;
        final long before = appliedIndex;
        final long last = Math.min(limit, before + count - nth);
        long index = ++appliedIndex;
        SessionAction action = !isOfSession ? null : nth > 0 ? table.onNextCommand()
                : table.onEntry(index, EntryType.SESSION_COMMAND, run, payload);
        replies.begin(before, count - nth, appliedTerm);
        if (executor.held.isEmpty()) {       // the stand-in reads the decisions to skip
            loan.beginRun();
        }
        try {
            while (true) {
                final int length = CommandRun.commandLength(run, place);
                record.onBegun(index, appliedTerm);
                executor.executeCommand(action, index, run, CommandRun.commandOffset(place),
                        length);
                record.onFinished(index);
                place += CommandRun.lengthOf(length);
                if (index == last || loan.isOverdue() || !replies.add(index, executor.reply)) {
                    break;
                }
                index++;
                action = isOfSession ? table.onNextCommand() : null;
            }
        } finally {
            loan.endRun();
            routeReplies();
        }
        pending.applied(index, appliedTerm, executor.reply);
        nth += (int) (index - before);
        if (nth < count) {
            next = place - at;
            return 0;
        }
        nth = 0;
        final int frameLength = EntryFrame.frameLengthAt(run, at);
        appliedBytes += frameLength;
        return frameLength;
    }

    /** Answers the commands of a run that have ended; returns how many. A stand-in may call it. */
    public int routeReplies() {
        final int routed = replies.route();
        appliedIndex += routed;
        return routed;
    }

    /** Lets a leader end the interval that the members compare next; returns the work done. */
    public int endIntervalIfDue(final long nowNs) {
        return executor.checksum.endIfDue(nowNs);
    }

    /** Whether there are committed entries that can be applied now. */
    public boolean isBehind(final long commitIndex) {
        return appliedIndex < commitIndex
                && executor.held.limit(appliedIndex, commitIndex) > appliedIndex;
    }

    /** Whether the next entry is committed, and waits for the decision to skip it. */
    public boolean isPaused(final long commitIndex) {
        return appliedIndex < commitIndex && !isBehind(commitIndex);
    }

    /** Returns what became of the next entry in all runs, if it waits to be skipped. */
    public HeldEntryState stateOfNext(final long commitIndex) {
        final long index = appliedIndex + 1;
        if (!isPaused(commitIndex) || index < log.firstIndex()) {
            return HeldEntryState.NOT_PAUSED;
        }
        log.read(index, index, 1, run);
        return record.stateOf(index, EntryFrame.term(run, 0));
    }

    /** Returns the held entries, with the decisions about them up to {@code commitIndex}. */
    public EntriesAwaitingSkip heldEntries(final long commitIndex) {
        executor.held.limit(appliedIndex, commitIndex);
        return executor.held;
    }

    /** Bytes of all frames that were applied since the start. */
    public long appliedBytes() {
        return appliedBytes;
    }

    /** The last entry of the newest snapshot that was restored since the start; 0 if none was. */
    public long restoredIndex() {
        return restoredIndex;
    }

    /** The last entry that was applied, or is being applied. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /** The last entry that was applied completely, also if asked during a call. */
    public long finishedIndex() {
        return Math.min(appliedIndex, pending.answeredIndex());
    }

    /** The term of the newest applied entry that began a leader's term; 0 if there is none. */
    public long leaderTerm() {
        return leaderTerm;
    }

    /** The last configuration in the log that was applied, encoded; empty before the first. */
    public DirectBuffer configuration() {
        return members.configuration();
    }

    /** Commands that the state machine has executed since the start. */
    public long executed() {
        return executed;
    }

    /**
     * Begins a new history when a forced configuration is applied: ends the clients' sessions, and
     * then tells the state machine. Before wire version 6 the sessions go on, as they did when
     * the entry was written.
     */
    private static final class HistoryStarter {
        private final HistoryListener listener;              // null if the state machine has none
        private final SessionTable sessions;
        private final FormatUpgrade upgrade;
        private final Loan loan;

        HistoryStarter(final StateMachine stateMachine, final SessionTable sessions,
                final FormatUpgrade upgrade, final Loan loan) {
            this.loan = loan;
            listener = stateMachine.ability(HistoryListener.class);
            this.sessions = sessions;
            this.upgrade = upgrade;
        }

        /** Looks at the configuration of an entry that is being applied. */
        void onConfiguration(final long index, final long term, final Configuration configuration) {
            if (!configuration.isForced()) {
                return;
            }
            if (upgrade.isInEffectAt(HistoryState.FIRST_VERSION, index)) {
                sessions.beginHistory(HistoryState.idOf(configuration.clusterIdentity(), term,
                        index), configuration.floorMs());
            }
            if (listener != null) {
                loan.during(Loan.Call.LISTENER, listener::onNewHistory);
            }
        }
    }

    /**
     * Tells a state machine who the members are, as configurations are applied. During a joint
     * configuration the old members count. The configuration that a node was started with is not
     * reported, as it may differ between members; the log has one soon after the cluster has begun.
     */
    private static final class MembershipNotifier {
        private final MembershipListener listener;           // null if the state machine has none
        private final Loan loan;
        private List<MembershipListener.Member> members = List.of();
        private DirectBuffer configuration = new UnsafeBuffer(new byte[0]);

        MembershipNotifier(final StateMachine stateMachine, final Loan loan) {
            this.loan = loan;
            listener = stateMachine.ability(MembershipListener.class);
        }

        /**
         * Sets the configuration of a restored state. The next {@link #tell} reports it even if
         * unchanged, as the state machine was cleared.
         */
        void onRestored(final DirectBuffer encoded) {
            members = List.of();
            configuration = encoded;
        }

        /** Reports an applied configuration to the state machine. */
        void onConfiguration(final DirectBuffer buffer, final int offset, final int length) {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, offset, length);
            configuration = copy;
            tell();
        }

        /** The last configuration in the log that was applied, encoded; empty before the first. */
        DirectBuffer configuration() {
            return configuration;
        }

        /** Reports the members if they have changed. */
        void tell() {
            if (listener == null || configuration.capacity() == 0) {
                return;
            }
            final List<MembershipListener.Member> next =
                    Configuration.decode(configuration, 0, configuration.capacity()).members()
                            .stream().filter(member -> member.before() != MemberRole.NONE)
                            .map(member -> new MembershipListener.Member(member.id(),
                                    member.address(), member.before() == MemberRole.VOTER))
                            .toList();
            if (!next.isEmpty() && !next.equals(members)) {
                members = next;
                loan.during(Loan.Call.LISTENER, () -> listener.onMembers(next));
            }
        }
    }
}
