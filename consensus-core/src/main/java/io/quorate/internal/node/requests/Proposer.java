package io.quorate.internal.node.requests;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.abilities.UrgentCommands;
import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.node.access.RequestAuthorizer;
import io.quorate.internal.node.replies.IncomingRequest;
import io.quorate.internal.node.replies.PendingCommands;
import io.quorate.internal.node.time.LogClock;
import io.quorate.internal.node.time.TimeEntryProposer;
import io.quorate.internal.ports.CommandValidator;
import io.quorate.internal.raft.Raft;
import io.quorate.node.IngressConfig;
import io.quorate.node.Outcome;
import io.quorate.port.GrowingStateMachine;
import io.quorate.raft.Role;
import io.quorate.session.SessionLimits;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends requests to the leader's log, straight from the buffer in which they came. Entries of
 * sessions get a head with a time stamp, so that all members see the same time.
 *
 * <p>Commands of a run share an {@link EntryFrame}, which saves a header, a checksum and all checks
 * for each command but the run. No command waits for others to fill a frame.
 * <pre>
 *  +----------------+--------+-----------+--------+-----------+----
 *  | session's head | length |  command  | length |  command  | ...     several
 *  +----------------+--------+-----------+--------+-----------+----
 *  | session's head |    command     |                                  one alone
 *  +----------------+----------------+
 * </pre>
 *
 * <p><b>A run stays a run.</b> A client's commands have the layout in its message that they have in
 * the log. The leader checks them once for each frame, copies them from the network's buffer to the
 * log, and remembers them as one range of indexes. Only what cannot be appended that way is taken
 * apart, so that each command is refused or forwarded by itself.
 */
final class Proposer {
    /** Short enough that whole frames fill a message to a follower almost completely. */
    private static final int FRAME_BYTES_MAX = 2_000;

    private final Raft raft;
    private final RequestPipeline parts;
    private final PendingCommands pending;
    private final IngressConfig limits;
    private final LogClock clock;
    private final AdmissionControl admission;
    private final StateSizeLimiter sizeLimiter;
    private final RepeatedCommands repeats;
    private final GrowingStateMachine growing;           // null if the state machine is none
    private final CommandValidator validator;            // likewise
    private final UrgentCommands urgent;                 // likewise
    private final TimeEntryProposer times;
    private final boolean areTimesNeeded;
    private final boolean hasNoLocks;
    private final int runCapacity;
    private final UnsafeBuffer openHead = new UnsafeBuffer(new byte[SessionEntry.OPEN_LENGTH_MAX]);
    private final UnsafeBuffer sessionHead =
            new UnsafeBuffer(openHead, 0, SessionEntry.HEAD_LENGTH);     // its first bytes
    private final UnsafeBuffer ownedHead = new UnsafeBuffer(0, 0);       // up to the name's end
    private final RequestAuthorizer authorizer;
    private String refusal;
    private long stampMs;
    private boolean isStamped;                   // in this cycle

    Proposer(final Raft raft, final RequestPipeline parts, final IngressConfig limits,
            final int maxPayloadLength) {
        this.raft = raft;
        this.parts = parts;
        this.limits = limits;
        clock = parts.clock;
        pending = parts.pending;
        admission = parts.admission;
        times = parts.timeEntries;
        sizeLimiter = parts.sizeLimiter;
        repeats = new RepeatedCommands(raft, parts.sessions);
        growing = sizeLimiter.machine();
        validator = parts.validator;
        hasNoLocks = parts.hasNoLocks;
        urgent = parts.urgentCommands;
        authorizer = parts.authorizer;
        areTimesNeeded = parts.time.isNeeded();
        runCapacity = Math.min(FRAME_BYTES_MAX, maxPayloadLength) - SessionEntry.HEAD_LENGTH;
    }

    /** Returns the length in bytes of the longest batch of commands that fits into one frame. */
    int runCapacity() {
        return runCapacity;
    }

    /** Starts a duty cycle: its entries share one reading of the clock. */
    void nextCycle() {
        isStamped = false;
    }

    /**
     * Appends as many of the batch's next commands as fit into one frame and within all limits.
     *
     * @return false if fewer than two fit; pass the next command to {@link #propose} then
     */
    boolean proposeFrame(final IncomingRequest run) {
        final int type = run.entryType();
        if (2 * run.length > runCapacity || raft.role() != Role.LEADER
                || times.mustWait(type)) {
            return false;
        }
        final DirectBuffer head = writeHead(type, run);
        final long most = Math.min(admission.commandsInTime(),
                Math.min(pending.room(), raft.room(head.capacity() + runCapacity)));
        final long bytesMax = admission.roomForCommands();
        final long growthMax = sizeLimiter.freeBytes();
        final DirectBuffer commands = run.buffer;
        final int from = run.place();
        final int limit = Math.min(run.runEnd, from + runCapacity);
        int to = from;
        int count = 0;
        int bytes = 0;
        long growth = 0;
        while (count < most && to < limit) {
            final int length = CommandRun.commandLength(commands, to);
            final int next = to + CommandRun.lengthOf(length);
            if (next > limit || length > limits.maxCommandLength()
                    || bytes + IngressConfig.OVERHEAD + length > bytesMax
                    || isForOperators(commands, CommandRun.commandOffset(to), length)
                    || parts.wrongShard(commands, CommandRun.commandOffset(to), length) != null
                    || isInvalid(commands, CommandRun.commandOffset(to), length)) {
                break;
            }
            final long added = addedBytes(commands, CommandRun.commandOffset(to), length);
            if (added > growthMax - growth) {
                break;
            }
            to = next;
            count++;
            bytes += IngressConfig.OVERHEAD + length;
            growth += added;
        }
        if (count < 2) {
            return false;
        }
        final long last = raft.append(type, count, head, commands, from, to - from);
        onAppended(type, growth);
        run.onAppended(last - count + 1, count, to, bytes, pending);
        return true;
    }

    /**
     * Appends a request that becomes an entry, in a frame of its own.
     *
     * @return {@link Outcome#ACCEPTED} if it now waits for its entry, or why it was refused
     */
    Outcome propose(final IncomingRequest request) {
        final int type = request.entryType();
        if (raft.role() != Role.LEADER) {
            return Outcome.NOT_LEADER;
        }
        if (times.mustWait(type)) {
            return Outcome.BACK_PRESSURED;
        }
        if (request.kind != ClientRequest.COMMAND) {
            return append(type, request, 0);
        }
        if (!admission.admitsCommand(request.bytes())) {
            return Outcome.OVERLOADED;
        }
        if (admission.commandsInTime() <= 0 && !isUrgent(request)) {
            admission.refuseForTime(request.bytes());
            return Outcome.OVERLOADED;
        }
        if (isInvalid(request.buffer, request.offset, request.length)) {
            return type == EntryType.COMMAND || validator == null ? Outcome.REFUSED
                    : appendStandIn(type, request);
        }
        final long added = addedBytes(request.buffer, request.offset, request.length);
        final Outcome ofRoom =
                sizeLimiter.check(added, request.buffer, request.offset, request.length);
        if (ofRoom == Outcome.TOO_LARGE && type == EntryType.SESSION_COMMAND) {
            final Outcome ofRepeat =
                    repeats.judge(request.session, request.seq, sizeLimiter.appliedIndex());
            return ofRepeat == Outcome.ACCEPTED ? append(type, request, 0) : ofRepeat;
        }
        return ofRoom == Outcome.ACCEPTED ? append(type, request, added) : ofRoom;
    }

    private boolean isUrgent(final IncomingRequest command) {
        return urgent != null && urgent.isUrgent(command.buffer, command.offset, command.length);
    }

    private boolean isForOperators(final DirectBuffer command, final int offset, final int length) {
        return authorizer.isOn() && authorizer.orderIn(command, offset, length) != null;
    }

    private boolean isInvalid(final DirectBuffer command, final int offset, final int length) {
        if (validator != null) {
            refusal = validator.refusalOf(command, offset, length);
        } else {
            refusal = hasNoLocks && BuiltInServices.isForLocks(command, offset, length)
                    ? BuiltInServices.NO_LOCKS : null;
        }
        return refusal != null;
    }

    private Outcome appendStandIn(final int type, final IncomingRequest request) {
        final byte[] standIn =
                validator.standInFor(request.buffer, request.offset, request.length, refusal);
        return standIn.length > limits.maxCommandLength() ? Outcome.REFUSED
                : append(type, request, 0, new UnsafeBuffer(standIn), 0, standIn.length);
    }

    /** Why {@link #propose} has just returned {@link Outcome#REFUSED}. */
    String refusal() {
        return refusal;
    }

    /** How many bytes a command adds to the state at most. */
    private long addedBytes(final DirectBuffer command, final int offset, final int length) {
        return growing == null ? 0 : growing.addedBytes(command, offset, length);
    }

    private Outcome append(final int type, final IncomingRequest request, final long growth) {
        return append(type, request, growth, request.buffer, request.offset,
                type == EntryType.SESSION_OPEN ? 0 : request.length);
    }

    private Outcome append(final int type, final IncomingRequest request, final long growth,
            final DirectBuffer body, final int offset, final int length) {
        final DirectBuffer head = writeHead(type, request);
        if (pending.room() <= 0 || raft.room(head.capacity() + length) == 0) {
            return Outcome.BACK_PRESSURED;
        }
        final long index = raft.append(type, 1, head, body, offset, length);
        onAppended(type, growth);
        pending.add(index, 1, request.requester, request.correlation, request.bytes());
        return Outcome.ACCEPTED;
    }

    private void onAppended(final int type, final long growth) {
        sizeLimiter.onAppended(growth);
        if (areTimesNeeded && type != EntryType.COMMAND) {
            times.onStamped(stampMs);
        }
    }

    /**
     * Writes the header that precedes the request's body in its entry. A command without a session
     * has no header; if it needs the time, a separate entry before it carries the time stamp.
     */
    private DirectBuffer writeHead(final int type, final IncomingRequest request) {
        if (type == EntryType.COMMAND) {
            if (areTimesNeeded) {
                times.beforeCommand(stampMs());
            }
            return EntryFrame.NO_HEAD;
        }
        SessionEntry.stamp(sessionHead, 0, stampMs());
        SessionEntry.write(sessionHead, 0,
                request.session, request.seq, request.firstOutstanding);
        if (type != EntryType.SESSION_OPEN) {
            return sessionHead;
        }
        final SessionLimits sessions = limits.sessions();
        SessionEntry.writeLimits(openHead, 0, sessions.maxSessions(), sessions.window(),
                sessions.timeoutMs());
        SessionEntry.writeMaxReply(openHead, 0, limits.maxReplyLength());
        SessionEntry.writeKeptBytes(openHead, 0, sessions.replyBytes());
        ownedHead.wrap(openHead, 0,
                SessionEntry.writeOwner(openHead, 0, authorizer.senderOf(request)));
        return ownedHead;
    }

    private long stampMs() {
        if (!isStamped) {
            isStamped = true;
            stampMs = clock.stampMs();
        }
        return stampMs;
    }
}
