package io.quorate.typed;

import io.quorate.client.QuorateClient;
import io.quorate.node.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Submits commands in the order in which they came, while some wait for a check. Any thread. */
final class InOrderSubmitter {
    /** {@code sent} is completed unless the check fails. */
    private record Waiting(CompletableFuture<?> check, Supplier<CompletableFuture<Reply>> sender,
            CompletableFuture<Sent> sent) {
    }

    private record Sent(CompletableFuture<Reply> reply) {
    }

    private final QuorateClient client;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private CompletableFuture<?> newestCheck;

    InOrderSubmitter(final QuorateClient client) {
        this.client = client;
    }

    /**
     * Submits a command after all earlier ones.
     *
     * @param check the command is sent only if that succeeds; null if it needs none
     */
    CompletableFuture<Reply> submit(final byte[] command, final CompletableFuture<?> check) {
        final CompletableFuture<Sent> sent;
        synchronized (this) {
            if (check == null && waiting.isEmpty()) {
                return client.submit(command);
            }
            newestCheck = check == null ? newestCheck : check;
            sent = newestCheck.newIncompleteFuture();    // the client's thread cannot wait for it
            waiting.add(new Waiting(check, () -> client.submit(command), sent));
        }
        if (check == null) {
            return sent.thenCompose(Sent::reply);
        }
        final CompletableFuture<?> released = check.whenComplete((ok, failure) -> release());
        return released.thenCompose(ok -> sent).thenCompose(Sent::reply);
    }

    /**
     * Submits the queued commands whose checks have passed, in order, and fails those whose checks
     * have failed. Callbacks run outside the lock.
     */
    private void release() {
        final List<Runnable> completions = new ArrayList<>();
        synchronized (this) {
            while (!waiting.isEmpty()
                    && (waiting.peek().check == null || waiting.peek().check.isDone())) {
                final Waiting next = waiting.remove();
                if (next.check == null || !next.check.isCompletedExceptionally()) {
                    final Sent sent = new Sent(next.sender.get());
                    completions.add(() -> next.sent.complete(sent));
                }
            }
        }
        completions.forEach(Runnable::run);
    }
}
