package io.quorate.internal.shard;

import io.quorate.port.ClientHandler;
import java.util.concurrent.locks.Lock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * The frames that wait for one group of a node, up to a limit in bytes.
 *
 * <p>When the limit is reached, the node stops reading for a moment, so a burst waits in the
 * network's buffers and nothing is lost. If the group has not taken its frames by then, further
 * ones are dropped until it has: the other groups need their messages. Leaders and clients send
 * again what was dropped.
 *
 * <p>The group's thread calls {@link #drain} and {@link #hasFrames}. All other calls hold the lock.
 */
final class FrameBacklog {
    /** How long reading stops for a group; far below any election timeout. */
    static final long PAUSE_NS = 5_000_000;

    private final FrameQueue queue = new FrameQueue();
    private final Lock lock;
    private final int limitBytes;
    private final NanoClock clock;
    private boolean isFull;
    private boolean isDropping;
    private long fullSinceNs;

    FrameBacklog(final Lock lock, final int limitBytes, final NanoClock clock) {
        this.lock = lock;
        this.limitBytes = limitBytes;
        this.clock = clock;
    }

    /**
     * Adds a frame; {@code sender} is the client's number, or 0 if a member sent it.
     *
     * @return false if it was dropped
     */
    boolean add(final long sender, final DirectBuffer frame, final int offset, final int length) {
        if (isDropping) {
            return false;
        }
        queue.add(sender, frame, offset, length);
        if (!isFull && queue.addedBytes() > limitBytes) {
            isFull = true;
            fullSinceNs = clock.nanoTime();
        }
        return true;
    }

    /**
     * Returns whether the node should stop reading because this backlog is full. After a short
     * pause it returns false again, and frames are dropped instead.
     */
    boolean pausesReading() {
        if (isFull && !isDropping) {
            isDropping = clock.nanoTime() - fullSinceNs >= PAUSE_NS;
            return !isDropping;
        }
        return false;
    }

    boolean hasFrames() {
        return queue.hasFrames();
    }

    /** Passes up to {@code limit} frames to the handler; returns how many it has passed. */
    int drain(final ClientHandler handler, final int limit) {
        if (queue.isExchangeDue()) {
            lock.lock();
            try {
                queue.exchange();
                isFull = false;
                isDropping = false;
            } finally {
                lock.unlock();
            }
        }
        return queue.drain(handler, limit);
    }
}
