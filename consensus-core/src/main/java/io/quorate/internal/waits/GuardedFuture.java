package io.quorate.internal.waits;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The future of a call, which asks a {@link WaitGuard} before it blocks. So do the futures derived
 * from it, until the call has ended; what is left then is the application's own work.
 */
public final class GuardedFuture<T> extends CompletableFuture<T> {
    private final WaitGuard guard;
    private volatile BooleanSupplier hasCallEnded = this::isDone;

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
        final GuardedFuture<U> derived = new GuardedFuture<>(guard);
        derived.hasCallEnded = hasCallEnded;
        return derived;
    }

    /** Stays guarded if {@code next} returns the future of another call. */
    @Override
    public <U> CompletableFuture<U> thenCompose(
            final Function<? super T, ? extends CompletionStage<U>> next) {
        Objects.requireNonNull(next);
        final AtomicBoolean isOwnWork = new AtomicBoolean();
        final GuardedFuture<U> composed = (GuardedFuture<U>) super.<U>thenCompose(value -> {
            final CompletionStage<U> stage = next.apply(value);
            isOwnWork.set(!(stage instanceof GuardedFuture<?> call)
                    || call.hasCallEnded.getAsBoolean());
            return stage;
        });
        composed.hasCallEnded = () -> isOwnWork.get() || composed.isDone();
        return composed;
    }

    @Override
    public T join() {
        guard.check(this::needsNoCall);
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        guard.check(this::mayBlock);
        return super.get();
    }

    @Override
    public T get(final long timeout, final TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        final long deadlineNs = System.nanoTime() + Math.max(0, unit.toNanos(timeout));
        guard.check(() -> mayBlock() || deadlineNs - System.nanoTime() <= 0);
        return super.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private boolean mayBlock() {
        return needsNoCall() || Thread.currentThread().isInterrupted();
    }

    private boolean needsNoCall() {
        return isDone() || hasCallEnded.getAsBoolean();
    }
}
