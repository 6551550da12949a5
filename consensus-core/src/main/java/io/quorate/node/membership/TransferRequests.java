package io.quorate.node.membership;

import io.quorate.raft.Raft;
import io.quorate.raft.Refusal;
import io.quorate.raft.TransferOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/**
 * Transfers of leadership that other threads have asked for. One is carried out at a time; requests
 * that come meanwhile are refused.
 */
public final class TransferRequests {
    private record Request(int toId, BiConsumer<TransferOutcome, RuntimeException> onEnd) {
    }

    private final Raft raft;
    private final AtomicReference<Request> requested = new AtomicReference<>();
    private boolean isBegun;

    public TransferRequests(final Raft raft) {
        this.raft = raft;
    }

    /**
     * Asks for a transfer to that member; 0 for the best one. The node's thread completes the
     * future, exceptionally if the transfer was refused. Any thread.
     */
    public CompletableFuture<TransferOutcome> ask(final int toId) {
        final CompletableFuture<TransferOutcome> told = new CompletableFuture<>();
        ask(toId, (outcome, refusal) -> {
            if (refusal == null) {
                told.complete(outcome);
            } else {
                told.completeExceptionally(refusal);
            }
        });
        return told;
    }

    /**
     * Asks for a transfer. The handler gets the outcome; if that is null, the reason for the
     * refusal.
     */
    public void ask(final int toId, final BiConsumer<TransferOutcome, RuntimeException> onEnd) {
        final Request ask = new Request(toId, onEnd);
        if (!requested.compareAndSet(null, ask)) {
            refuse(ask, Refusal.TRANSFER_IN_FLIGHT);
        }
    }

    private static void refuse(final Request ask, final long code) {
        ask.onEnd().accept(null, new IllegalStateException(
                "leadership was not transferred: " + Refusal.name(code)));
    }

    /**
     * Begins a transfer, or reports the one that has ended. The node's thread calls it in each
     * cycle. Returns 0 if there was nothing to do, also while a transfer is under way: messages and
     * deadlines end it, and the thread may wait for them.
     */
    public int advance() {
        final Request ask = requested.get();
        if (ask == null) {
            return 0;
        }
        if (!isBegun) {
            isBegun = true;
            final long number = raft.transfer(ask.toId());
            if (number < 0) {
                end(ask);
                refuse(ask, number);
            }
        } else if (raft.transferOutcome() == TransferOutcome.UNDER_WAY) {
            return 0;
        } else {
            end(ask);
            ask.onEnd().accept(raft.transferOutcome(), null);
        }
        return 1;
    }

    /** Refuses the current transfer, as the node has stopped. */
    public void stop() {
        final Request ask = requested.getAndSet(null);
        if (ask != null) {
            ask.onEnd().accept(null, new IllegalStateException(
                    "the node has stopped while it transferred leadership"));
        }
    }

    private void end(final Request ask) {
        isBegun = false;
        requested.compareAndSet(ask, null);
    }
}
