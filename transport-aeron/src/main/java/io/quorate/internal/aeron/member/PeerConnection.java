package io.quorate.internal.aeron.member;

import io.quorate.internal.aeron.streams.PeerAddressLookups;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.wire.Message;
import org.agrona.DirectBuffer;

/**
 * The connection to one peer: a publication and a subscription on each lane. When the peer has
 * restarted or moved, it replaces the publications.
 */
final class PeerConnection {
    private Peer peer;
    private String endpoint;                     // null while a new address is looked up
    private PeerPublication controlPublication;
    private PeerPublication bulkPublication;
    private PeerSubscription control;
    private PeerSubscription bulk;
    private PeerHandshakes sealing;                 // null without keys
    private int answeredIncarnation = StreamIds.NO_INCARNATION;
    private boolean isPeerNew;

    PeerConnection(final Peer peer, final String endpoint) {
        this.peer = peer;
        this.endpoint = endpoint;
    }

    int peer() {
        return peer.id();
    }

    Peer toPeer() {
        return peer;
    }

    /** Whether this connection leads to the address {@code other}. */
    boolean isAt(final String other) {
        return other.equals(endpoint);
    }

    /**
     * Whether this connection leads to {@code wanted}. An empty address in it matches any address.
     */
    boolean isTo(final Peer wanted) {
        return PeerAddressLookups.isSame(peer, wanted);
    }

    /** Stops sending, as the peer has another address. The subscriptions stay. */
    void leaveFor(final Peer moved) {
        peer = moved;
        endpoint = null;
        controlPublication.close();
        bulkPublication.close();
    }

    /** Sets the endpoint after {@link #leaveFor}; {@link #publishAsync} must follow. */
    void arriveAt(final String next) {
        endpoint = next;
    }

    /** Sets the handshakes, before subscriptions and publications are made. */
    void sealBy(final PeerHandshakes handshakes) {
        sealing = handshakes;
    }

    /** The handshakes; null without keys. */
    PeerHandshakes sealing() {
        return sealing;
    }

    /** Sets the subscriptions. */
    void subscribe(final PeerSubscription controlHearing, final PeerSubscription bulkHearing) {
        control = controlHearing;
        bulk = bulkHearing;
    }

    /** Sets the publications and adds them; waits for the driver. */
    void publish(final PeerPublication toControl, final PeerPublication toBulk, final long nowNs) {
        controlPublication = toControl;
        bulkPublication = toBulk;
        controlPublication.connect(nowNs);
        bulkPublication.connect(nowNs);
    }

    /** Sets the publications and adds them without waiting, as the duty cycle runs. */
    void publishAsync(final PeerPublication toControl, final PeerPublication toBulk,
            final long nowNs) {
        controlPublication = toControl;
        bulkPublication = toBulk;
        controlPublication.connectAsync(nowNs);
        bulkPublication.connectAsync(nowNs);
    }

    /** Closes the publications and subscriptions. */
    void close() {
        controlPublication.close();
        bulkPublication.close();
        control.close();
        bulk.close();
        if (sealing != null) {
            sealing.close();
        }
    }

    /** Notes that the peer has connected; {@link #tend} then connects back if needed. */
    void onPeerConnected() {
        isPeerNew = true;
    }

    boolean send(final Message message) {
        return controlPublication.offer(message);
    }

    /**
     * Refuses the message until {@link #tend} has seen whether a new peer needs a new publication.
     * With keys, a restarted peer's first messages may come in the poll that finds it.
     */
    boolean send(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        return isPeerNew ? bulkPublication.refused()
                : bulkPublication.offer(message, body, offset, length);
    }

    int pollControl(final int limit) {
        return control.poll(limit);
    }

    int pollBulk(final int limit) {
        return bulk.poll(limit);
    }

    long bulkPieces() {
        return bulk.pieces();
    }

    /** Whether the peer has connected since the last {@link #tend}. */
    boolean isPeerNew() {
        return isPeerNew;
    }

    /**
     * Connects the publications that are not connected; returns whether connecting is still under
     * way.
     */
    boolean tend(final long nowNs) {
        final boolean isAnswering = sealing != null && sealing.tend(nowNs);
        if (endpoint == null) {
            isPeerNew = false;
            answeredIncarnation = control.incarnation();
            return false;
        }
        if (isPeerNew) {
            isPeerNew = false;
            connectBack(nowNs);
        }
        final boolean isReceiving = isReceiving();
        controlPublication.tendSocket(nowNs, true);
        bulkPublication.tendSocket(nowNs, isReceiving);   // too much memory for a peer that is gone
        final boolean isControlUnderWay = controlPublication.tend(nowNs, isReceiving);
        return bulkPublication.tend(nowNs, isReceiving) || isControlUnderWay || isAnswering;
    }

    private void connectBack(final long nowNs) {
        final int incarnation = control.incarnation();   // of one lane, so that it counts once
        if (incarnation != answeredIncarnation && answeredIncarnation != StreamIds.NO_INCARNATION) {
            controlPublication.reconnect(nowNs);      // they still point to the former process
            bulkPublication.reconnect(nowNs);
        }
        answeredIncarnation = incarnation;
        controlPublication.connectBack(nowNs);
        bulkPublication.connectBack(nowNs);
    }

    /** Whether the peer receives from this member. */
    boolean isConnected() {
        return controlPublication.isConnected();
    }

    /** Whether messages pass in both directions, and the peer is not known to refuse the keys. */
    boolean isReachable() {
        return isConnected() && isReceiving() && (sealing == null || !sealing.isRefused());
    }

    /** Whether the peer's datagrams arrive, whether or not its keys are accepted. */
    boolean isReached() {
        return control.hasImage() || bulk.hasImage();
    }

    /** Whether this member receives from the peer. */
    private boolean isReceiving() {
        return control.isConnected() || bulk.isConnected();
    }
}
