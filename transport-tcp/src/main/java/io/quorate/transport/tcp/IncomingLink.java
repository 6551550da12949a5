package io.quorate.transport.tcp;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.sealing.HandshakeParties;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.internal.sealing.SealedStreamResponder;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.security.SecurityMode;
import io.quorate.security.TrustedKey;
import io.quorate.transport.tcp.Connection.End;
import io.quorate.wire.Message;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A connection that a member has accepted. Its greeting shows whether it is a client's, another
 * member's, or meant for another member. It counts as a <i>stranger</i> until it has greeted and,
 * where keys are required, has proved one.
 */
final class IncomingLink implements Connection.Owner {
    private static final long GREETING_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long HANDSHAKE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long MEMBER_SILENCE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long CLIENT_SILENCE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long UNREAD_NS = TimeUnit.SECONDS.toNanos(10);

    /** Even, and never used again by this member. */
    final long number;
    final Connection connection;
    /** Null until it has greeted. */
    Greeting greeting;
    /** Null unless it is meant for another member. */
    Relay relay;
    boolean isStranger = true;
    /** Its place in the list of all links. */
    int index;

    private final MemberPort port;
    private final Endpoint endpoint;
    private final SealingContext sealing;
    private final long acceptedNs;
    private SealedStreamResponder responder;     // null unless both ends have keys
    private boolean takesClearText;
    private boolean isSealed;
    private boolean hasSentMessage;
    private int pauses;                          // that the member has begun and not ended
    private UnsafeBuffer report;                 // null unless the caller has a window

    IncomingLink(final MemberPort port, final Endpoint endpoint, final SocketChannel channel,
            final long number) throws IOException {
        this.port = port;
        this.endpoint = endpoint;
        this.number = number;
        sealing = endpoint.sealing;
        acceptedNs = endpoint.sockets.nowNs;
        connection = new Connection(endpoint.sockets, channel, this, true);
    }

    boolean isClient() {
        return greeting != null && greeting.lane() == Lane.CLIENT;
    }

    @Override
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length) {
        if (relay != null) {
            return relay.toMember(buffer, offset, length);
        }
        if (greeting == null) {
            return onGreeting(Greeting.read(buffer, offset, length));
        }
        if (length == 0 || pauses > 0) {
            return length == 0;
        }
        if (responder != null && !SealedFrameHeader.isClear(buffer, offset, length)) {
            onSealed(buffer, offset, length);
        } else if (takesClearText) {
            deliver(number, buffer, offset, length);
        } else {
            reject();
        }
        return true;
    }

    /** Returns false while the name of the member that it asks for is being looked up. */
    private boolean onGreeting(final Greeting read) {
        if (read == null || (read.lane() == Lane.CLIENT) != (read.from() == 0)) {
            connection.close(End.FOREIGN);
            return true;
        }
        final SecurityMode mode = read.lane() == Lane.CLIENT ? endpoint.keyring.clients()
                : endpoint.keyring.members();
        takesClearText = mode != SecurityMode.REQUIRED;
        final int answer = takesClearText || read.has(Greeting.HAS_KEYS) ? port.judge(read)
                : Greeting.NEEDS_KEYS;
        if (answer != Greeting.WELCOME) {
            refuse(read, answer);
            return true;
        }
        if (read.to() == 0 || read.to() == endpoint.self) {
            greeting = read;
            welcome();
            return true;
        }
        final AddressResolver address = port.resolverOf(read.to());
        address.refresh(endpoint.sockets.nowNs);
        if (address.isLookingUp() && address.get() == null) {
            return false;
        }
        greeting = read;
        relay = new Relay(this, endpoint, address);
        port.onRelayOpened();
        connection.frameMax = Connection.FRAME_MAX;
        relay.connect();
        return true;
    }

    private void welcome() {
        answer(greeting, Greeting.WELCOME);
        connection.lane = greeting.lane();
        if (greeting.lane() == Lane.BULK && greeting.has(Greeting.HAS_WINDOW)) {
            report = new UnsafeBuffer(new byte[SendWindow.REPORT_LENGTH]);
        }
        if (sealing != null && greeting.has(Greeting.HAS_KEYS)) {
            responder = new SealedStreamResponder(sealing, new HandshakeParties(endpoint.clusterId,
                    greeting.from(), endpoint.self, greeting.lane().code, greeting.serial()),
                    connection.remoteAddress(), endpoint.sockets.nowNs);
        }
        if (takesClearText) {
            admit();
        }
    }

    /** Ends its time as a stranger. */
    void admit() {
        if (isStranger && !connection.isClosed()) {
            connection.frameMax = Connection.FRAME_MAX;
            port.onAdmitted(this);
        }
    }

    /** Tells the caller why it is refused, and closes the connection. */
    void refuse(final Greeting of, final int answer) {
        if (answer == Greeting.NEEDS_KEYS) {
            sealing.reject();
            sealing.warn(endpoint.sockets.nowNs, () -> "cannot establish an encrypted connection"
                    + " with " + (of.from() == 0 ? "a client" : "a peer that claims to be member "
                            + of.from()) + " at " + connection.remoteAddress()
                    + ": it has no keys, but security is required");
        }
        answer(of, answer);
        connection.finish();
    }

    private void answer(final Greeting to, final int answer) {
        new Greeting(Greeting.VERSION, to.lane(), endpoint.flagsOf(to.lane())
                | (takesClearText ? Greeting.TAKES_CLEAR_TEXT : 0), answer, endpoint.clusterId,
                endpoint.self, to.from(), endpoint.process, to.serial()).sendOn(connection);
    }

    /** After the first frame under its keys, a connection never takes clear text again. */
    private void onSealed(final DirectBuffer buffer, final int offset, final int length) {
        final int opened = responder.open(buffer, offset, length);
        if (opened >= 0) {
            isSealed = true;
            takesClearText = false;
            admit();
            if (opened > 0 && (isClient()
                    || sealing.isFrom(greeting.from(), sealing.opened(), 0, opened))) {
                deliver(number + 1, sealing.opened(), 0, opened);
            }
        } else if (!SealedFrameHeader.isHello(buffer, offset, length)) {
            reject();
        } else if (port.beginHandshake(this)) {
            responder.onOther(buffer, offset, length, endpoint.sockets.nowNs);
        }
    }

    private void reject() {
        sealing.reject();
        connection.close(End.FOREIGN);
    }

    /** @param client odd for a sealed frame, so a clear one never gets the rights of a later key */
    private void deliver(final long client, final DirectBuffer buffer, final int offset,
            final int length) {
        if (!hasSentMessage && !isClient()) {
            port.closeOlderThan(this);
        }
        hasSentMessage = true;
        if (isClient()) {
            endpoint.requests.onFrame(client, buffer, offset, length);
        } else {
            endpoint.frames.onFrame(buffer, offset, length);
        }
    }

    @Override
    public void onRead(final long bytes) {
        if (report != null && bytes - report.getLong(0, LITTLE_ENDIAN) >= SendWindow.REPORT_BYTES) {
            report.putLong(0, bytes, LITTLE_ENDIAN);
            connection.offer(report, SendWindow.REPORT_LENGTH);
        }
    }

    /** See {@link io.quorate.port.Transport#pauseClient}. */
    void pause(final boolean isPaused) {
        pauses += isPaused ? 1 : -1;
        if (pauses == 0) {
            connection.resumeReading();
        }
    }

    /** Sends a reply; returns false if there is no room now. */
    boolean reply(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        if (!connection.hasRoom()) {
            return false;
        }
        message.seal(length);
        if (!isSealed) {
            return connection.offer(message.buffer(), message.fixedLength(), body, offset, length);
        }
        final int sealed =
                responder.seal(message.buffer(), message.fixedLength(), body, offset, length);
        return connection.offer(sealing.sealed(), sealed);
    }

    /** Runs the next step of a handshake; returns whether another must follow. */
    boolean tendKeys() {
        if (responder == null) {
            return false;
        }
        responder.tend(endpoint.sockets.nowNs, connection);
        if (responder.unanswered() != null
                && connection.offer(responder.answer(), responder.answer().capacity())) {
            responder.onAnswered();
        }
        if (isSealed && responder.peer() == null) {
            connection.close(End.CLOSED);        // its key was withdrawn
        }
        return responder.isBusy() || responder.hasNotice();
    }

    /** The key that the caller has proved to hold; null if it has proved none. */
    TrustedKey key() {
        return isSealed ? responder.peer() : null;
    }

    /** Returns why it is in clear text although this member has keys; else null. */
    String whyClear() {
        if (isStranger || isSealed || relay != null || sealing == null) {
            return null;
        }
        if (responder == null) {
            return "it has no keys";
        }
        return responder.isShakingHands() ? null : responder.refusal() != null ? responder.refusal()
                : hasSentMessage ? "its security.keys has no key for this member" : null;
    }

    /** Ends a connection that is silent or unread, and shows a caller that this end is there. */
    void watchTime(final long nowNs) {
        if (greeting == null && !isOverdue(nowNs)) {
            connection.resumeReading();          // the name may have been found
        }
        if (connection.blockedNs() > UNREAD_NS) {
            connection.flush();                  // a selector reports room only once there is much
        }
        if (connection.blockedNs() > UNREAD_NS) {
            connection.close(End.SLOW);
        } else if (isOverdue(nowNs)) {
            connection.close(End.SILENT);
        } else if (greeting != null && connection.heardNs - connection.wroteNs > 0
                && nowNs - connection.wroteNs >= OutgoingLink.PULSE_NS
                && (relay == null || connection.isReceiving())) {
            connection.pulse();
        }
    }

    /** Bytes that wait to be read may be the missing ones, as after a pause of this member. */
    private boolean isOverdue(final long nowNs) {
        if (isStranger && greeting != null) {
            return nowNs - acceptedNs > HANDSHAKE_NS;
        }
        return !connection.isQueuedToRead && (isStranger ? nowNs - acceptedNs > GREETING_NS
                : !connection.isPaused() && nowNs - connection.heardNs
                        > (isClient() ? CLIENT_SILENCE_NS : MEMBER_SILENCE_NS));
    }

    @Override
    public void onRoom() {
        if (relay != null) {
            relay.resume();
        }
    }

    @Override
    public void onClosed(final End end) {
        port.onClosed(this, end);
        if (relay != null) {
            relay.close();
        }
    }
}
