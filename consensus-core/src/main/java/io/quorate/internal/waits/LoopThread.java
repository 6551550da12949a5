package io.quorate.internal.waits;

/**
 * Records which thread runs the duty cycles of a member or a client. A thread that never does
 * anything else enters once and does not leave. Allocates nothing.
 */
public final class LoopThread {
    private volatile Thread thread;              // that entered last; null before
    private int depth;                           // only that thread uses it

    /** Marks the calling thread as inside the loop; returns whether the thread has changed. */
    public boolean enter() {
        depth++;
        if (isCurrent(true)) {
            return false;
        }
        thread = Thread.currentThread();
        return true;
    }

    /** Undoes one {@link #enter}. */
    public void leave() {
        depth--;
    }

    /** Expects the calling thread to run the loop, unless another one enters it. */
    public void expect() {
        thread = Thread.currentThread();
    }

    /** Stops expecting the calling thread to run the loop. */
    public void release() {
        if (isCurrent(true)) {
            thread = null;
        }
    }

    /** Whether the calling thread is inside the loop or, if that counts, was the last to be. */
    public boolean isCurrent(final boolean orRanLast) {
        return thread == Thread.currentThread() && (orRanLast || depth > 0);
    }
}
