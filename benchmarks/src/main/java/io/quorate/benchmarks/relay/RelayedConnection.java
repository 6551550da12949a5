package io.quorate.benchmarks.relay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.agrona.CloseHelper;

/** Passes data between the two ends of one TCP connection. */
final class RelayedConnection {
    private static final int BUFFER_BYTES = 1 << 10;     // a link sends a single message

    private final Selector selector;
    private final SocketChannel watcher;
    private final SocketChannel watched;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private boolean isWatchedGone;
    private boolean isWatcherGone;
    private boolean isHeld;

    RelayedConnection(final SocketChannel watcher, final SocketChannel watched,
            final Selector selector) throws IOException {
        this.selector = selector;
        this.watcher = watcher;
        this.watched = watched;
        listen(watcher, this::onWatcherReady);
        listen(watched, this::onWatchedReady);
    }

    private void listen(final SocketChannel end, final Relay.Ready ready) throws IOException {
        end.configureBlocking(false);
        end.register(selector, SelectionKey.OP_READ, ready);
    }

    private void onWatcherReady() {
        isWatcherGone = !isHeld && !pass(watcher, watched);
    }

    private void onWatchedReady() {
        isWatchedGone = !isHeld && !pass(watched, watcher);
    }

    /**
     * Forwards data from {@code by} to {@code to}; returns whether the sending end is still open.
     */
    private boolean pass(final SocketChannel by, final SocketChannel to) {
        try {
            if (by.read(buffer.clear()) < 0) {
                return false;
            }
            buffer.flip();
            while (buffer.hasRemaining()) {
                to.write(buffer);
            }
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    /** Whether the watched member has closed its end while the watcher's end is still open. */
    boolean isWatchedGone() {
        return isWatchedGone;
    }

    void hold(final boolean isToBe) {
        isHeld = isToBe;
        watcher.keyFor(selector).interestOps(isToBe ? 0 : SelectionKey.OP_READ);
        watched.keyFor(selector).interestOps(isToBe ? 0 : SelectionKey.OP_READ);
    }

    /** Closes both ends if either has closed; returns whether the connection is over. */
    boolean closeIfOver() {
        if (isWatchedGone || isWatcherGone) {
            close();
            return true;
        }
        return false;
    }

    void close() {
        close(watcher);
        close(watched);
    }

    /** Closes a channel; ignores null. */
    static void close(final SelectableChannel channel) {
        if (channel != null) {
            CloseHelper.quietClose(channel);
        }
    }
}
