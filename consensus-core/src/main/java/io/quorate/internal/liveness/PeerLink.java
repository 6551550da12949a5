package io.quorate.internal.liveness;

import io.quorate.internal.links.LivenessLinkTokens;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;

/**
 * The connection by which this process watches one peer.
 * <pre>
 *   DOWN ──connect──► CONNECTING ──► HANDSHAKE ──its handshake──► UP ──end of stream──► DOWN
 *     ▲   refused: the process is gone  │ end of stream
 *     └─────────────────────────────────┴── connects again, after a delay that doubles
 * </pre>
 * An end of stream alone proves nothing, as connections break for many reasons. A peer counts as
 * lost if the next connection is refused and the {@link PeerOutageTracker} takes that as proof, or
 * if the next handshake has another incarnation. A peer that was never connected is never reported
 * as lost.
 *
 * <p>With keys, both ends show the numbers that the transport has got from the peer. Until it has
 * got them, the link connects only where clear text is accepted.
 */
final class PeerLink {
    private static final long DELAY_NS_MIN = TimeUnit.MICROSECONDS.toNanos(500);
    /** A process that is gone needs longer to come back, and others elect a leader meanwhile. */
    private static final long DELAY_NS_REFUSED = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long DELAY_NS_MAX = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Callbacks.
     *
     * @param onLost   receives the outage of a peer whose process is gone
     * @param onEnded  receives the time at which an open connection ended
     * @param resolver looks up host:port, and may block
     */
    record Callbacks(Consumer<PeerOutageTracker> onLost, LongConsumer onEnded,
            Function<String, List<InetSocketAddress>> resolver) {
    }

    private enum State {
        DOWN,
        CONNECTING,
        HANDSHAKE,
        UP
    }

    private final Peer peer;
    private final Handshake self;
    private final Keyring keyring;
    private final Selector selector;
    private final Callbacks callbacks;
    private final AddressResolver address;
    private final ByteBuffer received = Handshake.buffer();
    private volatile State state = State.DOWN;      // only the liveness thread writes it
    private SocketChannel channel;
    private volatile PeerOutageTracker outage;               // null while it is up, and before that
    private PeerOutageTracker nextOutage;
    private Handshake known;                         // null until the first connection
    private long expected;                           // the number that the peer must show
    private long dueNs;
    private long delayNs = DELAY_NS_MIN;

    PeerLink(final Peer peer, final Handshake self, final Keyring keyring,
            final Selector selector, final Callbacks callbacks, final long nowNs) {
        this.peer = peer;
        this.self = self;
        this.keyring = keyring;
        this.selector = selector;
        this.callbacks = callbacks;
        address = new AddressResolver(peer.address(), callbacks.resolver);
        address.refresh(nowNs);
        dueNs = nowNs;
    }

    Peer peer() {
        return peer;
    }

    /** Whether the connection is open, so that its end will be noticed. Any thread may call it. */
    boolean isUp() {
        return state == State.UP;
    }

    /**
     * Records a message from the peer; see {@link PeerOutageTracker#onHeard}. Any thread may call
     * it.
     */
    boolean onHeard() {
        final PeerOutageTracker current = outage;
        return current != null && current.onHeard();
    }

    /** Starts or times out a connection attempt; returns the nanoseconds until more is due. */
    long connectIfDue(final long nowNs) {
        if (state != State.UP && nowNs - dueNs >= 0) {
            if (state == State.DOWN) {
                connect(nowNs);
            } else {
                disconnect(nowNs);               // neither refused nor connected in time
            }
        }
        return state == State.UP ? Long.MAX_VALUE : Math.max(0, dueNs - nowNs);
    }

    private void connect(final long nowNs) {
        final InetSocketAddress target = address.get();
        if (target == null || keyring.members() == SecurityMode.REQUIRED && numbers() == null) {
            disconnect(nowNs);                   // its name or its numbers are still to come
            return;
        }
        try {
            state = State.CONNECTING;
            dueNs = nowNs + TIMEOUT_NS;
            channel = SocketChannel.open();
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_CONNECT, this);
            if (channel.connect(target)) {
                onReady(nowNs);
            }
        } catch (final IOException | UnsupportedAddressTypeException e) {
            failed(e, nowNs);
        }
    }

    /** Continues when the selector reports the channel as ready. */
    void onReady(final long nowNs) {
        try {
            if (state == State.CONNECTING) {
                channel.finishConnect();
                TcpKeepAlive.enable(channel);
                channel.write(greeting());
                channel.keyFor(selector).interestOps(SelectionKey.OP_READ);
                received.clear();
                state = State.HANDSHAKE;
            } else {
                read(nowNs);
            }
        } catch (final IOException e) {
            failed(e, nowNs);
        }
    }

    private LivenessLinkTokens.Pair numbers() {
        return keyring.isOn()
                ? keyring.linkNumbers().of(self.clusterId(), self.member(), peer.id()) : null;
    }

    private ByteBuffer greeting() {
        final LivenessLinkTokens.Pair numbers = numbers();
        expected = numbers == null ? LivenessLinkTokens.NONE : numbers.ofMember();
        return self.encode(numbers == null ? LivenessLinkTokens.NONE : numbers.ofWatcher(),
                Handshake.buffer());
    }

    private void read(final long nowNs) throws IOException {
        final int count = channel.read(received);
        if (count < 0) {
            disconnect(nowNs, true);
        } else if (!received.hasRemaining() && state == State.HANDSHAKE) {
            onHandshake(Handshake.decode(received, self.clusterId(), expected), nowNs);
        } else if (state == State.UP && count > 0) {
            disconnect(nowNs);               // a peer sends nothing after its handshake
        }
    }

    private void onHandshake(final Handshake handshake, final long nowNs) {
        if (handshake == null || handshake.member() != peer.id()) {
            disconnect(nowNs);
            return;
        }
        if (known != null && known.incarnation() != handshake.incarnation()) {
            callbacks.onLost.accept(outage);     // it has restarted already
        }
        outage = null;
        nextOutage = new PeerOutageTracker(peer.id());
        known = handshake;
        received.clear();
        state = State.UP;
        delayNs = DELAY_NS_MIN;
    }

    /**
     * Handles a failed connection, and reports the peer as lost if it was refused. A refusal is
     * told from the kernel's timeout by its speed, as the JDK throws the same exception for both.
     */
    private void failed(final Exception reason, final long nowNs) {
        final boolean isRefused = reason instanceof ConnectException && nowNs - dueNs < 0;
        if (isRefused && outage != null && outage.onRefused(peer.address())) {
            callbacks.onLost.accept(outage);
            delayNs = Math.max(delayNs, DELAY_NS_REFUSED);   // no need to hurry any more
        }
        disconnect(nowNs);
    }

    private void disconnect(final long nowNs) {
        disconnect(nowNs, false);
    }

    /** Closes the connection and schedules the next: at once if it was open, else after a delay. */
    private void disconnect(final long nowNs, final boolean isEndOfStream) {
        close();
        if (state == State.UP) {
            outage = nextOutage.begin(isEndOfStream);
            callbacks.onEnded.accept(nowNs);
        } else {
            address.refresh(nowNs);
            if (known == null) {                 // later, another address's refusal would mislead
                address.onFailed(address.get());
            }
        }
        dueNs = state == State.UP ? nowNs : nowNs + delayNs;
        delayNs = state == State.UP ? DELAY_NS_MIN : Math.min(2 * delayNs, DELAY_NS_MAX);
        state = State.DOWN;
    }

    void close() {
        CloseHelper.quietClose(channel);
        channel = null;
    }
}
