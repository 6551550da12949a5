package io.quorate.node.requests;

import io.quorate.node.IngressConfig;
import io.quorate.node.Outcome;
import io.quorate.node.admission.AdmissionControl;
import io.quorate.node.admission.StateSizeLimiter;
import io.quorate.node.replies.PendingCommands;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.session.SessionLimits;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.EntryType;
import io.quorate.wire.SessionEntry;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Appends clients' requests to the leader's log. Entries of sessions get a time stamp, so that all
 * members see the same time.
 */
public final class Proposer {
    private final Raft raft;
    private final PendingCommands pending;
    private final SessionLimits limits;
    private final IngressConfig ingress;
    private final LogClock clock;
    private final AdmissionControl admission;
    private final StateSizeLimiter room;
    private final CommandBatch batch;
    private final TimeEntryProposer times;
    private final boolean areTimesNeeded;
    private long stampMs;
    private boolean isStamped;                   // in this cycle

    public Proposer(final Raft raft, final PendingCommands pending, final IngressConfig limits,
            final LogClock clock, final AdmissionControl admission, final CommandBatch batch,
            final TimeEntryProposer times, final StateSizeLimiter room) {
        this.room = room;
        this.times = times;
        areTimesNeeded = times.areNeeded();
        this.admission = admission;
        this.raft = raft;
        this.pending = pending;
        this.limits = limits.sessions();
        ingress = limits;
        this.clock = clock;
        this.batch = batch;
    }

    /** Starts a duty cycle: its entries share one reading of the clock. */
    public void nextCycle() {
        isStamped = false;
    }

    private long stampMs() {
        if (!isStamped) {
            isStamped = true;
            stampMs = clock.stampMs();
        }
        return stampMs;
    }

    /**
     * Appends a {@link RequestRecord}, and registers its token for the reply. Commands may be
     * batched: call {@link #flush} before anything else is appended.
     *
     * @param length bytes of the record, its head included
     * @return {@link Outcome#ACCEPTED}, or why it was refused
     */
    Outcome propose(final long token, final MutableDirectBuffer record, final int at,
            final int length) {
        final int type = RequestRecord.entryType(record, at);
        if (type == 0) {
            return Outcome.UNSUPPORTED;
        }
        if (raft.role() != Role.LEADER) {
            return Outcome.NOT_LEADER;
        }
        if (times.mustWait(type)) {
            return Outcome.BACK_PRESSURED;
        }
        if (RequestRecord.isRefusable(record, at) && !admission.admitsCommand(length)) {
            return Outcome.OVERLOADED;
        }
        final Outcome ofRoom = RequestRecord.kind(record, at) != ClientRequest.COMMAND
                ? Outcome.ACCEPTED : room.check(record, at + RequestRecord.HEAD_LENGTH,
                        length - RequestRecord.HEAD_LENGTH);
        if (ofRoom != Outcome.ACCEPTED) {
            return ofRoom;
        }
        final long index = join(type, record, at, length);
        if (index > 0) {
            room.onAppended();
            pending.taken(index, token);
            admission.committing(raft.term(), index, length);
            return Outcome.ACCEPTED;
        }
        return index == Raft.NOT_LEADER ? Outcome.NOT_LEADER : Outcome.BACK_PRESSURED;
    }

    /** Why {@link #propose} has last returned {@link Outcome#TOO_LARGE}. */
    DirectBuffer whyTooLarge() {
        return room.refusal();
    }

    /** Appends the commands that were batched. */
    void flush() {
        batch.flush();
    }

    private long join(final int type, final MutableDirectBuffer record, final int at,
            final int length) {
        long index = batch.add(type, record, at, length);
        if (index > 0) {
            return index;
        }
        batch.flush();
        if (areTimesNeeded) {
            stamp(type);
        }
        if (type == EntryType.COMMAND || type == EntryType.SESSION_COMMAND) {
            index = batch.begin(type, record, at, length, pending.room(),
                    type == EntryType.COMMAND ? 0 : stampMs());
        }
        return index > 0 ? index
                : pending.room() > 0 ? append(type, record, at, length) : Raft.BACK_PRESSURED;
    }

    /** Lets the log show the time before a command that has no time stamp of its own. */
    private void stamp(final int type) {
        if (type == EntryType.COMMAND) {
            times.beforeCommand(stampMs());
        } else {
            times.onStamped(stampMs());
        }
    }

    private long append(final int type, final MutableDirectBuffer record, final int at,
            final int length) {
        if (type == EntryType.COMMAND) {
            return raft.propose(type, record, at + RequestRecord.HEAD_LENGTH,
                    length - RequestRecord.HEAD_LENGTH);
        }
        final int entry = RequestRecord.entry(at);
        SessionEntry.stamp(record, entry, stampMs());
        if (type == EntryType.SESSION_OPEN) {
            SessionEntry.writeLimits(record, entry, limits.maxSessions(), limits.window(),
                    limits.timeoutMs());
            final boolean isUpgraded = raft.upgrade().isInLog();
            SessionEntry.writeMaxReply(record, entry, ingress.maxCommandReply(isUpgraded));
            SessionEntry.writeKeptBytes(record, entry, isUpgraded ? limits.replyBytes() : 0);
        }
        return raft.propose(type, record, entry, length - (entry - at));
    }
}
