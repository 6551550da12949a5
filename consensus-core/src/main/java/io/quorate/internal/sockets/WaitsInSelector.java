package io.quorate.internal.sockets;

import io.quorate.port.Wakeable;
import java.nio.channels.Selector;

/**
 * A transport whose thread waits in a selector, which can watch the channels of a second transport
 * too. So one system call waits for both, and no second thread must pass a message on.
 */
public interface WaitsInSelector extends Wakeable {
    /**
     * Returns the selector of the next {@link #await}; null if that would use none. The attachment
     * of a foreign channel must be a {@code Consumer<SelectionKey>}. It gets its key when that is
     * ready, and must do no I/O.
     */
    Selector selector();

    /** Counts the calls of {@link #await} that have run the selector. */
    long waits();
}
