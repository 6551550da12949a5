package io.quorate.liveness;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * Accepts the connections of watchers through a selector. If that fails, as when the process has no
 * file left, it pauses and tries again. The port stays open: watchers take a closed one for the end
 * of this process.
 */
final class WatcherListener {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ServerSocketChannel channel;
    private final WatcherConnections watchers;
    private final SelectionKey key;
    private boolean isPaused;
    private long resumeNs;

    WatcherListener(final ServerSocketChannel channel, final Selector selector,
            final WatcherConnections watchers) throws IOException {
        this.channel = channel;
        this.watchers = watchers;
        key = channel.register(selector, SelectionKey.OP_ACCEPT, this);
    }

    /** Accepts a connection when the selector reports one. */
    void onReady(final long nowNs) {
        try {
            watchers.accept(channel.accept(), nowNs);
        } catch (final IOException e) {
            isPaused = true;
            resumeNs = nowNs + RETRY_NS;
            key.interestOps(0);
        }
    }

    /** Ends a pause if it is time; returns the nanoseconds until the next call. */
    long resumeIfDue(final long nowNs) {
        if (isPaused && nowNs - resumeNs >= 0) {
            isPaused = false;
            key.interestOps(SelectionKey.OP_ACCEPT);
        }
        return isPaused ? resumeNs - nowNs : Long.MAX_VALUE;
    }
}
