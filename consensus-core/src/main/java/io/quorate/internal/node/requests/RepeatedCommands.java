package io.quorate.internal.node.requests;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.node.Outcome;
import io.quorate.port.LogStorage;
import io.quorate.wire.EntryFrame;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds out whether a session's command repeats an earlier attempt, before a leader refuses it for
 * lack of room. Its client would take that refusal as proof that nothing was executed.
 *
 * <p>The table of sessions knows the applied attempts, and the others are in the end of the log.
 * That is read only when a refusal is due, and anew once in a round trip at most.
 */
final class RepeatedCommands {
    private static final int RUN_BYTES = 64 << 10;

    private final Raft raft;
    private final LogStorage log;
    private final SessionTable sessions;
    private final UnsafeBuffer frames = new UnsafeBuffer(0, 0);
    /** By session: the first and the last number of each of its frames that were read. */
    private final Long2ObjectHashMap<LongArrayList> unapplied = new Long2ObjectHashMap<>();
    private long readIndex;
    private long renewalIndex;                   // once this is applied, the frames are read anew
    private long readTerm;

    RepeatedCommands(final Raft raft, final SessionTable sessions) {
        this.raft = raft;
        this.sessions = sessions;
        log = raft.storedDamage().checkedLog();
    }

    /**
     * Judges a command for which the state has no room.
     *
     * @return {@link Outcome#ACCEPTED} if its entry will only fetch a reply, and execute nothing;
     *         {@link Outcome#BACK_PRESSURED} while the log must be applied to know that; else
     *         {@link Outcome#TOO_LARGE}
     */
    Outcome judge(final long session, final long seq, final long appliedIndex) {
        readUnapplied(appliedIndex);
        if (sessions.mayExecute(session, seq)) {
            return isUnapplied(session, seq) ? Outcome.BACK_PRESSURED : Outcome.TOO_LARGE;
        }
        final boolean mayOpen = session > sessions.idOpenedAt(appliedIndex)
                && session <= sessions.idOpenedAt(raft.lastIndex() + 1);
        return mayOpen ? Outcome.BACK_PRESSURED : Outcome.ACCEPTED;
    }

    private boolean isUnapplied(final long session, final long seq) {
        final LongArrayList ranges = unapplied.get(session);
        for (int i = 0; ranges != null && i < ranges.size(); i += 2) {
            if (seq >= ranges.getLong(i) && seq <= ranges.getLong(i + 1)) {
                return true;
            }
        }
        return false;
    }

    private void readUnapplied(final long appliedIndex) {
        if (readTerm != raft.term() || renewalIndex <= appliedIndex) {
            renewalIndex = raft.lastIndex();
            readTerm = raft.term();
            readIndex = appliedIndex;
            unapplied.clear();
        }
        while (readIndex < raft.lastIndex()) {
            readIndex = log.read(readIndex + 1, raft.lastIndex(), RUN_BYTES, frames);
            for (int at = 0; at < frames.capacity(); at += EntryFrame.frameLengthAt(frames, at)) {
                if (EntryFrame.type(frames, at) == EntryType.SESSION_COMMAND) {
                    final int head = at + EntryFrame.HEADER_LENGTH;
                    final long first = SessionEntry.seq(frames, head);
                    final LongArrayList ranges = unapplied.computeIfAbsent(
                            SessionEntry.session(frames, head), (long id) -> new LongArrayList());
                    ranges.addLong(first);
                    ranges.addLong(first + EntryFrame.count(frames, at) - 1);
                }
            }
        }
    }
}
