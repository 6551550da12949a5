package io.quorate.transport.aeron;

import io.quorate.Await;
import io.quorate.internal.messages.AppendReply;
import io.quorate.port.Transport;

/** Checks that messages pass between two transports. */
final class TestMessages {
    private TestMessages() {
    }

    /** Sends a message to member 2, the listener, until one arrives. */
    static void awaitHeard(final Transport speaker, final Transport listener) {
        awaitHeard(speaker, listener, AppendReply.allocated());
    }

    /** The same with the given message. With keys, it must name its sender. */
    static void awaitHeard(final Transport speaker, final Transport listener,
            final AppendReply word) {
        final int[] heard = new int[1];
        Await.until("a word to be heard", () -> {
            speaker.send(2, word);
            speaker.poll((buffer, offset, length) -> {}, 10);
            listener.poll((buffer, offset, length) -> heard[0]++, 10);
            return heard[0] > 0;
        });
    }
}
