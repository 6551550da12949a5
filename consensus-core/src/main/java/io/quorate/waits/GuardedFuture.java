package io.quorate.waits;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that asks a {@link WaitGuard} before it blocks, as do the futures derived from it. */
public final class GuardedFuture<T> extends CompletableFuture<T> {
    private final WaitGuard guard;

    public GuardedFuture(final WaitGuard guard) {
        this.guard = guard;
    }

    /** Returns a guarded future that ends as {@code source} does. */
    @SuppressWarnings("FutureReturnValueIgnored")        // the copy gets the failure
    public static <T> CompletableFuture<T> of(final CompletableFuture<T> source,
            final WaitGuard guard) {
        final GuardedFuture<T> copy = new GuardedFuture<>(guard);
        source.whenComplete((value, failure) -> copy.completeOn(Runnable::run, value, failure));
        return copy;
    }

    /**
     * Completes this future on the executor, or on the calling thread if the executor rejects the
     * task, as after a shutdown.
     *
     * @param failure the exception to fail with; null for a success
     */
    public void completeOn(final Executor executor, final T value, final Throwable failure) {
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
        return new GuardedFuture<>(guard);
    }

    @Override
    public T join() {
        guard.check(this::isDone);
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        guard.check(this::isDoneOrInterrupted);
        return super.get();
    }

    @Override
    public T get(final long timeout, final TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        final long deadlineNs = System.nanoTime() + Math.max(0, unit.toNanos(timeout));
        guard.check(() -> isDoneOrInterrupted() || deadlineNs - System.nanoTime() <= 0);
        return super.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private boolean isDoneOrInterrupted() {
        return isDone() || Thread.currentThread().isInterrupted();
    }
}
