package io.quorate.node.apply;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.node.Outcome;
import io.quorate.node.replies.PendingCommands;
import io.quorate.port.LogStorage;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.EntryType;
import io.quorate.wire.SessionEntry;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lets the cluster agree to skip an entry that stops every state machine. It handles one request at
 * a time, and answers it once the decision is committed. The decision takes no slot among the
 * commands that wait for their replies, as the held entry may have filled them.
 */
public final class SkipRequests {
    private final Raft raft;
    private final LogStorage log;
    private final PendingCommands pending;
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[Long.BYTES + 1]);
    private final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
    private long token;                          // of the current request; 0 if there is none
    private long decisionIndex;
    private long term;

    public SkipRequests(final Raft raft, final LogStorage log, final PendingCommands pending) {
        this.raft = raft;
        this.log = log;
        this.pending = pending;
    }

    /**
     * Handles the request to skip that entry on all members.
     *
     * @param withTimers whether to skip the timers that expire with it, too
     */
    public void take(final long by, final long index, final boolean withTimers) {
        if (raft.role() != Role.LEADER) {
            pending.refuse(by, Outcome.NOT_LEADER);
            return;
        }
        final String refusal = refusal(index, withTimers);
        if (refusal != null) {
            pending.refuse(by, Outcome.REFUSED, text(refusal));
            return;
        }
        payload.putLong(0, index, LITTLE_ENDIAN);
        final long decision = raft.propose(EntryType.SKIP, payload, 0,
                Long.BYTES + (withTimers ? 1 : 0));
        if (decision < 0) {
            pending.refuse(by, Outcome.BACK_PRESSURED);
            return;
        }
        token = by;
        decisionIndex = decision;
        term = raft.term();
    }

    private String refusal(final long index, final boolean withTimers) {
        if (token != 0) {
            return "another entry is being skipped; try again";
        }
        if (index <= pending.answeredIndex()) {
            return "entry " + index + " is executed already; to skip it, first start all members"
                    + " with hold-entries = " + index;
        }
        if (index > raft.commitIndex()) {
            return "entry " + index + " is not committed";
        }
        log.read(index, index, 1, entry);
        final int type = EntryFrame.type(entry, 0);
        final boolean isCommand =
                type == EntryType.COMMAND || type == EntryType.SESSION_COMMAND;
        final boolean hasTime = SessionEntry.isOne(type) || type == EntryType.DATE;
        return isCommand || withTimers && hasTime ? null : "entry " + index + " is no command";
    }

    /** Answers the request once its decision is committed, or its outcome is unknown. */
    public int answerIfDecided() {
        if (token == 0) {
            return 0;
        }
        final boolean isLeading = raft.role() == Role.LEADER && raft.term() == term;
        if (isLeading && raft.commitIndex() < decisionIndex) {
            return 0;
        }
        final long to = token;
        token = 0;
        if (isLeading) {
            pending.answerAdmin(to, decisionIndex, text("agreed by entry " + decisionIndex));
        } else {
            pending.refuse(to, Outcome.INDETERMINATE);
        }
        return 1;
    }

    private static UnsafeBuffer text(final String words) {
        return new UnsafeBuffer(words.getBytes(StandardCharsets.UTF_8));
    }
}
