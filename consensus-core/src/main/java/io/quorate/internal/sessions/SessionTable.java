package io.quorate.internal.sessions;

import io.quorate.internal.checkpoint.RecordOwner;
import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.port.SnapshotPart;
import io.quorate.port.SnapshotView;
import io.quorate.session.SessionLimits;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongHashSet;

/**
 * Decides which commands of client sessions are new, which are repetitions, and which must not be
 * executed any more (thesis §6.3). It depends on nothing but the session entries, in the order of
 * the log:
 * <pre>
 *   replies freed  |  replies kept  |  next  |  refused
 *   ---------------+----------------+--------+------------>  sequence numbers of one session
 *           firstOutstanding   newest + 1
 * </pre>
 * Commands of a session are executed in the order of their numbers. One that comes too early is
 * refused, and its client sends it again. Time is the highest stamp in the log so far: a session
 * expires {@code timeoutMs} after the last entry of its client. A freed reply makes room for the
 * session's next one. Unused room is returned to all sessions with a keep-alive, or every
 * {@value #COMMANDS_PER_CLEARANCE} commands. Only one thread may use it.
 */
public final class SessionTable implements SnapshotPart {
    /** Kept in place of a reply that was longer than {@link #limitReplies} allows. */
    public static final int TOO_LONG = -1;
    /** Kept in place of the reply to a command that the cluster decided to skip. */
    public static final int SKIPPED = -2;
    /** Kept in place of a reply for which {@link #limitKeptBytes} left no room. */
    public static final int NOT_KEPT = -3;
    private static final int COMMANDS_PER_CLEARANCE = 1024;

    final SessionRegistry sessions;
    final CachedReplies replies;
    final LongHashSet droppedTimers = new LongHashSet(); // entries skipped with their timers
    long nowMs = Long.MIN_VALUE;
    int keptBytesMax;                    // 0 for no limit
    long[] skipped = {};                 // indexes, in rising order
    int slot;                            // of the session whose entry was applied last
    SessionLimits limits;
    boolean areLimitsOfLog;              // else they are this member's own, and nothing uses them

    private final HistoryState history;
    private SessionRecords records;      // null unless a store keeps keyed records
    private int maxReply = SessionEntry.NO_MAX_REPLY;
    private long seq;                    // of the command that was applied last
    private int repeatedReply;

    /** Creates an empty table with room for the maximum number of sessions. */
    public SessionTable(final SessionLimits limits) {
        sessions = new SessionRegistry(limits.maxSessions());
        replies = new CachedReplies(sessions.ids.length);
        this.limits = limits;
        history = new HistoryState(this::nowMs, limits.lockTimeoutMsMax());
    }

    /**
     * Applies an entry of a session.
     *
     * @param type a session's entry type; the payload must be {@link SessionEntry#isWhole whole}
     * @return what to do; after {@link SessionAction#EXECUTE}, call {@link #keepReply}
     */
    public SessionAction onEntry(final long index, final int type, final DirectBuffer payload,
            final int at) {
        nowMs = Math.max(nowMs, SessionEntry.stampMs(payload, at));
        if (type == EntryType.SESSION_OPEN) {
            updateLimits(payload, at);
            expire();
            return open(index);
        }
        expire();
        slot = sessions.find(SessionEntry.session(payload, at));
        if (slot == SessionRegistry.NONE) {
            return SessionAction.EXPIRED;
        }
        if (type == EntryType.SESSION_CLOSE) {
            remove(slot);
            return SessionAction.DONE;
        }
        sessions.firstOutstanding[slot] = Math.max(sessions.firstOutstanding[slot],
                SessionEntry.firstOutstanding(payload, at));
        if (isTracking()) {
            records.onActive(slot);
            records.onRepliesFreed(slot, sessions.firstOutstanding[slot]);
        }
        sessions.touch(slot, nowMs);
        final boolean isCommand = type == EntryType.SESSION_COMMAND;
        if (!isCommand || replies.longBytes() > 0 || isTracking()) {
            replies.freeBelow(slot, sessions.firstOutstanding[slot]);
        }
        return isCommand ? classify(SessionEntry.seq(payload, at)) : SessionAction.DONE;
    }

    /** Applies the next command in the same frame as the last one. */
    public SessionAction onNextCommand() {
        return slot == SessionRegistry.NONE ? SessionAction.EXPIRED : classify(seq + 1);
    }

    private void updateLimits(final DirectBuffer payload, final int at) {
        areLimitsOfLog = true;
        final int max = SessionEntry.max(payload, at);
        final int window = SessionEntry.window(payload, at);
        final long timeoutMs = SessionEntry.timeoutMs(payload, at);
        if (SessionLimits.areSound(max, window, timeoutMs) && (max != limits.maxSessions()
                || window != window() || timeoutMs != timeoutMs())) {
            limits = new SessionLimits(max, window, timeoutMs);
        }
    }

    /**
     * Sets the longest reply that is kept, in bytes; any length if less than 0. The value comes
     * from the log, so all members keep the same replies.
     */
    public void limitReplies(final int longest) {
        maxReply = longest;
    }

    /**
     * Sets how many bytes of replies all sessions together may cache; 0 for no limit. The value
     * comes from the log. Replies that are already cached stay.
     */
    public void limitKeptBytes(final int bytes) {
        keptBytesMax = bytes;
    }

    /** Bytes of the kept replies that count for {@link #limitKeptBytes}. */
    public long keptBytes() {
        return replies.longBytes();
    }

    /** The longest reply that is kept; less than 0 if the log has not set it. */
    public int maxReply() {
        return maxReply;
    }

    /**
     * Records that the cluster has decided not to execute the entry at {@code index}. Allocates.
     */
    public void skipped(final long index) {
        skipped = Arrays.copyOf(skipped, skipped.length + 1);
        skipped[skipped.length - 1] = index;
    }

    /** Records that the timers of a skipped entry were dropped. */
    public void dropTimers(final long index) {
        droppedTimers.add(index);
    }

    /** Whether the entry is known to have been skipped with its timers. */
    public boolean hasDroppedTimers(final long index) {
        return droppedTimers.contains(index);
    }

    /** Whether the entry was skipped by a decision of the cluster. */
    public boolean hasSkipped(final long index) {
        return Arrays.binarySearch(skipped, index) >= 0;
    }

    private void expire() {
        for (int old = sessions.oldest(); old != SessionRegistry.NONE
                && nowMs - sessions.heardMs[old] >= timeoutMs(); old = sessions.oldest()) {
            remove(old);
        }
    }

    private void remove(final int session) {
        if (isTracking()) {
            records.onRemoved(session);
        }
        replies.freeBelow(session, Long.MAX_VALUE);
        sessions.remove(session);
    }

    private SessionAction open(final long index) {
        if (sessions.size >= limits.maxSessions()) {
            return SessionAction.FULL;
        }
        add(idOpenedAt(index), nowMs);
        if (isTracking()) {
            records.onActive(slot);
        }
        return SessionAction.OPENED;
    }

    /**
     * Returns the id of the session that the entry at {@code index} opens. A new history uses
     * indexes again, so its id is added: a client of a lost history must find no session.
     */
    public long idOpenedAt(final long index) {
        return history.id() + index;
    }

    /**
     * Ends all sessions, because their clients may have had replies that the new history lacks.
     *
     * @param id      see {@link HistoryState#idOf}
     * @param floorMs the least value of the date plus {@link HistoryState#leadMs}; 0 for none
     */
    public void beginHistory(final long id, final long floorMs) {
        removeAll();
        history.begin(id, floorMs);
    }

    private void removeAll() {
        while (sessions.oldest() != SessionRegistry.NONE) {
            remove(sessions.oldest());
        }
    }

    /** The history to which the sessions belong. */
    public HistoryState history() {
        return history;
    }

    void add(final long id, final long heardMs) {
        slot = sessions.add(id, heardMs);
        replies.ensureCapacity(sessions.ids.length);
    }

    /** Sets the owner of the session that was just opened; empty for none. */
    public void own(final String owner) {
        sessions.owner(slot, owner);
    }

    /** The owner of the session whose command is being executed; empty for none. */
    public String owner() {
        return sessions.owner(slot);
    }

    /** The owner of a session; empty if it has none, or is not open. */
    public String ownerOf(final long session) {
        return sessions.owner(sessions.find(session));
    }

    /**
     * Decides whether the session's command {@code number} is new, a repetition or out of sequence.
     * Numbers that the client has given up are skipped.
     */
    private SessionAction classify(final long number) {
        seq = number;
        final long first = sessions.firstOutstanding[slot];
        final long next = Math.max(sessions.lastExecuted[slot] + 1, first);
        if (number < first || number > next || number - first >= window()) {
            return SessionAction.OUT_OF_SEQUENCE;
        }
        if (number < next) {
            repeatedReply = replies.find(slot, number);
            return SessionAction.REPEAT;
        }
        return SessionAction.EXECUTE;
    }

    /**
     * Caches the reply of the executed command, or {@link #TOO_LONG} or {@link #NOT_KEPT} in its
     * place. Call it after {@link SessionAction#EXECUTE}.
     *
     * @return the length of the reply for the client that waits, or {@link #TOO_LONG}
     */
    public int keepReply(final long index, final DirectBuffer reply, final int replyLength) {
        final int length = maxReply >= 0 && replyLength > maxReply ? TOO_LONG : replyLength;
        final long settled = sessions.firstOutstanding[slot];
        sessions.lastExecuted[slot] = seq;
        replies.append(slot, seq, settled, index, reply, 0, hasRoom(length) ? length : NOT_KEPT);
        if (isTracking()) {
            records.onReplyKept(slot);
        }
        if (seq % COMMANDS_PER_CLEARANCE == 0) {
            replies.freeBelow(slot, settled);
        }
        return length;
    }

    private boolean hasRoom(final int length) {
        return !CachedReplies.isLong(length) || keptBytesMax == 0
                || replies.longBytes() + length <= keptBytesMax;
    }

    /**
     * Returns the index at which a repeated command was executed. Call it after
     * {@link SessionAction#REPEAT}.
     */
    public long repeatedIndex() {
        return replies.index(repeatedReply);
    }

    /**
     * Copies the cached reply into {@code reply}, and returns its length or the marker that was
     * cached in its place. Call it after {@link SessionAction#REPEAT}.
     */
    public int repeat(final MutableDirectBuffer reply) {
        replies.copyTo(repeatedReply, reply, 0);
        return replies.length(repeatedReply);
    }

    /** Whether that session is open, and has yet to execute a command of that number. */
    public boolean mayExecute(final long session, final long number) {
        final int found = sessions.find(session);
        return found != SessionRegistry.NONE && number > sessions.lastExecuted[found];
    }

    /** The number of open sessions. */
    public int size() {
        return sessions.size;
    }

    /** Returns the highest time stamp in the log so far, in milliseconds since the epoch. */
    public long nowMs() {
        return nowMs;
    }

    /** The maximum number of unanswered commands of a session. */
    public int window() {
        return limits.window();
    }

    /** Returns how long a session may be inactive before it expires, in milliseconds. */
    public long timeoutMs() {
        return limits.timeoutMs();
    }

    /** The memory used, on and off the heap, in bytes. */
    public long bytes() {
        return sessions.bytes() + replies.bytes();
    }

    // ---- for a snapshot -------------------------------------------------------------------------

    @Override
    public SnapshotView snapshot() {
        return new SessionSnapshot(this);
    }

    /**
     * Writes the whole table at offset 0, as one record that can be restored; returns its length.
     */
    public int encode(final MutableDirectBuffer target) {
        return SessionSnapshot.write(this, target);
    }

    /** Writes what {@link #records} lack, as {@link #encode} does; returns its length. */
    public int encodeHead(final MutableDirectBuffer target) {
        return SessionSnapshot.writeHead(this, target);
    }

    /** Returns the sessions and their replies as keyed records. */
    public RecordOwner records() {
        if (records == null) {
            records = new SessionRecords(this);
        }
        return records;
    }

    private boolean isTracking() {
        return records != null && records.isTracking();
    }

    /** Returns the oldest reply that the client of the session in that slot may ask for again. */
    int firstKeptReply(final int session) {
        return replies.firstFrom(session, sessions.firstOutstanding[session]);
    }

    @Override
    public void beginRestore() {
        removeAll();
        history.clear();
        nowMs = Long.MIN_VALUE;
        maxReply = SessionEntry.NO_MAX_REPLY;
        keptBytesMax = 0;
        skipped = new long[0];
        droppedTimers.clear();
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        int at = offset;
        while (at < offset + length) {
            at = SessionSnapshot.read(this, record, at);
        }
    }

    /** A hash that is equal on all members that have applied the same entries. Allocates. */
    public int hash() {
        final ExpandableArrayBuffer all = new ExpandableArrayBuffer();
        return Crc32c.of(all, 0, encode(all));
    }
}
