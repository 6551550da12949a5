package io.quorate.liveness;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.Set;

/**
 * An accepted connection of a process that watches this one. It stays open until either side ends;
 * its end tells the other side that the process is gone.
 */
final class WatcherConnection {
    private final SocketChannel channel;
    private final ByteBuffer received = Handshake.buffer();
    private boolean isAccepted;
    private boolean isClient;

    private WatcherConnection(final SocketChannel channel) {
        this.channel = channel;
    }

    /** All accepted connections, up to a limit. For one thread. */
    static final class Registry {
        static final int WATCHERS_MAX = 1024;
        static final int CLIENTS_MAX = 960;              // the rest is for members

        private final Handshake self;
        private final Selector selector;
        private final Set<WatcherConnection> watchers = new HashSet<>();
        private int clients;

        Registry(final Handshake self, final Selector selector) {
            this.self = self;
            this.selector = selector;
        }

        void accept(final SocketChannel channel) throws IOException {
            if (channel == null) {
                return;
            }
            if (watchers.size() == WATCHERS_MAX) {
                channel.close();
                return;
            }
            final WatcherConnection watcher = new WatcherConnection(channel);
            watchers.add(watcher);
            try {
                channel.configureBlocking(false);
                TcpKeepAlive.enable(channel);
                channel.register(selector, SelectionKey.OP_READ, watcher);
            } catch (final IOException e) {
                close(watcher);
            }
        }

        /** Reads the handshake; whatever comes after it ends the connection. */
        void onReady(final WatcherConnection watcher) {
            try {
                if (watcher.isAccepted || watcher.channel.read(watcher.received) < 0) {
                    close(watcher);
                } else if (!watcher.received.hasRemaining()) {
                    onHandshake(watcher);
                }
            } catch (final IOException e) {
                close(watcher);
            }
        }

        private void onHandshake(final WatcherConnection watcher) throws IOException {
            final Handshake handshake = Handshake.decode(watcher.received);
            if (handshake == null || handshake.clusterId() != self.clusterId()) {
                close(watcher);
                return;
            }
            watcher.isClient = handshake.member() == Handshake.CLIENT;
            clients += watcher.isClient ? 1 : 0;
            if (clients > CLIENTS_MAX) {
                close(watcher);
                return;
            }
            watcher.isAccepted = true;
            watcher.channel.write(self.encode());
        }

        private void close(final WatcherConnection watcher) {
            clients -= watchers.remove(watcher) && watcher.isClient ? 1 : 0;
            try {
                watcher.channel.close();
            } catch (final IOException e) {
                // it is gone in any case
            }
        }

        void close() {
            Set.copyOf(watchers).forEach(this::close);
        }
    }
}
