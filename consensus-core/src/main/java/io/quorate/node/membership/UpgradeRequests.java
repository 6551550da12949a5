package io.quorate.node.membership;

import io.quorate.node.Outcome;
import io.quorate.raft.Raft;
import io.quorate.raft.UpgradeAttempt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;

/**
 * Requests to upgrade the cluster. The node's thread makes one attempt for each, one after the
 * other, and answers when it has ended.
 */
public final class UpgradeRequests {
    private final Raft raft;
    private final ManyToOneConcurrentLinkedQueue<BiConsumer<Outcome, String>> requests =
            new ManyToOneConcurrentLinkedQueue<>();
    private BiConsumer<Outcome, String> onEnd;           // null while no attempt is under way
    private UpgradeAttempt attempt;
    private volatile boolean isStopped;

    public UpgradeRequests(final Raft raft) {
        this.raft = raft;
    }

    /** Asks for the upgrade. The future fails with the reason if it was not done. Any thread. */
    public CompletableFuture<Void> ask() {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        ask((outcome, reason) -> {
            if (outcome == Outcome.ANSWERED) {
                done.complete(null);
            } else {
                done.completeExceptionally(new IllegalStateException(reason));
            }
        });
        return done;
    }

    /**
     * Asks for the upgrade. The handler gets {@link Outcome#ANSWERED} once it is committed, or
     * another outcome and the reason. Any thread.
     */
    public void ask(final BiConsumer<Outcome, String> handler) {
        requests.offer(handler);
        if (isStopped) {
            stop();
        }
    }

    /** Begins or continues an attempt; returns 0 if it only waits. Call it in each cycle. */
    public int advance() {
        if (onEnd == null) {
            onEnd = requests.poll();
            if (onEnd == null) {
                return 0;
            }
            attempt = raft.beginUpgrade();
        }
        final long lastIndex = raft.lastIndex();
        switch (attempt.poll()) {
            case UNDER_WAY -> {
                return raft.lastIndex() == lastIndex ? 0 : 1;
            }
            case DONE -> end(Outcome.ANSWERED, "");
            case REFUSED -> end(Outcome.REFUSED, attempt.refusal());
            case NOT_LEADER -> end(Outcome.NOT_LEADER, "this member does not lead; ask "
                    + (raft.leaderId() == 0 ? "the next leader" : "member " + raft.leaderId())
                    + " to upgrade the cluster");
        }
        return 1;
    }

    private void end(final Outcome outcome, final String reason) {
        final BiConsumer<Outcome, String> handler = onEnd;
        onEnd = null;
        handler.accept(outcome, reason);
    }

    /** Answers all requests, as the node has stopped. */
    public synchronized void stop() {
        isStopped = true;
        for (onEnd = onEnd != null ? onEnd : requests.poll(); onEnd != null;
                onEnd = requests.poll()) {
            end(Outcome.STOPPED, "the node has stopped; ask the leader to upgrade the cluster");
        }
    }
}
