package io.quorate.internal.aeron.member;

import io.aeron.logbuffer.Header;
import io.quorate.internal.aeron.driver.DriverConnection;
import io.quorate.internal.aeron.driver.DriverHandle;
import io.quorate.internal.aeron.driver.DriverInvocationPolicy;
import io.quorate.internal.aeron.driver.DriverRunner;
import io.quorate.internal.aeron.sockets.DatagramSize;
import io.quorate.internal.aeron.streams.AeronResources;
import io.quorate.internal.aeron.streams.PeerAddressLookups;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.port.ClientHandler;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * A member's connections to its peers and clients, on one Aeron client. For one thread:
 * {@link #poll} also runs the Aeron client and an invoked driver.
 */
public final class MemberConnections implements AeronResources {
    private static final long TEND_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long LOOK_UP_NS = TimeUnit.SECONDS.toNanos(2);
    // The longest wait while connecting, whose steps need polls but no messages. A peer that starts
    // may take seconds until it answers.
    private static final long CONNECTING_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final DriverConnection connection;
    private final DriverHandle driver;
    private final DriverRunner runner;
    private final DriverInvocationPolicy invocations;
    private final TransportCounters counters;
    private final int frameCapacity;
    private final SealingContext sealing;                       // null without keys
    private PeerConnection[] links = {};
    private final Int2ObjectHashMap<PeerConnection> linkByPeer = new Int2ObjectHashMap<>();

    private BiFunction<Peer, String, PeerConnection> newLink;
    private BiConsumer<PeerConnection, String> publishAt;
    private PeerAddressLookups lookups;
    private ClientFacingEndpoint clients;
    private ListenAddressWatch listenWatch;
    private FrameHandler handler;
    private Throwable thrown;
    private String whyLost;
    private long tendAtNs = System.nanoTime();
    private long lookUpAtNs = tendAtNs + LOOK_UP_NS;
    private boolean isConnecting;
    private int first;   // which peer is polled first, so that a limit starves none

    /**
     * Creates it without peers.
     *
     * @param mtu     the length of a datagram in bytes
     * @param self    the member's id
     * @param sealing null without keys
     */
    MemberConnections(final DriverConnection connection, final TransportCounters counters,
            final int mtu, final int self, final SealingContext sealing) {
        this.connection = connection;
        driver = connection.driver();
        runner = driver.runner();
        invocations = new DriverInvocationPolicy(driver, connection.aeron(), self);
        this.counters = counters;
        this.sealing = sealing;
        frameCapacity = DatagramSize.batchCapacity(mtu, sealing != null);
    }

    /** Sets the initial peer connections, and the functions that connect new and moved peers. */
    void links(final PeerConnection[] toPeers, final PeerAddressLookups newPeers,
            final BiFunction<Peer, String, PeerConnection> toNewPeer,
            final BiConsumer<PeerConnection, String> toMovedPeer) {
        publishAt = toMovedPeer;
        lookups = newPeers;
        newLink = toNewPeer;
        links = toPeers;
        for (final PeerConnection link : toPeers) {
            linkByPeer.put(link.peer(), link);
        }
    }

    /** Implements {@link io.quorate.port.Transport#peers}. */
    public void peers(final List<Peer> peers) {
        for (final PeerConnection link : links) {
            if (peers.stream().noneMatch(peer -> peer.id() == link.peer())) {
                link.close();
                linkByPeer.remove(link.peer());
            }
        }
        lookups.keep(peers);
        final long nowNs = System.nanoTime();
        for (final Peer peer : peers) {
            final PeerConnection link = linkByPeer.get(peer.id());
            if (link == null) {
                lookups.expect(peer, nowNs);
            } else if (!link.isTo(peer)) {
                link.leaveFor(peer);
                lookups.expect(peer, nowNs);
            }
        }
        onLinks();
        lookups.pollResolved(nowNs, this::link);
        isConnecting = true;
    }

    /** Connects a peer whose endpoint was looked up, unless it is connected there already. */
    private void link(final Peer peer, final String endpoint) {
        final PeerConnection known = linkByPeer.get(peer.id());
        if (known == null) {
            linkByPeer.put(peer.id(), newLink.apply(peer, endpoint));
            onLinks();
            isConnecting = true;
        } else if (!known.isAt(endpoint) && !known.isConnected()) {
            known.leaveFor(peer);                // it has moved, or its name has another address
            publishAt.accept(known, endpoint);
            isConnecting = true;
        }
    }

    private void onLinks() {
        links = linkByPeer.values().toArray(new PeerConnection[0]);
    }

    public boolean send(final int to, final Message message) {
        message.seal(0);
        final PeerConnection link = linkByPeer.get(to);
        return link == null ? lost() : invocations.sent(to, link.send(message));
    }

    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        message.seal(length);
        final PeerConnection link = linkByPeer.get(to);
        return link == null ? lost()
                : invocations.sent(to, link.send(message, body, offset, length));
    }

    private boolean lost() {
        counters.onLost();
        return true;
    }

    /** Sets the endpoint for clients. */
    void clients(final ClientFacingEndpoint endpoint) {
        clients = endpoint;
    }

    public ClientFacingEndpoint clients() {
        return clients;
    }

    /** Makes the next poll maintain the connections, because a handshake is under way. */
    void hurry() {
        isConnecting = true;
    }

    /** Implements {@link io.quorate.port.Transport#piecesFrom}. */
    public long piecesFrom(final int member) {
        final PeerConnection link = linkByPeer.get(member);
        return link == null ? 0 : link.bulkPieces();
    }

    /** Implements {@link io.quorate.port.Transport#isReachable}. */
    public boolean isReachable(final int member) {
        final PeerConnection link = linkByPeer.get(member);
        return link != null && link.isReachable();
    }

    /** Implements {@link io.quorate.port.Transport#memberKey}. */
    public TrustedKey keyOf(final int member) {
        final PeerConnection link = linkByPeer.get(member);
        return link == null || sealing == null ? null : link.sealing().key();
    }

    /** Implements {@link io.quorate.port.Transport#clearText}. */
    public List<ClearText> clearText() {
        final List<ClearText> clear = new ArrayList<>();
        for (final PeerConnection link : links) {
            final String reason = sealing == null ? null : link.sealing().whyClear();
            if (reason != null) {
                clear.add(new ClearText(link.peer(), link.toPeer().address(), reason));
            }
        }
        clear.addAll(clients.clearText());
        return clear;
    }

    /** Sets the watch that detects when the member is unreachable at its listen address. */
    void watchBy(final ListenAddressWatch watch) {
        listenWatch = watch;
    }

    public int pollClients(final ClientHandler clientHandler, final int limit) {
        return invocations.read(clients.poll(clientHandler, limit));
    }

    public boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final boolean isTaken = clients.reply(client, message, body, offset, length);
        runner.onOffered(0);
        return isTaken;
    }

    public int frameCapacity() {
        return frameCapacity;
    }

    public int poll(final FrameHandler frameHandler, final int limit) {
        int work = invocations.beforePoll();
        tendLinks();
        handler = frameHandler;
        work += invocations.read(pollLinks(limit));
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
        return work;
    }

    private void tendLinks() {
        final boolean isUrgent = isConnecting || isPeerNew();
        if (!isUrgent && !invocations.isCheckDue()) {
            return;
        }
        final long nowNs = System.nanoTime();
        if (!isUrgent && nowNs - tendAtNs < 0) {
            return;
        }
        tendAtNs = nowNs + TEND_NS;
        final String whyMoved = listenWatch.whyMoved();
        whyLost = whyMoved == null ? connection.whyLost() : whyMoved;
        if (isLost()) {
            return;
        }
        connection.tendAsMember(nowNs);
        isConnecting = sealing != null && clients.tend(nowNs, sealing.tend(nowNs));
        if (nowNs - lookUpAtNs >= 0) {
            lookUpAtNs = nowNs + LOOK_UP_NS;
            lookUpLost(nowNs);
            listenWatch.look(links);
        }
        if (lookups.underWay() > 0) {
            lookups.pollResolved(nowNs, this::link);
        }
        for (final PeerConnection link : links) {
            final boolean isUnderWay = link.tend(nowNs);     // which may call hurry()
            isConnecting |= isUnderWay;
        }
    }

    /** Looks up peers without a connection, which may have moved to another address. */
    private void lookUpLost(final long nowNs) {
        for (final PeerConnection link : links) {
            if (!link.isConnected()) {
                lookups.lookUpAgain(link.toPeer(), nowNs);
            }
        }
    }

    private boolean isPeerNew() {
        for (final PeerConnection link : links) {
            if (link.isPeerNew()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isLost() {
        return whyLost != null;
    }

    @Override
    public String whyLost() {
        return whyLost;
    }

    /**
     * Waits for messages. Returns false if it cannot wait, or can wait only briefly, as while
     * connecting.
     */
    public boolean await(final long timeoutNs) {
        final boolean isUnderWay = isConnecting || lookups.underWay() > 0;
        final boolean hasWaited =
                invocations.await(isUnderWay ? Math.min(timeoutNs, CONNECTING_NS) : timeoutNs);
        return hasWaited && !isUnderWay;
    }

    /** The driver that these connections use. */
    public DriverHandle driver() {
        return driver;
    }

    /** Sends what was offered, unless another transport shares the driver. */
    public void flush() {
        invocations.flush();
    }

    /** Ends a wait. Any thread may call it. */
    public void wake() {
        driver.wake();
    }

    private int pollLinks(final int limit) {
        final int frames = pollOnce(limit);
        return frames == 0 && invocations.afterEmptyPoll() > 0 ? pollOnce(limit) : frames;
    }

    private int pollOnce(final int limit) {
        final int peers = links.length;
        first = first + 1 < peers ? first + 1 : 0;
        int frames = 0;
        for (int i = 0; i < peers && frames < limit; i++) {
            frames += link(first + i).pollControl(limit - frames);
        }
        for (int i = 0; i < peers && frames < limit; i++) {
            frames += link(first + i).pollBulk(limit - frames);
        }
        return frames;
    }

    private PeerConnection link(final int index) {
        return links[index < links.length ? index : index - links.length];
    }

    /** Handles a whole frame. It keeps what the handler throws, since Aeron would swallow it. */
    void onFrame(final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
        if (thrown != null) {
            return;
        }
        try {
            handler.onFrame(buffer, offset, length);
        } catch (final RuntimeException | Error fromHandler) {
            thrown = fromHandler;
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
