package io.quorate.node.membership;

import io.quorate.node.health.FoundingReport;
import io.quorate.raft.Raft;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;

/**
 * Orders to found the cluster without its silent members. The node's thread carries them out.
 * Orders that come while one is under way share its outcome.
 */
public final class FoundingRequests {
    private final int self;
    private final Raft raft;
    private final ManyToOneConcurrentLinkedQueue<Consumer<String>> asked =
            new ManyToOneConcurrentLinkedQueue<>();
    private final List<Consumer<String>> underWay = new ArrayList<>();
    private volatile boolean isStopped;

    public FoundingRequests(final int self, final Raft raft) {
        this.self = self;
        this.raft = raft;
    }

    /**
     * Gives the order. The future completes when the cluster has committed its first entry, or
     * with an {@link IllegalStateException} that says why none was founded. Any thread.
     */
    public CompletableFuture<Void> ask() {
        final CompletableFuture<Void> founded = new CompletableFuture<>();
        ask(failure -> {
            if (failure == null) {
                founded.complete(null);
            } else {
                founded.completeExceptionally(new IllegalStateException(failure));
            }
        });
        return founded;
    }

    /** Gives the order. The handler gets null for success, else why it failed. Any thread. */
    public void ask(final Consumer<String> onEnd) {
        asked.offer(onEnd);
        if (isStopped) {
            stop();
        }
    }

    /** Whether an order waits for {@link #advance}. */
    public boolean isAsked() {
        return !asked.isEmpty();
    }

    /** Begins an order, or answers the one that has ended. Call it after {@link Raft#onTime}. */
    public int advance() {
        final Consumer<String> next = asked.poll();
        if (next != null) {
            underWay.add(next);
            if (underWay.size() == 1 && !raft.founding().order()) {
                refuse(whyNoOrder());
            }
            return 1;
        }
        return underWay.isEmpty() ? 0 : awaitOutcome();
    }

    private String whyNoOrder() {
        if (raft.lastIndex() > 0) {
            return "member " + self + " has a log, so its cluster exists already";
        }
        return raft.leaderId() != 0
                ? "member " + raft.leaderId() + " leads, so the cluster exists already"
                : "member " + self + " is no voter by its own file; ask one that is";
    }

    private int awaitOutcome() {
        if (raft.commitIndex() > 0) {
            end(null);
        } else if (raft.lastIndex() > 0 && raft.leaderId() == 0) {
            end("a leader was elected and lost before its first commit; the members that have its"
                    + " log go on by themselves");
        } else if (raft.lastIndex() == 0 && !raft.founding().isOrderOpen()) {
            raft.founding().withdrawOrder();
            refuse(new FoundingReport(self, raft).refusal());
        }
        return underWay.isEmpty() ? 1 : 0;
    }

    private void refuse(final String reason) {
        end("no cluster was founded: " + reason);
    }

    private void end(final String failure) {
        final List<Consumer<String>> ended = List.copyOf(underWay);
        underWay.clear();
        ended.forEach(onEnd -> onEnd.accept(failure));
    }

    /** Fails all orders, as the node has stopped. */
    public synchronized void stop() {
        isStopped = true;
        for (Consumer<String> next = asked.poll(); next != null; next = asked.poll()) {
            underWay.add(next);
        }
        end("member " + self + " has stopped; ask the others whether the cluster was founded");
    }
}
