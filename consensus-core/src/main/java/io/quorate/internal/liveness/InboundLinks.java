package io.quorate.internal.liveness;

import io.quorate.security.Keyring;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;

/**
 * Accepts the connections of the processes that watch this one, on a selector. Each stays open
 * until either side ends; its end tells the other side that the process is gone. For one thread.
 *
 * <p>If accepting fails, as when the process has no file left, it pauses and tries again. The port
 * stays open: watchers take a closed one for the end of this process.
 */
final class InboundLinks {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ServerSocketChannel listener;
    private final SelectionKey listenerKey;
    private final InboundLinkSlots places;
    private final Watcher[] watchers = new Watcher[InboundLinkSlots.PLACES];
    private final ByteBuffer answer = Handshake.buffer();
    private long resumeNs;                               // when a pause of accepting ends

    /** One connection; it is attached to its key. */
    private record Watcher(int place, SocketChannel channel, ByteBuffer received) {
    }

    InboundLinks(final Handshake self, final Keyring keyring, final Selector selector,
            final ServerSocketChannel listener, final AtomicInteger timesUnwatched)
            throws IOException {
        this.listener = listener;
        places = new InboundLinkSlots(self, keyring, this::closeChannel, timesUnwatched);
        listenerKey = listener.register(selector, SelectionKey.OP_ACCEPT);
    }

    /** Continues when the selector reports the listener or a connection as ready. */
    void onReady(final SelectionKey key, final long nowNs) {
        if (key.attachment() instanceof Watcher watcher) {
            read(watcher);
            return;
        }
        try {
            accept(listener.accept(), nowNs);
        } catch (final IOException e) {
            resumeNs = nowNs + RETRY_NS;
            listenerKey.interestOps(0);
        }
    }

    private void accept(final SocketChannel channel, final long nowNs) throws IOException {
        if (channel == null) {
            return;
        }
        final int place = places.take(nowNs);
        if (place == InboundLinkSlots.NONE) {
            channel.close();
            return;
        }
        watchers[place] = new Watcher(place, channel, Handshake.buffer());
        try {
            channel.configureBlocking(false);
            TcpKeepAlive.enable(channel);
            channel.register(listenerKey.selector(), SelectionKey.OP_READ, watchers[place]);
        } catch (final IOException e) {
            places.close(place);
        }
    }

    /** Reads a watcher's handshake; any further input ends the connection. */
    private void read(final Watcher watcher) {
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
     * Ends a pause if it is time, and closes connections that were silent too long or whose key was
     * withdrawn; returns the nanoseconds until the next call.
     */
    long onTime(final long nowNs) {
        if (listenerKey.interestOps() == 0 && nowNs - resumeNs >= 0) {
            listenerKey.interestOps(SelectionKey.OP_ACCEPT);
        }
        final int waitMs = places.closeOverdue(nowNs);
        return Math.min(listenerKey.interestOps() == 0 ? resumeNs - nowNs : Long.MAX_VALUE,
                waitMs < 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(waitMs));
    }

    private void closeChannel(final int place) {
        CloseHelper.quietClose(watchers[place].channel());
        watchers[place] = null;
    }

    void close() {
        places.closeAll();
    }
}
