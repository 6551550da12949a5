package io.quorate.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A future that the client's thread completes, and for which that thread cannot wait: a call that
 * would wait for ever in a callback fails at once instead.
 */
final class ReplyFuture<T> extends CompletableFuture<T> {
    private final Supplier<Thread> completer;

    /** {@code completer} returns the thread that completes it; null if any may. */
    ReplyFuture(final Supplier<Thread> completer) {
        this.completer = completer;
    }

    /**
     * Completes this future on the executor, or on the calling thread if the executor rejects the
     * task, as after a shutdown.
     *
     * @param failure the exception to fail with; null for a success
     */
    void completeOn(final Executor executor, final T value, final Throwable failure) {
        final Runnable end =
                failure == null ? () -> complete(value) : () -> completeExceptionally(failure);
        try {
            executor.execute(end);
        } catch (final RejectedExecutionException e) {
            end.run();
        }
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new ReplyFuture<>(completer);
    }

    @Override
    public T join() {
        checkThread();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        checkThread();
        return super.get();
    }

    @Override
    public T get(final long timeout, final TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        checkThread();
        return super.get(timeout, unit);
    }

    private void checkThread() {
        if (!isDone() && completer.get() == Thread.currentThread()) {
            throw new IllegalStateException("a callback runs on the client's own thread, which"
                    + " cannot wait for another reply of this client; return that call's future to"
                    + " thenCompose, or set ClientBuilder.callbacks(executor)");
        }
    }
}
