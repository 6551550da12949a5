package io.quorate.typed;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.calls.HeldCommands;
import io.quorate.internal.waits.GuardedFuture;
import io.quorate.node.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** Submits commands in the order in which they came, while some wait for a check. Any thread. */
final class InOrderSubmitter {
    /** How many queued commands go to the client at once; its own queue has a limit. */
    private static final int PORTION = 2048;

    /** A command that waits for its checks, or behind one that does. */
    private final class Waiting {
        final EncodedCall command;
        final GuardedFuture<Sent> sent = new GuardedFuture<>(client.calls().guard());
        final Runnable timeout = client.calls().startTimeout();
        CompletableFuture<Void> check;
        boolean areAllAsked;

        Waiting(final EncodedCall command, final CompletableFuture<Void> check) {
            this.command = command;
            this.check = check;
        }
    }

    private record Sent(CompletableFuture<Reply> reply) {
    }

    private final QuorateClient client;
    private final MemberChecks checks;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private CompletableFuture<?> firstOfPortion;
    private int inPortion;

    InOrderSubmitter(final QuorateClient client, final MemberChecks checks) {
        this.client = client;
        this.checks = checks;
    }

    /** Submits a command after all earlier ones, unless a check fails. */
    CompletableFuture<Reply> submit(final EncodedCall command) {
        final boolean isKnown = checks.isKnownCommand(command);
        final CompletableFuture<Void> check =
                isKnown ? CompletableFuture.completedFuture(null) : checks.askOne(command);
        final Waiting queued;
        synchronized (this) {
            if (isKnown && waiting.isEmpty()) {
                return client.calls().submitUncopied(command.sent);
            }
            queued = new Waiting(command, check);
            waiting.add(queued);
        }
        HeldCommands.add(client.calls(), queued.sent);
        if (!isKnown) {
            releaseAfter(check);
        }
        return queued.sent.thenCompose(Sent::reply);
    }

    private void releaseAfter(final CompletableFuture<?> check) {
        var _ = check.whenComplete((ok, failure) -> release());
    }

    /**
     * Submits the queued commands whose checks have passed, in order, and fails those whose checks
     * have failed. All members are asked only about the first in the queue, because their answer
     * usually covers those behind it. Callbacks run outside the lock, and each as a task of
     * the client's executor, because it may wait there for a later command.
     */
    private void release() {
        final List<Runnable> callbacks = new ArrayList<>();
        synchronized (this) {
            while (!waiting.isEmpty() && waiting.element().check.isDone()) {
                if (inPortion == PORTION && !firstOfPortion.isDone()) {
                    break;
                }
                advance(waiting.element(), callbacks);
            }
        }
        callbacks.forEach(Runnable::run);
    }

    private void advance(final Waiting first, final List<Runnable> callbacks) {
        try {
            first.check.join();
            if (!first.areAllAsked) {
                first.timeout.run();
            }
        } catch (final CompletionException | ClientException failure) {
            waiting.remove();
            callbacks.add(() -> first.sent.completeOn(client.calls().callbacks(), null, failure));
            if (first.areAllAsked && failure.getCause() instanceof CodecException refusal) {
                refuseAll(checks.like(first.command), refusal);
            }
            return;
        }
        if (!first.areAllAsked && !checks.isAccepted(first.command)) {
            first.areAllAsked = true;
            first.check = checks.askAll(first.command);
            callbacks.add(() -> releaseAfter(first.check));
            return;
        }
        waiting.remove();
        final CompletableFuture<Reply> reply = client.calls().submitUncopied(first.command.sent);
        inPortion = inPortion % PORTION + 1;
        final boolean beginsPortion = inPortion == 1;
        firstOfPortion = beginsPortion ? reply : firstOfPortion;
        callbacks.add(() -> first.sent.completeOn(client.calls().callbacks(),
                new Sent(beginsPortion ? reply.whenComplete((ok, failure) -> release()) : reply),
                null));
    }

    /** Fails queued commands without asking, as each round trip would hold up the valid ones. */
    private void refuseAll(final Predicate<EncodedCall> isLike, final CodecException refusal) {
        final CompletableFuture<Void> failed = CompletableFuture
                .failedFuture(new CodecException("an earlier command of the same kind was refused",
                        refusal));
        waiting.stream().filter(each -> isLike.test(each.command))
                .forEach(each -> each.check = failed);
    }
}
