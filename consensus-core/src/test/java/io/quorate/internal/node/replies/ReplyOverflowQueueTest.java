package io.quorate.internal.node.replies;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.quorate.Await;
import io.quorate.internal.node.replies.LocalSubmitters.RequestRingLayout;
import io.quorate.node.IngressConfig;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.node.Submitter;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.junit.jupiter.api.Test;

/** Replies that are too long for a submitter's ring. The test plays the node's thread. */
class ReplyOverflowQueueTest {
    private static final int LONGEST = 256 << 10;
    private static final int UNREAD_MAX = 4 * LONGEST;
    private static final int WINDOW = 8;

    private final LocalSubmitters submitters =
            new LocalSubmitters(IngressConfig.of(64, LONGEST), UNREAD_MAX);
    private final Submitter submitter = new Submitter(submitters, WINDOW);
    private final ManyToOneRingBuffer commands = submitters.requests();
    private final IncomingRequest request = new IncomingRequest();
    private final OutgoingReply outgoing = new OutgoingReply();
    private final UnsafeBuffer text = new UnsafeBuffer(new byte[LONGEST]);
    private final List<Reply> replies = new ArrayList<>();
    private Outcome outcome = Outcome.COMMITTED;
    private int length;
    private final MessageHandler node = (type, buffer, at, bytes) -> {
        RequestRingLayout.read(type, buffer, at, bytes, request);
        outgoing.set(outcome, 7, text, length).leaderId = 1;
        submitters.answer(0, (int) request.correlation, outgoing);
    };

    ReplyOverflowQueueTest() {
        new Random(1).nextBytes(text.byteArray());
    }

    private void exchange(final int replyLength) {
        length = replyLength;
        assertEquals(Outcome.ACCEPTED, submitter.submit(replyLength, text, 0, 1));
        while (commands.size() > 0) {
            commands.read(node);
        }
        submitters.flush();
    }

    private void poll() {
        submitter.poll(answer -> replies.add(Reply.of(answer)), WINDOW);
    }

    @Test
    void longAndShortRepliesArriveWholeAndInOrderFromAnotherThread() {
        final int[] lengths = new Random(2).ints(2000, 0, 18)
                .map(bits -> (1 << bits) - bits % 3 + 1).toArray();
        final int[] answered = {0};
        final CompletableFuture<Void> thread = CompletableFuture.runAsync(
                () -> Await.until("all commands", () -> {
                    commands.read((type, buffer, at, bytes) -> {
                        length = lengths[answered[0]++];
                        node.onMessage(type, buffer, at, bytes);
                    });
                    submitters.flush();
                    return answered[0] == lengths.length;
                }), task -> new Thread(task).start());

        for (int i = 0; i < lengths.length; i++) {
            submitter.submit(i, text, 0, 1);
            final int unanswered = i + 1 < lengths.length ? 3 : 0;
            Await.until("replies", () -> submitter.poll(answer -> assertArrayEquals(
                    Arrays.copyOf(text.byteArray(), lengths[(int) answer.correlationId()]),
                    Reply.of(answer).bytes()), 1) >= 0 && submitter.unanswered() <= unanswered);
        }
        thread.join();
    }

    @Test
    void aSubmitterThatLeavesTooMuchUnreadIsToldSoAndServedOnceItHasRead() {
        for (int i = 0; i < UNREAD_MAX / LONGEST + 1; i++) {
            exchange(LONGEST);
        }
        outcome = Outcome.ANSWERED;
        exchange(LONGEST);
        poll();
        exchange(LONGEST);
        poll();

        assertEquals(List.of(Outcome.COMMITTED, Outcome.COMMITTED, Outcome.COMMITTED,
                Outcome.COMMITTED, Outcome.ANSWER_TOO_LONG, Outcome.REFUSED, Outcome.ANSWERED),
                replies.stream().map(Reply::outcome).toList());
        assertEquals(7, replies.get(4).index());
        assertTrue(replies.get(4).text().contains("too many long replies are unread"));
        assertEquals(replies.get(4).text(), replies.get(5).text());
        assertArrayEquals(text.byteArray(), replies.get(6).bytes());
    }

    @Test
    void aSteadyLoadOfLongRepliesTakesNoFurtherRoom() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        exchangeMany();

        final long before = threads.getCurrentThreadAllocatedBytes();
        exchangeMany();
        final long bytes = threads.getCurrentThreadAllocatedBytes() - before;

        assertTrue(bytes < 64 << 10, bytes + " bytes for 60 MB of replies");
    }

    private void exchangeMany() {
        for (int i = 0; i < 1000; i++) {
            exchange(20_000);
            exchange(40_000);
            submitter.poll(answer -> {}, WINDOW);
        }
    }
}
