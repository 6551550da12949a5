package io.quorate.internal.node.requests;

import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.ReplyBuffer;
import io.quorate.internal.node.replies.ReplyOutbox;
import io.quorate.internal.node.replies.RequesterIds;
import io.quorate.internal.node.replies.ResponseRouter;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.Reads;
import io.quorate.node.ApplyException;
import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.port.SenderListener;
import io.quorate.port.StateMachine;
import io.quorate.port.Transport;
import io.quorate.raft.Role;
import io.quorate.security.TrustedKey;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.ExpandableRingBuffer.MessageConsumer;
import org.agrona.MutableDirectBuffer;

/**
 * Answers reads. A read that needs no confirmation is answered in the same cycle, but after the
 * transport's poll, in which the member cannot be lent. The others wait, in order,
 * until they are confirmed and the entries that they must see are applied.
 * <pre>
 *   local, bounded and fresh, by a lease ──────────────────────────────► StateMachine.query
 *   linearizable, and all others ──► │ number │ number │ ... waiting ──►        "
 * </pre>
 * The queue is limited, and refuses reads beyond that. When term, role or leader change, all
 * waiting reads are refused, and the reply names the leader to retry with. So are those of a
 * follower whose log does not list it as a member, because a leader stops answering a removed
 * member without saying so.
 *
 * <p>No client holds up that queue. A read whose reply could not leave at once moves to its
 * client's backlog in the {@link ReplyOutbox}, and the backlogs take turns.
 *
 * <p><b>Lease reads depend on a watched clock.</b> A leader holds a lease while the newest round
 * that a quorum acknowledged was sent less than 90 % of the promise ago. The 10 % cover clocks
 * whose rates are wrong by 4 % on either side, and a suspend too short to notice. There is no lease
 * while the newest configuration is uncommitted, nor for the rest of a term in which the leader
 * ordered a transfer. The monotonic clock stops while a machine is suspended, so the wall clock is
 * compared with it ({@code SuspendDetector}). A wall clock that is set back during the suspend
 * hides it. {@code LeaseTest} shows both sides of the bound. A hypervisor may stop both clocks,
 * which nothing in the guest can notice. So a leader asks for promises only on proven bare metal,
 * or on the operator's word ({@code LeaseClockGuard}).
 *
 * <p><b>Bounded reads count from the question.</b> A bounded read is answered locally if a
 * read-index request or a round of this node was confirmed, and sent less than
 * {@code read.staleness} ago. Counting from the receipt of a leader's message would be wrong: the
 * message may have waited longer than the bound.
 */
public final class PendingReads {
    /** Of replies to new reads in one cycle, and to deferred ones, so that no heartbeat waits. */
    private static final long CYCLE_BYTES = 4 << 20;
    private static final int REQUESTER = 0;              // the head of a query that waits
    private static final int CORRELATION = 8;
    private static final int NUMBER = 16;
    private static final int HEAD_LENGTH = 24;
    private static final int QUEUE_BYTES = 4 << 10;      // initial size, small enough for a cache
    // the ring takes records of an eighth of its size
    private static final int MESSAGES_PER_RING = 8;

    private final Raft raft;
    private final Reads reads;
    private final StateMachine stateMachine;
    private final SenderListener senders;                // null if the state machine is none
    private final Transport transport;
    private final ResponseRouter router;
    private final OutgoingReply answer = new OutgoingReply();
    private final CounterValues counters;
    private final SuspendDetector watch;
    private final long stalenessNs;
    private final Loan loan;
    private final ExpandableRingBuffer waiting;
    private final ExpandableRingBuffer free;             // need no confirmation: their number is 0
    private final MessageConsumer onReleased = this::onReleased;
    private final MessageConsumer onRefused = refusing(Outcome.NOT_LEADER);
    private final MessageConsumer onBusy = refusing(Outcome.BACK_PRESSURED);
    private final ExpandableArrayBuffer record = new ExpandableArrayBuffer();
    private final LongPollQueries held;
    private final ReadGate gate = new ReadGate();
    private final int maxReplyLength;
    private ReplyBuffer reply;                           // null until a query needs it
    private long appliedIndex;
    private boolean isWhole;                             // false while a snapshot is restored
    private long epoch;
    private long waitingReads;
    private long waitingBytes;
    private long repliedBytes;                           // since the current queue's turn began
    private boolean hasAnswered;                         // in that turn
    private boolean isInQuery;
    private boolean areAbandoned;
    private long requester;                              // of the read that is being answered
    private long correlation;

    /** What a query has been through. It waits for a change, and for room, once at most. */
    private enum Stage {
        NEW, WOKEN, DEFERRED
    }

    PendingReads(final NodeDescription node, final Raft raft, final ResponseRouter router,
            final Loan loan) {
        final Clocks clocks = node.clocks;
        final IngressConfig limits = node.limits;
        this.raft = raft;
        this.router = router;
        this.loan = loan;
        transport = node.transport;
        stateMachine = node.stateMachine;
        senders = stateMachine.ability(SenderListener.class);
        counters = node.counters.values();
        held = new LongPollQueries(stateMachine, clocks.monotonic());
        stalenessNs = limits.stalenessNs();
        reads = raft.reads();
        watch = new SuspendDetector(clocks, reads, gate, node.config.electionTimeoutNsMin());
        epoch = reads.epoch();
        final int capacity = Math.max(limits.ringBytes(), BitUtil.findNextPositivePowerOfTwo(
                MESSAGES_PER_RING * (limits.maxCommandLength() + HEAD_LENGTH)));
        waiting = new ExpandableRingBuffer(QUEUE_BYTES, capacity, true);
        free = new ExpandableRingBuffer(QUEUE_BYTES, capacity, true);
        maxReplyLength = limits.maxReplyLength();
    }

    /**
     * Answers a read or queues it. The query's bytes are not needed after this returns.
     *
     * @param level how current the answer must be; null if that is unknown here
     */
    void onRead(final long who, final long number, final ReadLevel level,
            final DirectBuffer query, final int offset, final int length) {
        answerTo(who, number);
        if (level == null) {
            refuse(Outcome.UNSUPPORTED);
        } else if (isSilenced()) {
            refuse(Outcome.NOT_LEADER);
        } else if (!isWhole && level == ReadLevel.LOCAL) {
            refuse(Outcome.BACK_PRESSURED);
        } else if (isWhole && isFree(level)) {
            enqueue(free, 0, query, offset, length);
        } else {
            refuseOutdated();
            answerTo(who, number);
            wait(level, query, offset, length);
        }
    }

    private void answerTo(final long who, final long number) {
        requester = who;
        correlation = number;
    }

    /** Returns the detector that notices when the machine was suspended. */
    public SuspendDetector watch() {
        return watch;
    }

    /** Whether a read of that level can be answered without confirmation. */
    boolean isFree(final ReadLevel level) {
        return switch (level) {
            case LOCAL -> true;
            case BOUNDED -> gate.isFresh(watch.nanoTime(), stalenessNs);
            case LEASE -> appliedIndex >= reads.leaseIndex() && reads.holdsLease(watch.nanoTime());
            case LINEARIZABLE -> false;
        };
    }

    private void wait(final ReadLevel level, final DirectBuffer query, final int offset,
            final int length) {
        final long number = reads.join(level == ReadLevel.LEASE);
        if (number < 0) {
            refuse(Outcome.NOT_LEADER);
            return;
        }
        enqueue(waiting, number, query, offset, length);
        if (level == ReadLevel.LEASE && raft.role() == Role.LEADER) {
            counters.increment(NodeCounter.LEASE_MISSED);
        }
    }

    private void enqueue(final ExpandableRingBuffer queue, final long number,
            final DirectBuffer query, final int offset, final int length) {
        record.putLong(REQUESTER, requester);
        record.putLong(CORRELATION, correlation);
        record.putLong(NUMBER, number);
        record.putBytes(HEAD_LENGTH, query, offset, length);
        if (!queue.append(record, 0, HEAD_LENGTH + length)) {
            refuse(Outcome.BACK_PRESSURED);
            return;
        }
        waitingReads++;
        waitingBytes += length + IngressConfig.READ_OVERHEAD;
    }

    /** Returns the span in which the numbers of {@link #join} count; see {@link Reads#epoch}. */
    long epoch() {
        refuseOutdated();
        return epoch;
    }

    /** Asks to confirm a read without a query; returns its number, or less than 0 if nobody can. */
    long join(final ReadLevel level) {
        return isExcludedFollower() ? Raft.NOT_LEADER : reads.join(level == ReadLevel.LEASE);
    }

    /** Whether that read is confirmed, and the entries that it must see are applied. */
    boolean isReleased(final long number) {
        return number <= gate.released();
    }

    /**
     * Makes the next cycle refuse the reads that need no confirmation. They have waited through a
     * long call on a follower, so their clients have asked others, and they may be slow too.
     */
    public void onAbandoned() {
        areAbandoned = true;
    }

    /** Returns the requester whose query the state machine is running, if any. */
    long runningFor() {
        return isInQuery ? requester : RequesterIds.NOBODY;
    }

    /** The correlation id of that query. */
    long runningCorrelation() {
        return correlation;
    }

    /**
     * Answers reads that are confirmed and whose entries are applied.
     *
     * @param isMachineWhole false while a snapshot is restored; no read is answered then
     * @param limit          the largest number of reads to answer
     * @return how many reads were answered or refused
     */
    public int answerReads(final long applied, final boolean isMachineWhole, final int limit) {
        appliedIndex = applied;
        isWhole = isMachineWhole;
        final int refused = refuseOutdated();
        if (!isWhole || areAbandoned) {
            areAbandoned = false;
            return (isWhole ? 1 : 0) + refused + free.consume(onBusy, Integer.MAX_VALUE);
        }
        gate.update(reads, applied);
        loan.beginBatch();
        repliedBytes = 0;
        int work = refused + answerDeferred(limit);
        repliedBytes = 0;
        hasAnswered = false;
        work += free.consume(onReleased, Integer.MAX_VALUE);
        hasAnswered = false;
        work += waiting.consume(onReleased, limit);
        return work + answerHeld(limit);
    }

    private int answerDeferred(final int limit) {
        for (int count = 0; count < limit; count++) {
            final ReplyOutbox.Query query =
                    repliedBytes < CYCLE_BYTES && !(count > 0 && loan.isOverdue())
                            ? router.outbox.nextQuery() : null;
            if (query == null) {
                return count;
            }
            answerTo(query.requester(), query.correlation());
            answer(query.bytes(), 0, query.bytes().capacity(), Stage.DEFERRED);
        }
        return limit;
    }

    private int answerHeld(final int limit) {
        for (int count = 0; count < limit; count++) {
            final LongPollQueries.Query query = count > 0 && loan.isOverdue() ? null : held.poll();
            if (query == null) {
                return count;
            }
            answerTo(query.requester(), query.correlation());
            answer(query.bytes(), 0, query.bytes().capacity(), Stage.WOKEN);
        }
        return limit;
    }

    /** Returns when the next held query times out, or {@code otherwiseNs} if that is earlier. */
    public long nextDeadlineNs(final long otherwiseNs) {
        return held.nextDeadlineNs(otherwiseNs);
    }

    private boolean onReleased(final MutableDirectBuffer buffer, final int offset,
            final int length, final int headOffset) {
        if (!isReleased(buffer.getLong(offset + NUMBER)) || hasAnswered && loan.isOverdue()) {
            return false;
        }
        hasAnswered = true;
        remove(buffer, offset, length);
        answer(buffer, offset + HEAD_LENGTH, length - HEAD_LENGTH, Stage.NEW);
        return true;
    }

    /**
     * Stops counting a queued read as waiting, and makes its requester the receiver of the next
     * answer.
     */
    private void remove(final DirectBuffer buffer, final int offset, final int length) {
        waitingReads--;
        waitingBytes -= length - HEAD_LENGTH + IngressConfig.READ_OVERHEAD;
        answerTo(buffer.getLong(offset + REQUESTER), buffer.getLong(offset + CORRELATION));
    }

    /** Returns the bytes of the waiting reads, as the circuit breakers count them. */
    long bytes() {
        return waitingBytes;
    }

    /** Reads that are not yet answered. */
    public long waiting() {
        return waitingReads;
    }

    /** Refuses the waiting reads if no confirmation can be expected for them any more. */
    private int refuseOutdated() {
        if (reads.epoch() != epoch) {
            epoch = reads.epoch();
            gate.nextEpoch();
        } else if (waitingReads == 0 || !isExcludedFollower()) {
            return 0;
        }
        return waiting.consume(onRefused, Integer.MAX_VALUE);
    }

    /** Whether this member's state must not be read, because it differs from the majority's. */
    boolean isSilenced() {
        return raft.comparison().isSilenced();
    }

    private boolean isExcludedFollower() {
        return raft.role() == Role.FOLLOWER && raft.membership().excludesSelf();
    }

    private MessageConsumer refusing(final Outcome outcome) {
        return (buffer, offset, length, headOffset) -> {
            remove(buffer, offset, length);
            refuse(outcome);
            return true;
        };
    }

    private void refuse(final Outcome outcome) {
        send(answer.set(outcome));
    }

    private void answer(final DirectBuffer query, final int offset, final int length,
            final Stage stage) {
        if (isSilenced()) {
            refuse(Outcome.NOT_LEADER);
            return;
        } else if (reply == null) {
            reply = new ReplyBuffer(maxReplyLength, 0);
        }
        final int replied;
        try {
            if (senders != null) {
                senders.onSender(senderName());
            }
            if (stage == Stage.NEW && held.hold(requester, correlation, query, offset, length)
                    || stage != Stage.DEFERRED && defers(query, offset, length)) {
                return;
            }
            replied = call(query, offset, length);
        } catch (final InternalError e) {                // a page of a mapped file that is gone
            throw e;
        } catch (final Throwable reason) {        // a read changes nothing, so only this read fails
            fail(describeThrown(reason));
            return;
        }
        if (replied >= 0 && replied <= maxReplyLength) {
            repliedBytes += replied;
            send(answer.set(Outcome.ANSWERED, appliedIndex, reply, replied));
        } else if (replied == StateMachine.NO_QUERIES) {
            refuse(Outcome.UNSUPPORTED);
        } else {
            fail(describeLength(replied, maxReplyLength));
        }
    }

    private int call(final DirectBuffer query, final int offset, final int length) {
        isInQuery = true;
        loan.begin(Loan.Call.QUERY);
        try {
            return stateMachine.query(query, offset, length, reply);
        } finally {
            loan.end();
            isInQuery = false;
        }
    }

    /** Puts the query off, or refuses it, unless its reply could leave at once. */
    private boolean defers(final DirectBuffer query, final int offset, final int length) {
        if (repliedBytes < CYCLE_BYTES && !router.outbox.hasBacklog(requester)) {
            return false;
        }
        if (!router.outbox.defer(requester, correlation, query, offset, length)) {
            refuse(Outcome.BACK_PRESSURED);
        }
        return true;
    }

    /** Returns the name of the current query's sender, from the key of its connection. */
    private String senderName() {
        if (RequesterIds.isSubmitter(requester)) {
            return SenderListener.MEMBER;
        }
        final TrustedKey key = transport.clientKey(requester);
        return key == null ? SenderListener.UNKNOWN : key.name();
    }

    private void fail(final String why) {
        if (reply.hasGrown()) {
            reply = null;
        }
        send(OutgoingReply.refused(why));
    }

    private void send(final OutgoingReply outgoing) {
        router.send(requester, correlation, raft.leaderId(), outgoing);
    }

    /** Returns the error text for a query in which the state machine threw {@code reason}. */
    private static String describeThrown(final Throwable reason) {
        final StackTraceElement[] trace = reason.getStackTrace();
        return "the state machine threw " + ApplyException.describe(reason)
                + (trace.length == 0 ? "" : " at " + trace[0]) + " during a query";
    }

    /** Returns the error text for a reply length that is negative or above {@code longest}. */
    private static String describeLength(final int length, final int longest) {
        return length < 0
                ? "the state machine returned " + length + ", which is not a valid reply length"
                : "the reply has " + length + " bytes, which exceeds max-reply (" + longest
                        + "): ask for less, or raise max-reply";
    }

    /**
     * Reads the monotonic clock, and notices when the machine was suspended. The monotonic clock
     * stops then, so a leader would trust a lease that has expired. The wall clock goes on. If it
     * gets ahead, leases and the age of the state are given up. A paused virtual machine may stop
     * both clocks, which nothing inside it can notice; see {@code lease.trust-clock}.
     */
    public static final class SuspendDetector {
        private static final long NS_PER_MS = 1_000_000;
        private static final long TOLERANCE_NS_MIN = 2 * NS_PER_MS;
        private static final int TOLERANCES_PER_SPAN = 50;

        private final Clocks clocks;
        private final Reads reads;
        private final ReadGate gate;
        private final long toleranceNs;
        private long aheadNs;                     // wall clock minus monotonic clock, at the lowest

        /**
         * Creates a detector that notices a suspension of a fiftieth of that span, and of 2 ms at
         * least.
         *
         * @param spanNs the shortest timeout that depends on the clock
         */
        SuspendDetector(final Clocks clocks, final Reads reads, final ReadGate gate,
                final long spanNs) {
            this.clocks = clocks;
            this.reads = reads;
            this.gate = gate;
            toleranceNs = Math.max(TOLERANCE_NS_MIN, spanNs / TOLERANCES_PER_SPAN);
            aheadNs = clocks.wall().time() * NS_PER_MS - clocks.monotonic().nanoTime();
        }

        /** Reads the monotonic clock, and checks whether the host was suspended. */
        long nanoTime() {
            final long nowNs = clocks.monotonic().nanoTime();
            checkForSuspend(nowNs);
            return nowNs;
        }

        /**
         * Checks whether the host was suspended, by comparing the wall clock with {@code nowNs}, a
         * fresh reading of the monotonic clock.
         */
        public void checkForSuspend(final long nowNs) {
            final long nextNs = clocks.wall().time() * NS_PER_MS - nowNs;      // both may overflow
            if (nextNs - aheadNs > toleranceNs) {
                reads.distrustClock();
                gate.distrustClock(nowNs);
                aheadNs = nextNs;
            } else if (nextNs - aheadNs < 0) {
                aheadNs = nextNs;
            }
        }
    }

    /**
     * Releases confirmed reads once the entries that they must see are applied. While one group of
     * reads waits for the state machine, later ones gather in a second group. So a read index that
     * keeps rising does not delay the first group.
     */
    static final class ReadGate {
        private long released;               // reads up to this number may be answered
        private long first;                  // and up to this one, once firstIndex is applied
        private long firstIndex;
        private long firstAsOfNs;
        private long seen;                   // confirmed; those above first are the second group
        private long secondIndex;
        private long secondAsOfNs;
        private boolean isCurrent;           // whether currentAsOfNs can be trusted
        private long currentAsOfNs;
        private boolean hasSlept;            // the machine was suspended, at trustedFromNs
        private long trustedFromNs;

        /**
         * Discards the read confirmations after a change of leader; the state's age stays known.
         */
        void nextEpoch() {
            released = 0;
            first = 0;
            seen = 0;
        }

        /** Updates which reads may be answered, from the confirmed reads and the applied index. */
        void update(final Reads reads, final long appliedIndex) {
            if (reads.confirmed() > seen) {
                seen = reads.confirmed();
                secondIndex = reads.readIndex();
                secondAsOfNs = reads.currentAsOfNs();
            }
            if (first > released && appliedIndex >= firstIndex) {
                release();
            }
            if (first <= released && seen > first) {
                first = seen;
                firstIndex = secondIndex;
                firstAsOfNs = secondAsOfNs;
                if (appliedIndex >= firstIndex) {
                    release();
                }
            }
        }

        private void release() {
            released = first;
            currentAsOfNs = firstAsOfNs;
            isCurrent = !hasSlept || firstAsOfNs - trustedFromNs >= 0;
        }

        /** Returns the number of the last read that may be answered. */
        long released() {
            return released;
        }

        /**
         * Whether the state is at most {@code stalenessNs} behind what the cluster has committed.
         */
        boolean isFresh(final long nowNs, final long stalenessNs) {
            return isCurrent && nowNs - currentAsOfNs <= stalenessNs;
        }

        /**
         * Treats the state's age as unknown until a later confirmation, as the host was suspended.
         */
        void distrustClock(final long nowNs) {
            isCurrent = false;
            hasSlept = true;
            trustedFromNs = nowNs;
        }
    }
}
