package io.quorate.node.engine;

import java.util.concurrent.CompletableFuture;

/**
 * Something that the node's thread does for an operator, in one duty cycle or in many.
 *
 * @param <T> its result
 */
abstract class AdminTask<T> {
    final CompletableFuture<T> result = new CompletableFuture<>();
    boolean isDone;                              // not the future's, which its user may cancel

    /** Begins or continues the task. Called in each cycle until it has completed or failed. */
    protected abstract void poll();

    /** Completes or fails the task, as the node has stopped. It may not have begun. */
    protected abstract void onStopped();

    /**
     * Called when the task arrives while another of its class is under way.
     *
     * @return whether to queue this task; if not, it must complete itself
     */
    protected boolean waitsFor(final AdminTask<?> underWay) {
        return true;
    }

    /** Ends the task with its result. */
    protected final void complete(final T value) {
        isDone = true;
        result.complete(value);
    }

    /** Ends the task with an {@link IllegalStateException} that says why it was not done. */
    protected final void fail(final String reason) {
        isDone = true;
        result.completeExceptionally(new IllegalStateException(reason));
    }
}
