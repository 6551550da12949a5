package io.quorate.internal.node.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class AdminMailboxTest {
    private static final int POSTED = 200_000;

    private final AdminMailbox mailbox = new AdminMailbox();

    /** Completes with the number of its polls, once they are enough. */
    private static class Counting extends AdminTask<Integer> {
        private final int needed;
        private int polls;

        Counting(final int needed) {
            this.needed = needed;
        }

        @Override
        protected void poll() {
            if (++polls == needed) {
                complete(polls);
            }
        }

        @Override
        protected void onStopped() {
            complete(-polls);
        }
    }

    @Test
    void tasksOfOneClassRunOneAfterTheOtherAndOthersBesideThem() {
        final CompletableFuture<Integer> first = mailbox.post(new Counting(2));
        final CompletableFuture<Integer> second = mailbox.post(new Counting(2));
        final CompletableFuture<Integer> other = mailbox.post(new Counting(1) {});
        mailbox.poll();
        assertEquals(List.of(false, false, true),
                List.of(first.isDone(), second.isDone(), other.isDone()));
        mailbox.poll();
        assertEquals(List.of(true, false), List.of(first.isDone(), second.isDone()));
        mailbox.poll();
        assertEquals(2, second.getNow(0));
        assertEquals(0, mailbox.size());
    }

    @Test
    void aTaskWhoseFutureIsCancelledStillRunsToItsEndBeforeTheNext() {
        mailbox.post(new Counting(2)).cancel(false);
        final CompletableFuture<Integer> next = mailbox.post(new Counting(1));
        mailbox.poll();
        assertFalse(next.isDone());
        mailbox.poll();
        assertTrue(next.isDone());
    }

    @Test
    void everyTaskEndsWhenTheNodeStopsAlsoOneThatIsPostedLater() {
        final CompletableFuture<Integer> begun = mailbox.post(new Counting(9));
        final CompletableFuture<Integer> waiting = mailbox.post(new Counting(9));
        mailbox.poll();
        final CompletableFuture<Integer> posted = mailbox.post(new Counting(9));
        mailbox.stop();
        final CompletableFuture<Integer> late = mailbox.post(new Counting(9));
        assertEquals(List.of(-1, 0, 0, 0),
                Stream.of(begun, waiting, posted, late).map(task -> task.getNow(9)).toList());
    }

    /** Between an operator's asking and its being seen is a moment that must not stop the node. */
    @Test
    @Timeout(120)
    void whatIsBeingPostedWhileTheNodeLooksIsDoneALittleLater() {
        final CompletableFuture<List<CompletableFuture<Integer>>> posting =
                CompletableFuture.supplyAsync(() -> Stream
                        .generate(() -> mailbox.post(new Counting(1))).limit(POSTED).toList());
        while (!posting.isDone() || mailbox.size() > 0) {
            mailbox.poll();
        }
        assertEquals(POSTED, posting.join().stream().mapToInt(task -> task.getNow(0)).sum());
    }
}
