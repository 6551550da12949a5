package io.quorate.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;

/** Passes TCP connections on to an address of this host, and breaks them as a network may. */
final class TcpRelay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
    /** The members' connections, each with the one to the target, which ends when it does. */
    private final Map<Socket, Socket> answered = new ConcurrentHashMap<>();
    private final InetSocketAddress target;
    private final Thread acceptor;

    TcpRelay(final InetSocketAddress target) throws IOException {
        this.target = target;
        acceptor = inBackground(this::accept);
    }

    private interface Work {
        void run() throws IOException;
    }

    private static Thread inBackground(final Work work) {
        final Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (final IOException closed) {
                // the test has broken this connection
            }
        });
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void accept() throws IOException {
        while (true) {
            final Socket from = listener.accept();
            final Socket to = new Socket(target.getAddress(), target.getPort());
            inBackground(() -> {
                try (to) {
                    from.getInputStream().transferTo(to.getOutputStream());
                }
            });
            inBackground(() -> {
                final byte[] handshake = new byte[1024];
                final int length = to.getInputStream().read(handshake);
                if (length < 0) {
                    from.close();
                } else {
                    from.getOutputStream().write(handshake, 0, length);
                    answered.put(from, to);
                }
            });
        }
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    /** Counts only open connections, as a member gives up one that is answered too late. */
    void awaitConnections(final int count) {
        Eventually.until(count + " connections",
                () -> answered.values().stream().filter(to -> !to.isClosed()).count() >= count);
    }

    /** Ends all connections, by a reset or in order. */
    void cut(final boolean isReset) throws IOException {
        for (final Socket socket : List.copyOf(answered.keySet())) {
            answered.remove(socket);
            socket.setSoLinger(isReset, 0);
            socket.close();
        }
    }

    /** Refuses new connections from now on. The port listens until its thread has left accept(). */
    void refuse() throws IOException {
        listener.close();
        Eventually.until("the relay to stop listening", () -> !acceptor.isAlive());
    }

    @Override
    public void close() {
        CloseHelper.quietClose(listener);
        CloseHelper.quietCloseAll(answered.keySet());
    }
}
