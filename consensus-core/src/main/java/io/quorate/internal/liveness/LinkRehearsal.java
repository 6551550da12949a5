package io.quorate.internal.liveness;

import io.quorate.internal.sockets.AddressResolver;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/**
 * Loses connections for practice, so that the code which notices a dead peer is loaded and compiled
 * before it is needed. Each round connects a {@link PeerLink} to a listening socket of its own on
 * the loopback interface, and closes that socket: the link sees its stream end, and a refusal.
 */
public final class LinkRehearsal {
    private static final int PEER = 1;
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Handshake self = new Handshake(0, PEER, 0);
    private final Selector selector;
    private SocketChannel accepted;
    /** As {@link TcpLiveness} passes them on. */
    private final OneToOneConcurrentArrayQueue<PeerOutageTracker> lost =
            new OneToOneConcurrentArrayQueue<>(2);
    private int noticed;

    private LinkRehearsal(final Selector selector) {
        this.selector = selector;
    }

    /**
     * Opens and loses {@code rounds} connections, to warm up the code that handles a loss.
     *
     * @return how many of them were noticed; fewer if this host is short of sockets or very busy
     */
    public static int run(final int rounds) {
        try (Selector selector = Selector.open()) {
            final LinkRehearsal rehearsal = new LinkRehearsal(selector);
            for (int i = 0; i < rounds; i++) {
                rehearsal.loseOne();
            }
            return rehearsal.noticed;
        } catch (final IOException e) {
            return 0;                                    // the first real loss takes longer
        }
    }

    private void loseOne() throws IOException {
        final PeerLink link;
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            final InetAddress host = InetAddress.getLoopbackAddress();
            listener.bind(new InetSocketAddress(host, 0)).configureBlocking(false);
            link = new PeerLink(
                    new Peer(PEER, host.getHostAddress() + ":" + listener.socket().getLocalPort()),
                    self, Keyring.OFF, selector,
                    new PeerLink.Callbacks(lost::offer, nowNs -> {}, AddressResolver::resolveAll),
                    System.nanoTime());
            await(link, () -> accepted != null || accept(listener));
            await(link, link::isUp);
            if (link.isUp()) {
                accepted.read(Handshake.buffer());       // unread bytes would cause a reset
            }
        } finally {
            CloseHelper.quietClose(accepted);            // the link's stream ends
            accepted = null;
        }
        await(link, () -> !lost.isEmpty());
        final PeerOutageTracker outage = lost.poll();
        noticed += outage != null && outage.report(0) ? 1 : 0;
        link.close();
    }

    private boolean accept(final ServerSocketChannel listener) {
        try {
            accepted = listener.accept();
            if (accepted != null) {
                accepted.write(self.encode());
            }
        } catch (final IOException e) {
            CloseHelper.quietClose(accepted);            // this round notices nothing
        }
        return accepted != null;
    }

    /** Runs the link until {@code isSo} is true or a short timeout expires. */
    private void await(final PeerLink link, final BooleanSupplier isSo) throws IOException {
        final long deadlineNs = System.nanoTime() + WAIT_NS;
        while (!isSo.getAsBoolean() && System.nanoTime() - deadlineNs < 0) {
            link.connectIfDue(System.nanoTime());
            selector.select(1);
            for (final SelectionKey key : selector.selectedKeys()) {
                if (key.isValid()) {
                    link.onReady(System.nanoTime());
                }
            }
            selector.selectedKeys().clear();
        }
    }
}
