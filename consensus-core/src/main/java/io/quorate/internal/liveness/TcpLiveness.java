package io.quorate.internal.liveness;

import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.port.Liveness;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/**
 * Notices that a peer's process has ended, by a TCP connection to the port that it uses for UDP.
 * However a process ends, its kernel closes its connections and refuses new ones. After one
 * {@link Handshake} each connection is silent. One thread waits for all connections and passes
 * lost peers to the duty cycle through a queue.
 */
public final class TcpLiveness implements Liveness {
    private static final System.Logger LOGGER = System.getLogger("io.quorate.node");
    private static final int QUEUE = 256;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Handshake self;
    private final Keyring keyring;
    private final Selector selector;
    private final ServerSocketChannel listener;          // null for a client, which nobody watches
    private final boolean isUnshared;
    private final OneToOneConcurrentArrayQueue<PeerOutageTracker> lost =
            new OneToOneConcurrentArrayQueue<>(QUEUE);
    private final PeerLink.Callbacks callbacks;
    private final AtomicInteger timesUnwatched = new AtomicInteger();
    private final CompletableFuture<Void> accepting = new CompletableFuture<>();
    private final Thread thread;
    private List<Peer> followed = List.of();         // what the thread has followed so far
    private InboundLinkThread server;                // one of these two accepts a member's watchers
    private InboundLinks watchers;
    private boolean hasWarned;
    private long polls;                              // of the polling thread
    private volatile PeerLink[] links = {};
    private volatile List<Peer> peers = List.of();
    private volatile long endedNs;                   // when an open connection ended last
    private volatile boolean isBreakRequested;
    private volatile Runnable waker = () -> {};
    private volatile boolean isClosed;

    private TcpLiveness(final Handshake self, final Keyring keyring, final Selector selector,
            final ServerSocketChannel listener, final boolean isUnshared,
            final Function<String, List<InetSocketAddress>> resolver) {
        this.self = self;
        this.keyring = keyring;
        this.selector = selector;
        this.listener = listener;
        this.isUnshared = isUnshared;
        callbacks = new PeerLink.Callbacks(this::onLost, nowNs -> endedNs = nowNs, resolver);
        thread = new Thread(this::run, self.member() == Handshake.CLIENT ? "quorate-liveness"
                : "quorate-liveness-" + self.member());
        thread.setDaemon(true);
        thread.start();
    }

    /** Opens the links of a member, with {@code isUnshared} set to true. */
    public static TcpLiveness open(final long clusterId, final int member, final int incarnation,
            final String address) {
        return open(clusterId, member, incarnation, address, true);
    }

    /**
     * Listens at {@code address} for processes that watch this one, and starts to watch peers.
     *
     * @param incarnation the process incarnation; different for each start
     * @param isUnshared  whether to make peers notice a kill of this process sooner, where
     *                    possible; see {@link InboundLinkThread}
     * @throws TransportException if the address can't be listened at
     */
    public static TcpLiveness open(final long clusterId, final int member, final int incarnation,
            final String address, final boolean isUnshared) {
        return open(new Handshake(clusterId, member, incarnation), Keyring.OFF, address,
                isUnshared);
    }

    public static TcpLiveness open(final Handshake self, final Keyring keyring,
            final String address, final boolean isUnshared) {
        try {
            final Selector selector = Selector.open();
            final ServerSocketChannel listener = ServerSocketChannel.open();
            try {
                listener.bind(Address.parse(address).resolve());
                listener.configureBlocking(false);
            } catch (final IOException | RuntimeException e) {
                listener.close();
                selector.close();
                throw e;
            }
            return new TcpLiveness(self, keyring, selector, listener, isUnshared,
                    AddressResolver::resolveAll);
        } catch (final IOException | RuntimeException e) {
            throw new TransportException("member " + self.member() + " cannot listen for liveness"
                    + " links at TCP " + address + ": " + e.getMessage()
                    + "; free the port, or set detector.link = none", e);
        }
    }

    /**
     * Watches the members for a client, without listening for watchers itself.
     *
     * @throws TransportException if the process may open nothing more
     */
    public static TcpLiveness watch(final long clusterId, final Keyring keyring,
            final Function<String, List<InetSocketAddress>> resolver) {
        try {
            return new TcpLiveness(new Handshake(clusterId, Handshake.CLIENT, 0), keyring,
                    Selector.open(), null, false, resolver);
        } catch (final IOException e) {
            throw new TransportException("a client cannot watch the members over TCP: "
                    + e.getMessage() + "; raise this process's limit of open files, or set the"
                    + " client's link to none", e);
        }
    }

    @Override
    public int poll(final LostHandler handler) {
        int count = 0;
        polls++;
        for (PeerOutageTracker outage = lost.poll(); outage != null; outage = lost.poll()) {
            if (outage.report(polls)) {
                handler.onLost(outage.peer());
                count++;
            }
        }
        return count;
    }

    /**
     * Records a message from the peer; returns whether the peer is proven alive despite refused
     * connections. Any thread may call it.
     */
    @Override
    public boolean onHeard(final int peer) {
        final PeerLink link = linkTo(peer);
        return link != null && link.onHeard();
    }

    @Override
    public void wakeBy(final Runnable next) {
        waker = next;
    }

    @Override
    public long endedNs() {
        return endedNs;
    }

    @Override
    public void peers(final List<Peer> next) {
        peers = List.copyOf(next);
        selector.wakeup();
    }

    /** Whether the connection to the peer is open. Any thread may call it. */
    @Override
    public boolean isWatching(final int peer) {
        final PeerLink link = linkTo(peer);
        return link != null && link.isUp();
    }

    /** Waits until an open listener answers watchers. Before that, they cannot notice a kill. */
    public void awaitAccepting() {
        accepting.join();
    }

    /**
     * Returns how often the last connection of those that watch this process has ended. They may
     * have taken that for its end. Any thread may call it.
     */
    public int timesUnwatched() {
        return timesUnwatched.get();
    }

    private PeerLink linkTo(final int peer) {
        for (final PeerLink link : links) {
            if (link.peer().id() == peer) {
                return link;
            }
        }
        return null;
    }

    /** Breaks the connections of the processes that watch this one, as a network may. For tests. */
    void breakConnections() {
        isBreakRequested = true;
        selector.wakeup();
    }

    // ---- the thread -----------------------------------------------------------------------------

    private void run() {
        while (!isClosed) {
            try {
                doWork();
            } catch (final IOException | RuntimeException | Error e) {
                pauseAfter(e);
            }
        }
        for (final PeerLink link : links) {
            link.close();
        }
        stopListening();
        if (watchers != null) {
            watchers.close();
        } else if (server != null) {
            server.close();
        }
        CloseHelper.quietClose(selector);
    }

    private void doWork() throws IOException {
        if (listener != null && server == null && watchers == null) {
            try {
                startServer();
            } finally {
                accepting.complete(null);
            }
        }
        selector.select(waitMs());
        if (isBreakRequested) {
            isBreakRequested = false;
            closeWatchers();
        }
        final long nowNs = System.nanoTime();
        for (final SelectionKey key : selector.selectedKeys()) {
            ready(key, nowNs);
        }
        selector.selectedKeys().clear();
    }

    /**
     * Logs a failure and pauses before the next attempt. The thread must go on, because peers take
     * a closed port for the end of this process.
     */
    private void pauseAfter(final Throwable failure) {
        LockSupport.parkNanos(RETRY_NS);
        try {
            if (!hasWarned) {
                LOGGER.log(Level.WARNING, thread.getName() + " failed and will try again; until it"
                        + " succeeds, only timeouts detect that a member has stopped", failure);
            }
            hasWarned = true;
        } catch (final RuntimeException | Error e) {
            hasWarned = false;                   // the log lacks memory or files, too
        }
    }

    /** Starts accepting connections. May take 0.2 s, as a JVM's first native call is slow. */
    private void startServer() throws IOException {
        server = isUnshared ? InboundLinkThread.start(self, keyring, listener, timesUnwatched)
                : null;
        if (server == null) {
            watchers = new InboundLinks(self, keyring, selector, listener, timesUnwatched);
        }
    }

    private void closeWatchers() throws IOException {
        if (watchers != null) {
            watchers.close();
        } else if (server != null) {
            server.breakConnections();
        }
    }

    /** Closes the listening socket first, so that disconnected peers cannot reconnect. */
    private void stopListening() {
        CloseHelper.quietClose(listener);
        try {
            selector.selectNow();                // it listens until the selector has let it go
        } catch (final IOException e) {
            // the selector is closed next, and the socket with it
        }
    }

    private void ready(final SelectionKey key, final long nowNs) {
        if (!key.isValid()) {
            return;
        }
        if (key.attachment() instanceof PeerLink link) {
            link.onReady(nowNs);
        } else {
            watchers.onReady(key, nowNs);
        }
    }

    /** Does the connection work that is due; returns the next timeout in ms, 0 for none. */
    private long waitMs() {
        follow();
        final long nowNs = System.nanoTime();
        long waitNs = watchers == null ? Long.MAX_VALUE : watchers.onTime(nowNs);
        for (final PeerLink link : links) {
            waitNs = Math.min(waitNs, link.connectIfDue(nowNs));
        }
        return waitNs == Long.MAX_VALUE ? 0
                : Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNs));
    }

    @SuppressWarnings("ReferenceEquality")       // identity is meant
    private void follow() {
        final List<Peer> next = peers;
        if (next == followed) {
            return;
        }
        followed = next;
        final List<PeerLink> kept = new ArrayList<>();
        for (final PeerLink link : links) {
            if (next.contains(link.peer())) {
                kept.add(link);
            } else {
                link.close();
            }
        }
        links = kept.toArray(PeerLink[]::new);
        for (final Peer peer : next) {
            if (!peer.address().isEmpty() && linkTo(peer.id()) == null) {
                kept.add(new PeerLink(peer, self, keyring, selector, callbacks, System.nanoTime()));
                links = kept.toArray(PeerLink[]::new);
            }
        }
    }

    private void onLost(final PeerOutageTracker outage) {
        lost.offer(outage);
        waker.run();
    }

    /** Starts to close everything and does not wait for it. Any thread may call it. */
    public void end() {
        isClosed = true;
        selector.wakeup();
    }

    @Override
    public void close() {
        end();
        ThreadJoiner.awaitEnd(thread);
    }
}
