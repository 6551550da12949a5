package io.quorate.transport.tcp;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.sealing.HandshakeParties;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.internal.sealing.SealedStreamInitiator;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.security.TrustedKey;
import io.quorate.transport.tcp.Connection.End;
import io.quorate.wire.Message;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The calling end of one lane to one member. It connects, greets, makes the handshake if there are
 * keys, and begins again whenever the connection breaks or falls silent. The end of a connection
 * says nothing about the member, because proxies and firewalls end connections too.
 *
 * <p>A connection counts as silent after three seconds. The one that carries entries gets 15
 * seconds, as long as the one for heartbeats works.
 */
final class OutgoingLink implements Connection.Owner {
    /** How long an end may send nothing, once it has heard from the other or is a member. */
    static final long PULSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);
    /** Entries may stand in a long queue. A silent control lane ends this one too. */
    private static final long BULK_SILENCE_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long RETRY_NS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long RETRY_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    /** A connection that lasts this long ends an outage, so the next one is retried at once. */
    private static final long STABLE_NS = TimeUnit.SECONDS.toNanos(1);
    /** Members that are started together have all started by then. */
    private static final long ABSENT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final byte[] NO_PAYLOAD = {};

    /** The member that is called; 0 for whichever answers, until one has. */
    int member;
    /** How many open connections have ended. What was sent on them may be lost. */
    int breaks;
    /** How the last connection or attempt has ended; null before the first. */
    End lastEnd;
    /** Another member that has answered in this one's place; 0 if none has. */
    int answeredInstead;
    boolean wasEverWelcome;
    /** The key that the member has last proved to hold; null if it has proved none. */
    TrustedKey provenKey;

    private final Endpoint endpoint;
    private final SealingContext sealing;
    private final Lane lane;
    private final List<AddressResolver> addresses;       // tried in turn
    private int address;
    private InetSocketAddress tried;                     // by the newest attempt; may be null
    private Connection connection;                       // null between attempts
    private Greeting greeting;
    private Greeting welcome;                            // null until the member has answered
    private SealedStreamInitiator initiator;             // null unless both ends have keys
    private boolean isOpen;
    private boolean isSealed;
    private boolean takesClearText;
    private boolean isHandshakeDue;
    private boolean isAsked;                     // something was sent, and nothing heard since
    private long askedNs;
    private long openedNs;
    private long outageNs;
    private long retryNs;
    private String warned = "";

    /** @param addresses where the member can be called; the first attempt is in {@link #tend} */
    OutgoingLink(final Endpoint endpoint, final int member, final Lane lane,
            final List<AddressResolver> addresses) {
        this.endpoint = endpoint;
        this.member = member;
        this.lane = lane;
        this.addresses = addresses;
        sealing = endpoint.sealing;
        address = Math.floorMod(member - 1, addresses.size());   // often in the members' order
        outageNs = endpoint.sockets.nowNs;
        retryNs = endpoint.sockets.nowNs;
    }

    /** Whether messages can be sent now. */
    boolean isOpen() {
        return isOpen;
    }

    long arrivingNs() {
        return isOpen ? connection.arrivingNs() : 0;
    }

    /** Sends a message on the open connection; returns false if there is no room now. */
    boolean send(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        if (!connection.hasRoom()) {
            return false;                        // before sealing, which would spend a nonce
        }
        message.seal(length);
        expectAnswer();
        if (!isSealed) {
            return connection.offer(message.buffer(), message.fixedLength(), body, offset, length);
        }
        final int sealed =
                initiator.seal(message.buffer(), message.fixedLength(), body, offset, length);
        return connection.offer(sealing.sealed(), sealed);
    }

    private void expectAnswer() {
        if (!isAsked || connection.heardNs - askedNs > 0) {
            isAsked = true;
            askedNs = endpoint.sockets.nowNs;
        }
    }

    /** Does what is due. Call it in each poll, after the sockets were read. */
    void tend() {
        final long nowNs = endpoint.sockets.nowNs;
        if (connection == null) {
            if (nowNs - retryNs >= 0) {
                call(nowNs);
            }
            return;
        }
        if (initiator != null && (isHandshakeDue || endpoint.hasHandshakeNews || endpoint.isTick)) {
            tendKeys(nowNs);
        }
        if (endpoint.isTick && connection != null) {
            watchSilence(nowNs);
        }
    }

    /**
     * Ends the back-off, because the member has shown that it is there. A connection to an earlier
     * process ends too: after a crash of its host, nothing else would show that for seconds.
     */
    void onCalledBy(final int process) {
        if (welcome != null && welcome.process() != process) {
            connection.close(End.CLOSED);
        }
        retryNs = endpoint.sockets.nowNs;
    }

    private void call(final long nowNs) {
        final AddressResolver resolver = addresses.get(address);
        resolver.refresh(nowNs);
        final boolean isLookingUp = resolver.isLookingUp();
        tried = resolver.get();
        if (tried == null) {
            if (!isLookingUp) {
                warn("cannot resolve the host name; correct the name, or check DNS");
                onClosed(End.BROKEN);
            }
            return;
        }
        try {
            connection = new Connection(endpoint.sockets, SocketChannel.open(), this, false);
        } catch (final IOException e) {
            endpoint.counters.onError();
            warn("cannot open a socket: " + e.getMessage() + "; raise the open file limit");
            onClosed(End.BROKEN);
            return;
        }
        greeting = endpoint.greet(member, lane);
        expectAnswer();
        connection.connect(tried);
        if (connection != null) {
            greeting.sendOn(connection);
        }
    }

    /**
     * TCP alone would take minutes to give up a connection whose other end has vanished, and its
     * growing pauses would delay messages long after a partition has healed.
     */
    private void watchSilence(final long nowNs) {
        isAsked &= connection.heardNs - askedNs <= 0;
        if (isAsked && !connection.isQueuedToRead
                && nowNs - askedNs > (isOpen && lane == Lane.BULK ? BULK_SILENCE_NS : SILENCE_NS)) {
            connection.close(End.SILENT);
        } else if (welcome != null && (lane != Lane.CLIENT || !isOpen)
                && nowNs - connection.wroteNs >= PULSE_NS) {
            expectAnswer();
            connection.pulse();
        }
    }

    @Override
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length) {
        if (length == 0) {
            return true;
        }
        if (welcome == null) {
            onGreeting(Greeting.read(buffer, offset, length));
        } else if (lane == Lane.BULK && length == SendWindow.REPORT_LENGTH) {
            connection.onReport(buffer.getLong(offset, LITTLE_ENDIAN));
        } else if (initiator != null && SealedFrameHeader.isResponse(buffer, offset, length)) {
            initiator.onResponse(buffer, offset, length);
            isHandshakeDue = true;
        } else if (lane != Lane.CLIENT) {
            connection.close(End.FOREIGN);       // a member answers on its own connection
        } else if (takesClearText && SealedFrameHeader.isClear(buffer, offset, length)) {
            endpoint.frames.onFrame(buffer, offset, length);
        } else {
            openReply(buffer, offset, length);
        }
        return true;
    }

    private void openReply(final DirectBuffer buffer, final int offset, final int length) {
        final int opened = isSealed ? initiator.open(buffer, offset, length) : -1;
        if (opened < 0 || !sealing.isFrom(member, sealing.opened(), 0, opened)) {
            connection.close(End.FOREIGN);
            return;
        }
        takesClearText = false;
        endpoint.frames.onFrame(sealing.opened(), 0, opened);
    }

    private void onGreeting(final Greeting answer) {
        if (answer != null && member == 0) {
            member = answer.answer() == Greeting.WELCOME ? answer.from() : 0;
        }
        if (answer == null || answer.answer() == Greeting.WELCOME && answer.from() != member) {
            connection.close(End.FOREIGN);
        } else if (answer.answer() != Greeting.WELCOME) {
            onRefusal(answer);
        } else if (sealing != null && !answer.has(Greeting.HAS_KEYS) && !sealing.acceptsClear()) {
            refuse("it has no keys, but security = required is set here; enable security on that"
                    + " member");
        } else {
            onWelcome(answer);
        }
    }

    /** A member that is down or has not joined yet is no reason for a warning. */
    private void onRefusal(final Greeting answer) {
        if (answer.answer() == Greeting.UNREACHABLE && lane == Lane.CLIENT) {
            answeredInstead = answer.from();
            connection.close(End.BROKEN);
        } else {
            refuse(answer.refusal(member));
        }
    }

    private void refuse(final String reason) {
        warn(reason);
        connection.close(End.CLOSED);
    }

    private void onWelcome(final Greeting answer) {
        welcome = answer;
        wasEverWelcome = true;
        isAsked = false;
        if (lane == Lane.CLIENT) {
            connection.lane = Lane.CLIENT;
            connection.frameMax = Connection.FRAME_MAX;
        }
        if (lane == Lane.BULK && answer.has(Greeting.HAS_WINDOW)) {
            connection.useWindow(Integer.BYTES + Greeting.LENGTH);
        }
        if (sealing != null && answer.has(Greeting.HAS_KEYS)) {
            initiator = new SealedStreamInitiator(sealing, new HandshakeParties(endpoint.clusterId,
                    endpoint.self, member, lane.code, greeting.serial()), NO_PAYLOAD,
                    endpoint.sockets.nowNs);
            isHandshakeDue = true;
        } else {
            takesClearText = true;
            open();
        }
    }

    private void tendKeys(final long nowNs) {
        isHandshakeDue = false;
        final SealedStreamInitiator current = initiator;
        current.tend(nowNs, connection);
        if (connection == null) {
            return;
        }
        if (current.peer() != null) {
            provenKey = current.peer();
            isSealed = true;
            open();
        } else if (isSealed) {
            connection.close(End.CLOSED);        // its key was withdrawn
        } else if (current.whyNoKeys() != null && sealing.acceptsClear()
                && welcome.has(Greeting.TAKES_CLEAR_TEXT)) {
            takesClearText = true;
            open();
        } else if (current.whyNoKeys() != null) {
            warn(current.whyNoKeys() + "; check security.key and security.keys at both ends");
        }
    }

    private void open() {
        if (!isOpen) {
            isOpen = true;
            openedNs = endpoint.sockets.nowNs;
            warned = "";
            endpoint.sockets.onProgress();
            if (breaks > 0) {
                endpoint.counters.onReconnect();
            }
        }
    }

    /** Returns why this link is in clear text although this end has keys; else null. */
    String whyClear() {
        if (!isOpen || isSealed || sealing == null) {
            return null;
        }
        final String reason = initiator == null ? "it has no keys" : initiator.whyNoKeys();
        return reason == null ? "its handshake is under way" : reason;
    }

    /** The next attempt waits for a random part of the outage so far, so a crowd spreads out. */
    @Override
    public void onClosed(final End end) {
        final long nowNs = endpoint.sockets.nowNs;
        if (end == End.FOREIGN && welcome == null) {
            warn("what answers there is not the TCP port of a member; check the address and"
                    + " transport.tcp.port-offset");
        }
        if (end == End.BROKEN && lane == Lane.CONTROL && !wasEverWelcome
                && nowNs - outageNs > ABSENT_NS) {
            warn("nothing has accepted a connection there yet; if that member runs, check that it"
                    + " has the same transport and transport.tcp.port-offset as this one");
        }
        final boolean wasStable = isOpen && nowNs - openedNs > STABLE_NS;
        outageNs = wasStable ? nowNs : outageNs;
        final long pauseNs = Math.max(RETRY_NS_MIN, Math.min((nowNs - outageNs) / 2, RETRY_NS_MAX));
        retryNs = wasStable || end == End.SILENT ? nowNs
                : nowNs + ThreadLocalRandom.current().nextLong(pauseNs / 2, pauseNs);
        if (isOpen) {
            breaks++;
            endpoint.sockets.onProgress();
        }
        if (!isOpen || end == End.SILENT) {
            addresses.get(address).onFailed(tried);
            address = (address + 1) % addresses.size();
        }
        lastEnd = end;
        connection = null;
        welcome = null;
        initiator = null;
        isOpen = false;
        isSealed = false;
        takesClearText = false;
        isAsked = false;
    }

    /** Warns once of each reason, until a connection opens. */
    private void warn(final String reason) {
        if (!warned.contains(reason) && lane != Lane.BULK && member != 0) {
            warned += reason;
            endpoint.warn("no connection to member " + member + " at TCP " + addresses.get(address)
                    + ": " + reason);
        }
    }

    /** Ends the present connection, if any. The next {@link #tend} would open another. */
    void disconnect() {
        if (connection != null) {
            connection.finish();
        }
    }
}
