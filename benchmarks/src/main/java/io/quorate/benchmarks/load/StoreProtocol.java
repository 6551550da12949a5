package io.quorate.benchmarks.load;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** What one of the {@link IndependentClients} says to a key-value store. It allocates nothing. */
public interface StoreProtocol {
    /** No request or reply has more bytes beside its value. */
    int OVERHEAD = 256;

    /** What the bytes mean that have arrived for a request. */
    enum Reply {
        /** More must arrive. */
        INCOMPLETE,
        /** The store was busy; the same request must be sent again. */
        BUSY,
        /** The request was executed. */
        DONE
    }

    /** Opens a blocking connection, and does what must come before the first request. */
    SocketChannel connect() throws IOException;

    /** Writes a request to the start of {@code out}, and returns its length. */
    int put(MutableDirectBuffer out, DirectBuffer key, DirectBuffer value);

    /** Does the same for a read. */
    int get(MutableDirectBuffer out, DirectBuffer key);

    /**
     * Reads the reply to the last request.
     *
     * @param value is set to the value that a read has found, and else to no bytes
     * @throws IllegalStateException if the store has refused the request
     */
    Reply reply(DirectBuffer in, int length, DirectBuffer value);
}
