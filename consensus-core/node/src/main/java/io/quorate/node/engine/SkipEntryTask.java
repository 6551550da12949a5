package io.quorate.node.engine;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.node.Outcome;
import io.quorate.port.LogStorage;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.EntryType;
import io.quorate.wire.SessionEntry;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lets the cluster agree to skip an entry that stops every state machine, and completes once the
 * decision is committed. The decision takes no place among the commands that wait for their
 * replies, as the held entry may have filled them.
 */
final class SkipEntryTask extends AdminTask<OutgoingReply> {
    private final Raft raft;
    private final LogStorage log;
    private final PendingCommands pending;
    private final long index;
    private final boolean withTimers;
    private long decisionIndex;                  // 0 until it is appended
    private long term;

    /** Creates a task that skips that entry and, if asked to, the timers that expire with it. */
    SkipEntryTask(final Raft raft, final LogStorage log, final PendingCommands pending,
            final long index, final boolean withTimers) {
        this.raft = raft;
        this.log = log;
        this.pending = pending;
        this.index = index;
        this.withTimers = withTimers;
    }

    @Override
    protected boolean waitsFor(final AdminTask<?> underWay) {
        fail("another entry is being skipped; try again");
        return false;
    }

    @Override
    protected void poll() {
        if (decisionIndex == 0) {
            begin();
        } else if (raft.role() != Role.LEADER || raft.term() != term) {
            complete(OutgoingReply.of(Outcome.INDETERMINATE));
        } else if (raft.commitIndex() >= decisionIndex) {
            complete(OutgoingReply.of(Outcome.ANSWERED, decisionIndex,
                    "agreed by entry " + decisionIndex));
        }
    }

    private void begin() {
        if (raft.role() != Role.LEADER) {
            complete(OutgoingReply.of(Outcome.NOT_LEADER));
            return;
        }
        final String refusal = refusal();
        if (refusal != null) {
            fail(refusal);
            return;
        }
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[Long.BYTES + (withTimers ? 1 : 0)]);
        payload.putLong(0, index, LITTLE_ENDIAN);
        decisionIndex = raft.propose(EntryType.SKIP, payload, 0, payload.capacity());
        term = raft.term();
        if (decisionIndex < 0) {
            complete(OutgoingReply.of(Outcome.BACK_PRESSURED));
        }
    }

    private String refusal() {
        if (index <= pending.answeredIndex()) {
            return "entry " + index + " is executed already; to skip it, first start all members"
                    + " with hold-entries = " + index;
        }
        if (index > raft.commitIndex()) {
            return "entry " + index + " is not committed";
        }
        final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
        log.read(index, index, 1, entry);
        final int type = EntryFrame.type(entry, 0);
        final boolean isCommand =
                type == EntryType.COMMAND || type == EntryType.SESSION_COMMAND;
        return isCommand || withTimers && SessionEntry.hasStamp(type) ? null
                : "entry " + index + " is no command";
    }

    @Override
    protected void onStopped() {
        complete(OutgoingReply.of(Outcome.INDETERMINATE));
    }
}
