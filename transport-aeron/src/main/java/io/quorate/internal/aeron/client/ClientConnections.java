package io.quorate.internal.aeron.client;

import io.aeron.logbuffer.Header;
import io.quorate.internal.aeron.driver.DriverConnection;
import io.quorate.internal.aeron.driver.DriverHandle;
import io.quorate.internal.aeron.driver.DriverInvocationPolicy;
import io.quorate.internal.aeron.driver.DriverSettings;
import io.quorate.internal.aeron.sockets.DatagramSize;
import io.quorate.internal.aeron.streams.AeronResources;
import io.quorate.internal.aeron.streams.PeerAddressLookups;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.wire.Message;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * A client's connections to all members, on one Aeron client. For one thread: {@link #poll} also
 * runs the Aeron client and an invoked driver.
 */
public final class ClientConnections implements AeronResources {
    private static final long TEND_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long LOOK_UP_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long FIRST_LOOK_UP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final DriverConnection connection;
    private final DriverHandle driver;
    private final DriverInvocationPolicy invocations;
    private final int frameCapacity;
    private final SealingContext sealing;               // null without keys
    private final Int2ObjectHashMap<ClientConnection> linkByMember = new Int2ObjectHashMap<>();
    private ClientConnection[] links = {};
    private BiFunction<Peer, String, ClientConnection> newLink;
    private PeerAddressLookups lookups;
    private FrameHandler handler;
    private Throwable thrown;
    private String whyLost;
    private final long openedNs = System.nanoTime();
    private long namedNs;                        // when the members were set last
    private long tendAtNs = openedNs;
    private long ranNs = openedNs;
    private int renewals;
    private long lookUpAtNs = openedNs + LOOK_UP_NS;

    /**
     * Creates it without connections; {@link #members} adds them.
     *
     * @param mtu     the length of a datagram in bytes
     * @param sealing null without keys
     */
    ClientConnections(final DriverConnection connection, final int mtu,
            final SealingContext sealing) {
        this.connection = connection;
        this.sealing = sealing;
        frameCapacity = DatagramSize.batchCapacity(mtu, sealing != null);
        driver = connection.driver();
        invocations = new DriverInvocationPolicy(driver, connection.aeron(), 0);
    }

    /** Connects the members: at once by IP address, or as soon as a host name is looked up. */
    void members(final List<Peer> members, final PeerAddressLookups named,
            final BiFunction<Peer, String, ClientConnection> toMember) {
        lookups = named;
        newLink = toMember;
        members(members);
    }

    /** Implements {@link io.quorate.port.ClientTransport#members}. */
    public void members(final List<Peer> members) {
        namedNs = System.nanoTime();
        for (final ClientConnection link : links) {
            if (!members.contains(link.toMember())) {
                link.close();
                linkByMember.remove(link.toMember().id());
            }
        }
        onLinks();
        lookups.keep(members);
        members.stream().filter(member -> !linkByMember.containsKey(member.id()))
                .forEach(member -> lookups.expect(member, namedNs));
        lookups.pollResolved(namedNs, this::link);
    }

    /** Connects a member whose endpoint was looked up, unless it is connected there already. */
    private void link(final Peer member, final String endpoint) {
        final ClientConnection known = linkByMember.get(member.id());
        if (known != null) {
            if (known.isAt(endpoint) || known.isConnected()) {
                return;
            }
            known.close();                       // the name has another address now
            linkByMember.remove(member.id());
            onLinks();
        }
        linkByMember.put(member.id(), newLink.apply(member, endpoint));
        onLinks();
    }

    private void onLinks() {
        links = linkByMember.values().toArray(new ClientConnection[0]);
    }

    /** Implements {@link io.quorate.port.ClientTransport#send}. */
    public boolean send(final int member, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final long nowNs = System.nanoTime();
        noticePause(nowNs);
        final ClientConnection link = linkByMember.get(member);
        if (link == null) {
            return nowNs - namedNs > FIRST_LOOK_UP_NS;  // after that it counts as sent, and is lost
        }
        message.seal(length);
        return invocations.sent(member, link.send(message, body, offset, length, nowNs));
    }

    /** Implements {@link io.quorate.port.ClientTransport#connect}. */
    public boolean connect(final int member) {
        final ClientConnection link = linkByMember.get(member);
        return link != null && (link.isReady()
                || invocations.sent(member, link.ensureConnected(System.nanoTime())));
    }

    public int frameCapacity() {
        return frameCapacity;
    }

    /** Implements {@link io.quorate.port.ClientTransport#poll}. */
    public int poll(final FrameHandler frameHandler, final int limit) {
        int work = invocations.beforePoll();
        if (invocations.isCheckDue()) {
            tend(System.nanoTime());
        }
        handler = frameHandler;
        work += invocations.read(pollLinks(limit));
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
        return work;
    }

    /**
     * Reconnects to all members if this client was paused for long, as its connections may have
     * timed out unnoticed. They have not if the driver ran meanwhile. Reconnecting then would keep
     * a thread with many clients so busy that each of them saw another pause.
     */
    private void noticePause(final long nowNs) {
        if (nowNs - ranNs > DriverSettings.PAUSE_NS && !driver.hasRunSince(ranNs, nowNs)) {
            for (final ClientConnection link : links) {
                link.renew(nowNs);
            }
            renewals++;
        }
        ranNs = nowNs;
    }

    /** How often all connections were made anew after a pause. Replies to the old ones are lost. */
    public int renewals() {
        return renewals;
    }

    private void tend(final long nowNs) {
        noticePause(nowNs);
        if (nowNs - tendAtNs < 0) {
            return;
        }
        tendAtNs = nowNs + TEND_NS;
        whyLost = connection.whyLost();
        if (isLost()) {
            return;
        }
        connection.tend(nowNs);
        if (sealing != null) {
            sealing.tend(nowNs);
        }
        if (nowNs - lookUpAtNs >= 0) {
            lookUpAtNs = nowNs + LOOK_UP_NS;
            lookUpLost(nowNs);
        }
        if (lookups.underWay() > 0) {
            lookups.pollResolved(nowNs, this::link);
        }
        for (final ClientConnection link : links) {
            link.tend(nowNs);
        }
    }

    /** Looks up members without a connection, which may have moved to another address. */
    private void lookUpLost(final long nowNs) {
        for (final ClientConnection link : links) {
            if (link.isWanted() && !link.isConnected()) {
                lookups.lookUpAgain(link.toMember(), nowNs);
            }
        }
    }

    /** Waits for messages. Returns false at once if it can't wait, or while it is connecting. */
    public boolean await(final long timeoutNs) {
        return lookups.underWay() == 0 && invocations.await(timeoutNs);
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
        int frames = 0;
        for (final ClientConnection link : links) {
            frames += link.poll(limit);
        }
        return frames;
    }

    void onFrame(final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
        if (thrown != null) {
            return;
        }
        try {
            handler.onFrame(buffer, offset, length);
        } catch (final RuntimeException | Error fromHandler) {
            thrown = fromHandler;                // kept, since Aeron would swallow it
        }
    }

    @Override
    public boolean isLost() {
        return whyLost != null;
    }

    @Override
    public String whyLost() {
        return whyLost;
    }

    @Override
    public void close() {
        connection.close();
    }
}
