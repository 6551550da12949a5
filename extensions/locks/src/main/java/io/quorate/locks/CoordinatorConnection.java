package io.quorate.locks;

import io.quorate.client.QuorateClient;
import io.quorate.internal.calls.HeldCommands;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.waits.WaitGuard;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.security.Right;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends requests to the coordinator until they are answered, or no longer wanted. Its monitor
 * guards all of a session: callers hold it, and answers and timers take it.
 *
 * <p>Queries are bounded reads, which cost no heartbeat round and still notice a member that is cut
 * off. Each names the newest version that this connection has seen. A member that is behind it is
 * asked by a linearizable read instead, so no answer is older than an earlier one.
 */
class CoordinatorConnection {
    static final String NO_COORDINATOR = "the members do not support sessions and locks; run this"
            + " build's \"quorate node\", or launch them with Coordinator.around(stateMachine)";
    static final String CLIENT_CLOSED = "the client is closed";
    static final String REPLACED = "a different cluster now answers at the members' addresses, for"
            + " example after a restore from a backup; connect a new client";
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long THREAD_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    final Scheduler scheduler;
    final WaitGuard guard;
    private final QuorateClient client;
    private final long waitMs;
    private long seen;
    private Right missingRight;

    CoordinatorConnection(final QuorateClient client, final Scheduler scheduler) {
        this.client = client;
        this.scheduler = scheduler;
        guard = client.calls().guard();
        waitMs = client.responseTimeout().toMillis() / 4 * 3;
    }

    /**
     * Submits a command, and retries while {@code isWanted} holds. It may be executed more than
     * once.
     */
    void command(final CoordinatorRequest request, final BooleanSupplier isWanted,
            final Consumer<CoordinatorResponse> onResponse) {
        command(request, isWanted, () -> command(request, isWanted, onResponse), onResponse);
    }

    /** Submits a command, and runs {@code again} if it gets no answer and is still wanted. */
    void command(final CoordinatorRequest request, final BooleanSupplier isWanted,
            final Runnable again, final Consumer<CoordinatorResponse> onResponse) {
        final Consumer<Reply> onReply = handler(isWanted, again, onResponse);
        if (request.op() == Opcode.KEEP_ALIVE || request.op() == Opcode.OPEN) {
            client.calls().submitUrgent(request.encode(), onReply);
        } else {                                 // a release must not overtake what its lock guards
            HeldCommands.after(client.calls(), () -> client.submit(request.encode(), onReply));
        }
    }

    /** Sends a query, and retries while {@code isWanted} holds. */
    void query(final CoordinatorRequest request, final BooleanSupplier isWanted,
            final Consumer<CoordinatorResponse> onResponse) {
        client.calls().readInBackground(ReadLevel.BOUNDED, request.withSeen(seen).encode(),
                handler(isWanted, () -> query(request, isWanted, onResponse), response -> {
                    if (response.status() == ResponseStatus.BEHIND) {
                        catchUp(request, isWanted, onResponse);
                    } else {
                        onResponse.accept(response);
                    }
                }));
    }

    private void catchUp(final CoordinatorRequest request, final BooleanSupplier isWanted,
            final Consumer<CoordinatorResponse> onResponse) {
        final long seenBefore = seen;
        client.calls().readInBackground(ReadLevel.LINEARIZABLE, request.encode(),
                handler(isWanted, () -> query(request, isWanted, onResponse), response -> {
                    if (response.version() < seenBefore) {
                        seen = response.version();       // what was seen is of a lost history
                    }
                    onResponse.accept(response);
                }));
    }

    /** Repeats a blocking query until the response is a failure or satisfies {@code hasNews}. */
    void await(final CoordinatorRequest request, final Predicate<CoordinatorResponse> hasNews,
            final BooleanSupplier isWanted, final Consumer<CoordinatorResponse> onResponse) {
        final long sentNs = scheduler.nanoTime();
        query(request.withMs(waitMs), isWanted, response -> {
            final Runnable again = () -> await(request, hasNews, isWanted, onResponse);
            if (response.status() != ResponseStatus.OK || hasNews.test(response)) {
                onResponse.accept(response);
            } else if (scheduler.nanoTime() - sentNs < RETRY_NS) {       // it was not held
                retry(isWanted, again);
            } else {
                again.run();
            }
        });
    }

    private Consumer<Reply> handler(final BooleanSupplier isWanted, final Runnable again,
            final Consumer<CoordinatorResponse> onResponse) {
        return reply -> {
            final CoordinatorResponse response = responseOf(reply);
            synchronized (this) {
                if (response == null) {
                    retry(isWanted, again);
                } else if (isWanted.getAsBoolean()) {
                    missingRight =
                            reply.outcome() == Outcome.REFUSED ? Right.ofCode(reply.index()) : null;
                    seen = Math.max(seen, response.version());
                    onResponse.accept(response);
                }
            }
        };
    }

    /** The right for whose lack the newest response was a refusal; else null. */
    synchronized Right missingRight() {
        return missingRight;
    }

    /** Returns the response in a reply; null if the request should be retried. */
    private CoordinatorResponse responseOf(final Reply reply) {
        return switch (reply.outcome()) {
            case COMMITTED, ANSWERED -> decode(reply.bytes());
            case STOPPED -> CoordinatorResponse.refused(CLIENT_CLOSED);
            case UNSUPPORTED -> CoordinatorResponse.refused(NO_COORDINATOR);
            case TOO_LARGE, REFUSED,
                    ANSWER_TOO_LONG -> CoordinatorResponse.refused(reasonOf(reply));
            case NOT_LEADER, INDETERMINATE ->
                client.calls().hearsOnlyAnotherCluster()
                        ? CoordinatorResponse.refused(REPLACED) : null;
            default -> null;
        };
    }

    private static String reasonOf(final Reply reply) {
        return reply.bytes().length > 0 ? reply.text() : reply.outcome() == Outcome.TOO_LARGE
                ? "the request is longer than max-command in the members' files"
                : "the answer is longer than max-reply in the members' files";
    }

    static CoordinatorResponse decode(final byte[] reply) {
        final CoordinatorResponse response = CoordinatorResponse.decode(reply);
        return response == null ? CoordinatorResponse.refused(NO_COORDINATOR) : response;
    }

    /** Runs {@code again} after a short pause, if {@code isWanted} still holds. */
    void retry(final BooleanSupplier isWanted, final Runnable again) {
        after(RETRY_NS, () -> {
            if (isWanted.getAsBoolean()) {
                again.run();
            }
        });
    }

    /** Runs {@code action} after {@code delayNs}, holding this connection's monitor. */
    void after(final long delayNs, final Runnable action) {
        scheduler.after(delayNs, () -> {
            synchronized (this) {
                action.run();
            }
        });
    }

    /**
     * Runs {@code userCode} without this connection's monitor, and then runs {@code then} holding
     * it, whatever {@code userCode} throws. If no thread can be started, it tries again later.
     */
    void deliver(final Runnable userCode, final Runnable then) {
        execute(() -> {
            try {
                SystemScheduler.logged("a callback", userCode);
            } finally {
                synchronized (this) {
                    then.run();
                }
            }
        }, true);
    }

    private void execute(final Runnable task, final boolean isFirstAttempt) {
        try {
            scheduler.execute(task);
        } catch (final OutOfMemoryError | RejectedExecutionException e) {
            after(THREAD_RETRY_NS, () -> execute(task, false));
            if (isFirstAttempt) {
                scheduler.warn("a callback is delayed until a thread can be started for it (" + e
                        + "); raise the process's limit of threads or memory");
            }
        }
    }
}
