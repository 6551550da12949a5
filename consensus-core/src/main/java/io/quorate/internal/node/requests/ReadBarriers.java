package io.quorate.internal.node.requests;

import io.quorate.node.ReadLevel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;

/**
 * Tells other threads when they may read the state themselves. A barrier is confirmed like a read,
 * but has no query, and it outlasts a change of leader.
 * <pre>
 *   posted ──► unasked ──► confirming ──► committing ──► complete
 *                 ▲ another leader ┘      until the store was offered a checkpoint
 * </pre>
 */
public final class ReadBarriers {
    private static final long LEADERLESS_SECONDS = 30;

    private final ManyToOneConcurrentLinkedQueue<Barrier> posted =
            new ManyToOneConcurrentLinkedQueue<>();
    private final Deque<Barrier> unasked = new ArrayDeque<>();
    private final Deque<Barrier> confirming = new ArrayDeque<>();
    private final Deque<Barrier> committing = new ArrayDeque<>();
    private final PendingReads reads;
    private long epoch;
    private volatile boolean isStopped;

    private static final class Barrier {
        private final CompletableFuture<Long> result = new CompletableFuture<>();
        private final ReadLevel level;
        private long sinceNs;
        private long number;                             // of its read
        private long index;                              // that the state must have

        Barrier(final ReadLevel level) {
            this.level = level;
        }

        void fail(final String reason) {
            result.completeExceptionally(new IllegalStateException(reason));
        }
    }

    ReadBarriers(final PendingReads reads) {
        this.reads = reads;
    }

    /** Any thread: adds a barrier, whose future gets the index that the state has reached. */
    public CompletableFuture<Long> post(final ReadLevel level) {
        final Barrier barrier = new Barrier(level);
        posted.offer(barrier);
        if (isStopped) {
            stopPosted();
        }
        return barrier.result;
    }

    public boolean hasNews() {
        return !posted.isEmpty();
    }

    /**
     * Moves the barriers on; returns the work done. Call it while the state is whole.
     *
     * @param visibleIndex the last entry that other threads can see
     */
    public int poll(final long appliedIndex, final long visibleIndex, final long nowNs) {
        if (posted.isEmpty() && unasked.isEmpty() && confirming.isEmpty() && committing.isEmpty()) {
            return 0;
        }
        int work = 0;
        for (Barrier barrier = posted.poll(); barrier != null; barrier = posted.poll()) {
            barrier.sinceNs = nowNs;
            barrier.index = appliedIndex;
            (reads.isFree(barrier.level) ? committing : unasked).add(barrier);
        }
        if (epoch != reads.epoch()) {
            epoch = reads.epoch();
            while (!confirming.isEmpty()) {
                confirming.peekLast().sinceNs = nowNs;
                unasked.addFirst(confirming.removeLast());
            }
        }
        while (!confirming.isEmpty() && reads.isReleased(confirming.peek().number)) {
            confirming.peek().index = appliedIndex;
            committing.add(confirming.remove());
        }
        for (; !unasked.isEmpty() && ask(unasked.peek(), nowNs); work++) {
            unasked.remove();
        }
        for (; !committing.isEmpty() && committing.peek().index <= visibleIndex; work++) {
            if (reads.isSilenced()) {
                committing.remove().fail("this member's state differs from that of the majority;"
                        + " see explain()");
            } else {
                committing.remove().result.complete(visibleIndex);
            }
        }
        return work;
    }

    /** Returns false if the barrier must go on waiting for a leader. */
    private boolean ask(final Barrier barrier, final long nowNs) {
        barrier.number = reads.join(barrier.level);
        if (barrier.number >= 0) {
            confirming.add(barrier);
        } else if (nowNs - barrier.sinceNs > TimeUnit.SECONDS.toNanos(LEADERLESS_SECONDS)) {
            barrier.fail("this member has had no leader for " + LEADERLESS_SECONDS + " s, or is"
                    + " not a member any more, so its state may be old; see explain()");
        }
        return barrier.number >= 0 || barrier.result.isDone();
    }

    /** Fails all barriers, as the node has stopped. */
    public synchronized void stop() {
        isStopped = true;
        while (!unasked.isEmpty() || !confirming.isEmpty() || !committing.isEmpty()) {
            posted.offer((!unasked.isEmpty() ? unasked
                    : !confirming.isEmpty() ? confirming : committing).remove());
        }
        stopPosted();
    }

    private synchronized void stopPosted() {
        for (Barrier barrier = posted.poll(); barrier != null; barrier = posted.poll()) {
            barrier.fail("this member has stopped");
        }
    }
}
