package io.quorate.node.replies;

import io.quorate.node.Outcome;
import io.quorate.node.counters.CounterValues;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.session.SessionTable;
import java.nio.charset.StandardCharsets;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Knows which request waits for which entry: a ring by index, from the entries that are applied to
 * those that were appended.
 * <pre>
 *         appliedIndex          commitIndex             lastTaken
 *   ───────────┼─────────────────────┼──────────────────────┼──────────
 *              │  answered when      │  answered if this    │
 *              │  applied            │  node keeps leading  │
 * </pre>
 * A request is answered as committed only if this node appended its entry in that entry's term.
 */
public final class PendingCommands {
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);
    private static final DirectBuffer NOT_KEPT = new UnsafeBuffer(("its reply was lost and not"
            + " kept, as sessions held all of session.replies; raise that")
            .getBytes(StandardCharsets.UTF_8));

    private final Raft raft;
    private final ResponseRouter router;
    private final CounterValues counters;
    private final long[] tokens;                 // 0 where no request waits
    private final long[] terms;
    private final int mask;
    private long answeredIndex;                  // no request waits for it, or for any before it
    private long lastTaken;
    private long termTaken;

    /** Creates a ring for that many entries that are appended and not yet applied. */
    public PendingCommands(final Raft raft, final ResponseRouter router,
            final CounterValues counters, final int maxUnapplied) {
        this.raft = raft;
        this.router = router;
        this.counters = counters;
        final int capacity = BitUtil.findNextPositivePowerOfTwo(maxUnapplied);
        tokens = new long[capacity];
        terms = new long[capacity];
        mask = capacity - 1;
        answeredIndex = raft.commitIndex();
        lastTaken = answeredIndex;
    }

    /** How many more entries can be waited for. */
    public int room() {
        return (int) (tokens.length - (raft.lastIndex() - answeredIndex));
    }

    /** Registers the request of an entry that this leader has just appended. */
    public void taken(final long index, final long token) {
        final int at = (int) index & mask;
        tokens[at] = token;
        terms[at] = raft.term();
        termTaken = raft.term();
        lastTaken = index;
    }

    /** No request waits for this entry, or for any before it. */
    public long answeredIndex() {
        return answeredIndex;
    }

    /** Answers an administrative request that an entry has carried out. */
    public void answerAdmin(final long token, final long index, final DirectBuffer words) {
        answer(token, Outcome.ANSWERED, index, words, words.capacity());
    }

    /** Refuses a command or a read. */
    public void refuse(final long token, final Outcome outcome) {
        refuse(token, outcome, NOTHING);
    }

    /** Refuses a command or a read, with a reason. */
    public void refuse(final long token, final Outcome outcome, final DirectBuffer why) {
        answer(token, outcome, 0, why, why.capacity());
    }

    /**
     * Answers the request that waits for an entry which was applied.
     *
     * @param outcome     its outcome
     * @param answerIndex the index at which its command was executed, which is lower for a
     *                    repetition
     * @param reply       holds the state machine's reply, from 0 on
     * @param length      of the reply, {@link SessionTable#TOO_LONG},
     *                    {@link SessionTable#NOT_KEPT} or {@link SessionTable#SKIPPED}
     */
    public void applied(final long index, final long term, final Outcome outcome,
            final long answerIndex, final DirectBuffer reply, final int length) {
        answeredIndex = index;
        if (index > lastTaken) {
            return;
        }
        final int at = (int) index & mask;
        final long token = tokens[at];
        tokens[at] = 0;
        if (token != 0 && terms[at] == term) {
            if (length >= 0) {
                answer(token, outcome, answerIndex, reply, length);
            } else if (length == SessionTable.TOO_LONG) {
                answer(token, Outcome.ANSWER_TOO_LONG, answerIndex, NOTHING, 0);
            } else if (length == SessionTable.NOT_KEPT) {
                answer(token, Outcome.ANSWER_TOO_LONG, answerIndex, NOT_KEPT, NOT_KEPT.capacity());
            } else {
                answer(token, Outcome.UNSUPPORTED, 0, NOTHING, 0);
            }
        } else if (token != 0) {
            answer(token, Outcome.INDETERMINATE, 0, NOTHING, 0);
        }
    }

    /** Sends replies now instead of at the end of the cycle. */
    public void flush() {
        router.flush();
    }

    /**
     * Answers the requests whose entries a snapshot has replaced. Their outcome is unknown here.
     */
    public void skippedTo(final long index) {
        for (long i = answeredIndex + 1; i <= Math.min(index, lastTaken); i++) {
            final long token = tokens[(int) i & mask];
            tokens[(int) i & mask] = 0;
            if (token != 0) {
                answer(token, Outcome.INDETERMINATE, 0, NOTHING, 0);
            }
        }
        answeredIndex = Math.max(answeredIndex, index);
    }

    /**
     * After the end of its leadership, answers the requests whose entries may or may not be
     * committed.
     */
    public int answerInDoubt() {
        final long committed = Math.max(answeredIndex, raft.commitIndex());
        if (lastTaken <= committed || raft.role() == Role.LEADER && raft.term() == termTaken) {
            return 0;
        }
        int settled = 0;
        for (long index = committed + 1; index <= lastTaken; index++) {
            final long token = tokens[(int) index & mask];
            tokens[(int) index & mask] = 0;
            if (token != 0) {
                answer(token, Outcome.INDETERMINATE, 0, NOTHING, 0);
                settled++;
            }
        }
        lastTaken = committed;
        return settled;
    }

    private void answer(final long token, final Outcome outcome, final long index,
            final DirectBuffer reply, final int length) {
        counters.countAnswer(outcome);
        router.answer(token, outcome, raft.condition().reachableLeader(), index, reply, length);
    }
}
