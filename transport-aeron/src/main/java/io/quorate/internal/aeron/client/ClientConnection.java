package io.quorate.internal.aeron.client;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import io.quorate.internal.aeron.driver.DriverConnection;
import io.quorate.internal.aeron.driver.PublicationRequest;
import io.quorate.internal.aeron.driver.SendSocketChooser;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.aeron.streams.ChunkedMessage;
import io.quorate.internal.aeron.streams.Offers;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A client's connection to one member: a publication for requests and a subscription for replies.
 * It connects when the client first sends, and again after the member was lost. The first message,
 * {@link ClientRequest#CONNECT}, carries the address for replies and is repeated until the member
 * has connected back. With keys, the handshake of {@link ClientConnectionEncryption} does that.
 *
 * <p>While it does not connect it tries new sockets, and looks whether this host has another
 * address by now.
 */
final class ClientConnection {
    private static final long CONNECT_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    // How long replies may come to requests on a publication that was replaced by a longer one.
    private static final long LATE_ANSWERS_NS = TimeUnit.SECONDS.toNanos(10);
    // How long a member that receives requests may take to connect back.
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int MESSAGES_PER_TERM = 8;

    private final Aeron aeron;
    private final RequestAddress target;
    private final ErrorHandler errors;
    private final SendSocketChooser sockets;
    private final ReplySubscriptions ports;
    private final FragmentHandler reader;
    private final ClientConnectionEncryption sealing;   // null without keys
    private final ClientRequest connect = ClientRequest.allocated();
    private final UnsafeBuffer endpoint = new UnsafeBuffer(0, 0);
    private final ConnectRetryTimer retry = new ConnectRetryTimer();
    private ReplySubscriptions.Replies port;
    private ReplySubscriptions.Request nextPort;        // null unless the port is being replaced
    private Subscription replies;
    private ExclusivePublication publication;
    private ExclusivePublication former;   // replaced by a longer one, open for late replies
    private int termLength = StreamIds.CLIENT_TERM;
    private PublicationRequest pending;                 // null unless the driver is adding one
    private long requestedNs;
    private long connectSentNs;
    private long waitingSinceNs;
    private boolean isWaiting;       // the last message was refused or lost
    private boolean wasReached;      // whether requests arrived then, though no replies
    private boolean hasSent;
    private boolean isQuiet;         // nothing has arrived since a request at quietSinceNs
    private long quietSinceNs;
    private boolean isConnectSent;   // whether CONNECT was sent on this publication
    private boolean hasConnected;    // whether this publication ever was connected
    private long socket;             // its tag
    private boolean isUnanswered;    // requests arrive, and the member has not connected back
    private long unansweredSinceNs;
    private int silences;            // how often in a row that has lasted too long

    /**
     * Subscribes to the member's replies; the first {@link #send} connects.
     *
     * @param driver  receives the driver's errors; the connection is tried again later
     * @param sealing null without keys
     */
    ClientConnection(final DriverConnection driver, final RequestAddress target,
            final ReplySubscriptions ports, final long clusterId, final FragmentHandler onFrame,
            final ClientConnectionEncryption sealing) {
        aeron = driver.aeron();
        errors = driver.errors();
        sockets = driver.driver().sendSockets();
        this.target = target;
        this.ports = ports;
        this.sealing = sealing;
        reader = sealing == null ? new FragmentAssembler(new ChunkedMessage.Assembler(onFrame))
                : sealing;
        connect.speaker(clusterId, 0, 0);
        listen(ports.open(target.member()));
    }

    private void listen(final ReplySubscriptions.Replies opened) {
        port = opened;
        replies = port.subscription();
        endpoint.wrap(port.endpoint().getBytes(StandardCharsets.US_ASCII));
        connect.kind(ClientRequest.CONNECT, 0).correlation(replies.streamId())
                .body(endpoint, 0, endpoint.capacity());
    }

    Peer toMember() {
        return target.member();
    }

    /** Whether this connection leads to the address {@code other}. */
    boolean isAt(final String other) {
        return target.endpoint().equals(other);
    }

    /** Whether this client has ever sent to the member. */
    boolean isWanted() {
        return hasSent;
    }

    boolean isConnected() {
        return publication != null && publication.isConnected();
    }

    /** Whether requests can be sent, and their replies can arrive. */
    boolean isReady() {
        return isConnected()
                && (sealing == null ? isConnectSent && replies.isConnected() : sealing.isReady());
    }

    /** Closes the publication and the subscription. */
    void close() {
        if (pending != null) {
            pending.cancel();
            pending = null;
        }
        closeFormer();
        if (publication != null) {
            publication.close();
        }
        if (nextPort != null) {
            nextPort.cancel();
        }
        replies.close();
    }

    int poll(final int limit) {
        if (sealing != null && sealing.isUnderWay()) {
            tendKeys(System.nanoTime());
        }
        final int frames = replies.poll(reader, limit);
        isQuiet &= frames == 0;
        return frames;
    }

    /**
     * Closes an expired former publication, and continues handshakes and the replacement of a port.
     * Call it several times a second.
     */
    void tend(final long nowNs) {
        if (former != null && nowNs - requestedNs > LATE_ANSWERS_NS) {
            closeFormer();
        }
        tendPort(nowNs);
        if (sealing != null) {
            tendKeys(nowNs);
        }
    }

    private void tendKeys(final long nowNs) {
        if (sealing.hasEnded()) {
            connect(nowNs);
        } else if (isConnected()) {
            sealing.tend(publication, replies, port.endpoint(), nowNs);
        }
    }

    private void closeFormer() {
        if (former != null) {
            former.close();
            former = null;
        }
    }

    /** Sends a message; returns false while it is connecting or if there is no room. */
    boolean send(final Message message, final DirectBuffer body, final int offset,
            final int length, final long nowNs) {
        final DirectBuffer head = message.buffer();
        final int headLength = message.fixedLength();
        final int frameLength = headLength + length
                + (sealing == null ? 0 : SealedFrameHeader.OVERHEAD);
        if (frameLength > termLength / MESSAGES_PER_TERM) {
            lengthen(frameLength, nowNs);
        }
        if (!ensureConnected(nowNs)) {
            return hasWaited(nowNs);                   // then it counts as sent, and is lost
        }
        isWaiting = false;
        if (sealing != null && !sealing.keys().isClear()) {
            return sealing.keys().offer(message, body, offset,
                    length) != Publication.BACK_PRESSURED;
        }
        final long position = Offers.offer(publication, head, headLength, body, offset, length);
        return position != Publication.BACK_PRESSURED && position != Publication.ADMIN_ACTION;
    }

    /**
     * Returns whether the wait for the member to connect back has timed out. The first call starts
     * the timer.
     */
    private boolean hasWaited(final long nowNs) {
        final boolean isReached = isConnected();
        if (!isWaiting || isReached && !wasReached) {      // a member that has come up gets time
            isWaiting = true;
            waitingSinceNs = nowNs;
        }
        wasReached = isReached;
        return nowNs - waitingSinceNs > TIMEOUT_NS;
    }

    /**
     * Creates a publication with Aeron terms long enough for {@code messageLength}; the old one
     * stays open for late replies.
     */
    private void lengthen(final int messageLength, final long nowNs) {
        termLength = BitUtil.findNextPositivePowerOfTwo(MESSAGES_PER_TERM * messageLength);
        if (publication != null) {
            closeFormer();
            former = publication;
            publication = null;
            connect(nowNs);
        } else if (pending != null) {
            pending.cancel();
            connect(nowNs);
        }
    }

    /** Replaces the publication, if there is one, by a new one. */
    void renew(final long nowNs) {
        if (publication != null) {
            connect(nowNs);
        }
    }

    /** Whether both directions are connected; if not, does the next step to connect them. */
    boolean ensureConnected(final long nowNs) {
        if (pending != null) {
            awaitDriver();
            retry.start(nowNs);
        }
        tendPort(nowNs);
        if (sealing != null && !sealing.isReady()) {
            tendKeys(nowNs);
        }
        if (isConnected()) {
            hasConnected = true;
            retry.onConnected();
            return ensureAnswered(nowNs);
        }
        if (pending == null && !hasSent) {
            connect(nowNs);
        } else if (pending == null && retry.expire(nowNs)) {
            final boolean hasMoved = ports.hasMoved(target.member(), port);
            if (hasMoved || !hasConnected) {
                sockets.abandon(target.channel(), socket);
            }
            if (hasMoved) {
                retry.start(nowNs);
                listenAnew(nowNs);
            } else {
                connect(nowNs);
            }
        }
        return false;
    }

    /**
     * Whether the member has connected back for replies. Repeats the request until it has, and also
     * while it is quiet: the connection may be that of its former process, and the new one needs
     * the address.
     */
    private boolean ensureAnswered(final long nowNs) {
        final boolean isAnswered = sealing == null ? replies.isConnected() : sealing.isReady();
        quietSinceNs = isQuiet ? quietSinceNs : nowNs;
        isQuiet = true;
        final boolean isInDoubt = !isAnswered || nowNs - quietSinceNs > CONNECT_RETRY_NS;
        if ((sealing == null || sealing.needsConnect())
                && (!isConnectSent || isInDoubt && nowNs - connectSentNs > CONNECT_RETRY_NS)) {
            connectSentNs = nowNs;
            connect.seal(endpoint.capacity());
            isConnectSent |= publication.offer(connect.buffer(), 0, connect.fixedLength(), endpoint,
                    0, endpoint.capacity()) > 0;
        }
        if (isAnswered) {
            isUnanswered = false;
            silences = 0;
            return isConnectSent || sealing != null;
        }
        if (!isUnanswered) {
            isUnanswered = true;
            unansweredSinceNs = nowNs;
        } else if (nowNs - unansweredSinceNs > SILENCE_NS) {
            unansweredSinceNs = nowNs;
            onSilence(nowNs);
        }
        return false;
    }

    /**
     * Handles a timeout in which the member received requests but no reply arrived. The first time,
     * it switches to another reply port. The second time, it logs a warning.
     */
    private void onSilence(final long nowNs) {
        silences++;
        if (silences == 1 || ports.hasMoved(target.member(), port)) {
            ports.abandon(port);
            listenAnew(nowNs);
        } else if (silences == 2 && sealing != null && sealing.whySilent() != null) {
            AeronErrors.warn("this client cannot establish an encrypted connection with member "
                    + target.member().id() + " at " + target.endpoint() + ": "
                    + sealing.whySilent());
        } else if (silences == 2 && !port.endpoint().isEmpty()) {
            AeronErrors.warn("member " + target.member().id() + " at " + target.endpoint()
                    + " receives this client's requests, but no reply arrives at UDP "
                    + port.endpoint() + ", where the client listens; unless the member is still"
                    + " starting or overloaded, check that it can reach that address, with no"
                    + " firewall or NAT in between");
        }
    }

    /**
     * Begins to replace the subscription, and then the publication. It does not wait, because a
     * busy driver can take seconds, and this thread may run many other clients.
     */
    private void listenAnew(final long nowNs) {
        try {
            nextPort = nextPort == null ? ports.request(target.member()) : nextPort;
        } catch (final TransportException | AeronException refused) {
            errors.onError(refused);
            connect(nowNs);
        }
    }

    /** Keeps the old subscription if the member has answered there, or the new one has failed. */
    private void tendPort(final long nowNs) {
        if (nextPort == null || pending != null) {
            return;
        }
        if (isReady()) {
            nextPort.cancel();
            nextPort = null;
            return;
        }
        try {
            final ReplySubscriptions.Replies opened = nextPort.poll(nowNs);
            if (opened == null) {
                return;
            }
            replies.close();
            listen(opened);
        } catch (final TransportException | AeronException refused) {
            errors.onError(refused);
        }
        nextPort = null;
        connect(nowNs);
    }

    private void connect(final long nowNs) {
        if (sealing != null) {
            sealing.reset();
        }
        hasSent = true;
        isConnectSent = false;
        hasConnected = false;
        isUnanswered = false;
        socket = sockets.select(target.channel());
        requestedNs = nowNs;
        retry.start(nowNs);
        if (publication != null) {
            publication.close();
            publication = null;
        }
        try {
            pending = new PublicationRequest(aeron,
                    target.channel().termLength(termLength).build(), target.streamId());
        } catch (final AeronException refused) {
            pending = null;       // the driver lacks a resource: tried again later
            errors.onError(refused);
        }
    }

    private void awaitDriver() {
        try {
            publication = pending.poll();
            if (publication != null) {
                pending = null;
            }
        } catch (final AeronException refused) {
            pending = null;
            errors.onError(refused);
        }
    }

    /**
     * Tells a client when to replace a publication that is not connected. Aeron itself asks the
     * member ten times a second, so a new publication helps only where it needs another socket.
     * Each costs a file, and a crowded member lets clients wait for seconds: so the waits double,
     * up to 4 s.
     */
    private static final class ConnectRetryTimer {
        private static final long FIRST_NS = TimeUnit.SECONDS.toNanos(1);
        private static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(4);

        private long waitNs = FIRST_NS;
        private long startNs;

        /** Starts the wait; call it again when the driver has made the publication. */
        void start(final long nowNs) {
            startNs = nowNs;
        }

        /** Whether the wait is over. If so, the next one is longer. */
        boolean expire(final long nowNs) {
            if (nowNs - startNs <= waitNs) {
                return false;
            }
            waitNs = Math.min(2 * waitNs, LONGEST_NS);
            return true;
        }

        void onConnected() {
            waitNs = FIRST_NS;
        }
    }

    /**
     * The address at which a member receives the requests of clients.
     *
     * @param member   the member
     * @param endpoint its IP address and port
     * @param channel  the channel to it, without a term length
     * @param streamId the stream for clients
     */
    record RequestAddress(Peer member, String endpoint, ChannelUriStringBuilder channel,
            int streamId) {
    }
}
