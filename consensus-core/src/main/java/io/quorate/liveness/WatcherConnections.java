package io.quorate.liveness;

import io.quorate.security.Keyring;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * The accepted connections of the processes that watch this one, on a selector. Each stays open
 * until either side ends; its end tells the other side that the process is gone. For one thread.
 */
final class WatcherConnections {
    private final Selector selector;
    private final WatcherConnectionSlots places;
    private final Watcher[] watchers = new Watcher[WatcherConnectionSlots.PLACES];
    private final ByteBuffer answer = Handshake.buffer();

    /** One connection; it is attached to its key. */
    record Watcher(int place, SocketChannel channel, ByteBuffer received) {
    }

    WatcherConnections(final Handshake self, final Keyring keyring, final Selector selector) {
        this.selector = selector;
        places = new WatcherConnectionSlots(self, keyring, this::closeChannel);
    }

    void accept(final SocketChannel channel, final long nowNs) throws IOException {
        if (channel == null) {
            return;
        }
        final int place = places.take(nowNs);
        if (place == WatcherConnectionSlots.NONE) {
            channel.close();
            return;
        }
        watchers[place] = new Watcher(place, channel, Handshake.buffer());
        try {
            channel.configureBlocking(false);
            TcpKeepAlive.enable(channel);
            channel.register(selector, SelectionKey.OP_READ, watchers[place]);
        } catch (final IOException e) {
            places.close(place);
        }
    }

    /** Reads a watcher's handshake; any further input ends the connection. */
    void onReady(final Watcher watcher) {
        final ByteBuffer received = watcher.received();
        try {
            if (!received.hasRemaining() || watcher.channel().read(received) < 0) {
                places.close(watcher.place());
            } else if (!received.hasRemaining()) {
                onHandshake(watcher);
            }
        } catch (final IOException e) {
            places.close(watcher.place());
        }
    }

    private void onHandshake(final Watcher watcher) throws IOException {
        if (places.admit(watcher.place(), watcher.received(), 0, answer)) {
            watcher.channel().write(answer);
        } else {
            places.close(watcher.place());
        }
    }

    /**
     * Closes connections that were silent too long or whose key was withdrawn; returns the
     * nanoseconds until the next call.
     */
    long closeOverdue(final long nowNs) {
        final int waitMs = places.closeOverdue(nowNs);
        return waitMs < 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(waitMs);
    }

    private void closeChannel(final int place) {
        CloseHelper.quietClose(watchers[place].channel());
        watchers[place] = null;
    }

    void close() {
        places.closeAll();
    }
}
