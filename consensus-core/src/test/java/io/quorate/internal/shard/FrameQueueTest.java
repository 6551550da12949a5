package io.quorate.internal.shard;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class FrameQueueTest {
    private final FrameQueue queue = new FrameQueue();

    private void add(final long sender, final String frame) {
        final UnsafeBuffer bytes = new UnsafeBuffer(("--" + frame).getBytes(US_ASCII));
        queue.add(sender, bytes, 2, frame.length());
    }

    private List<String> drain(final int limit) {
        final List<String> drained = new ArrayList<>();
        final int count = queue.drain((sender, frame, offset, length) -> drained
                .add(sender + " " + frame.getStringWithoutLengthAscii(offset, length)), limit);
        assertEquals(drained.size(), count);
        return drained;
    }

    @Test
    void framesComeInOrderWithTheirSendersAndNoMoreThanAskedFor() {
        add(7, "first");
        add(8, "");
        add(7, "third");
        assertEquals(List.of(), drain(9), "nothing before the exchange");
        assertTrue(queue.isExchangeDue());

        queue.exchange();

        assertEquals(List.of("7 first", "8 "), drain(2));
        assertEquals(List.of("7 third"), drain(2));
        assertEquals(List.of(), drain(2));
    }

    @Test
    void framesThatComeWhileOthersAreHandledWaitForTheNextExchange() {
        add(1, "a");
        queue.exchange();
        add(2, "b");
        assertFalse(queue.isExchangeDue(), "frame a is still to be handled");

        assertEquals(List.of("1 a"), drain(9));

        assertTrue(queue.isExchangeDue());
        queue.exchange();
        assertEquals(0, queue.addedBytes());
        assertEquals(List.of("2 b"), drain(9));
    }

    @Test
    void itGrowsWithWhatItHolds() {
        final String frame = "x".repeat(1_000);
        for (int i = 0; i < 100; i++) {
            add(i, frame);
        }
        queue.exchange();
        assertEquals("99 " + frame, drain(100).get(99));
    }
}
