package io.quorate.node.engine;

import io.quorate.WaitingIdleStrategy;
import io.quorate.port.Liveness;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.Raft;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Decides how long the node's thread may wait for its transport: until the next deadline. It does
 * not wait while a request is queued, or while the disk does something whose end wakes nobody.
 *
 * <p>No wake-up of a sync is lost: the sync thread raises the durable index before it looks whether
 * this thread waits, and this thread says that it waits before it reads that index.
 */
public final class IdleWaitPolicy {

    private final Storage storage;
    private final Raft raft;
    private final RequestPipeline pipeline;
    private final LongSupplier untilDeadlineNs;
    private boolean isWokenBySyncs;
    private long publishedIndex;

    public IdleWaitPolicy(final Storage storage, final Raft raft, final RequestPipeline pipeline,
            final LongSupplier untilDeadlineNs) {
        this.storage = storage;
        this.raft = raft;
        this.pipeline = pipeline;
        this.untilDeadlineNs = untilDeadlineNs;
    }

    /** Creates an idle strategy that waits. */
    public IdleStrategy strategy(final Transport transport, final Liveness liveness,
            final IdleStrategy otherwise) {
        final WaitingIdleStrategy idle =
                new WaitingIdleStrategy(transport, this::lengthNs, otherwise);
        wakeBy(idle::wake, liveness);
        return idle;
    }

    /**
     * Sets the action that wakes the node's thread after a submission, a lost connection or a
     * finished sync.
     */
    public void wakeBy(final Runnable waker, final Liveness liveness) {
        pipeline.submitters.wakeBy(waker);
        liveness.wakeBy(waker);
        isWokenBySyncs = storage.log().wakeBy(waker);
    }

    /** Records the last index that this cycle hands to the disk. */
    public void onPublishing() {
        publishedIndex = raft.lastIndex();
    }

    /**
     * Returns how long the thread may wait if no message or request arrives; 0 while there is work.
     */
    public long lengthNs() {
        final boolean isBusy = !pipeline.ingress.isEmpty() || !storage.votes().isDurable()
                || raft.durableIndex() < raft.lastIndex() && !isSyncAwaited();
        return isBusy ? 0 : untilDeadlineNs.getAsLong();
    }

    /** Whether the thread can sleep until the running disk sync wakes it. */
    private boolean isSyncAwaited() {
        return isWokenBySyncs && publishedIndex == raft.lastIndex()
                && storage.log().durableIndex() == raft.durableIndex();
    }
}
