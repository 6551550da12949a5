package io.quorate.transport.tcp;

import io.quorate.internal.sealing.SealingContext;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.port.ClientHandler;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.Keyring;
import java.lang.System.Logger.Level;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.NanoClock;

/** What all connections of one member or client share: its name, keys, sockets and counters. */
final class Endpoint {
    private static final System.Logger LOG = System.getLogger("io.quorate.transport.tcp");
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final long clusterId;
    /** The member's id; 0 for a client. */
    final int self;
    final int process = ThreadLocalRandom.current().nextInt();
    final TcpSettings tcp;
    final Keyring keyring;
    final SealingContext sealing;                // null without keys
    final TransportCounters counters;
    final Sockets sockets;
    /** Where the current poll delivers the frames of members, and those of clients. */
    FrameHandler frames;
    ClientHandler requests;
    /** Whether this poll does the periodic work, which is due ten times a second. */
    boolean isTick;
    /** Whether a step of a handshake has ended since the last poll. */
    boolean hasHandshakeNews;
    /** Whether the list of keys has changed since the last poll, or the host was suspended. */
    boolean hasKeyNews;

    private final AtomicBoolean isStepDone = new AtomicBoolean();
    private final Runnable waker;
    private long tickNs;
    private int serial;

    /** @param otherWaker wakes the transport's thread; null if it waits for these sockets alone */
    Endpoint(final Settings settings, final TransportCounters counters, final Runnable otherWaker,
            final NanoClock clock) {
        clusterId = settings.clusterId();
        self = settings.self();
        tcp = TcpSettings.of(settings.options());
        keyring = settings.keyring();
        this.counters = counters;
        sockets = new Sockets(clock);
        waker = otherWaker == null ? sockets::wake : otherWaker;
        tickNs = sockets.nowNs;
        sealing = keyring.isOn() ? new SealingContext(keyring, counters, this::onStepDone,
                this::warn) : null;
    }

    private void onStepDone() {
        isStepDone.set(true);
        waker.run();
    }

    void beginPoll() {
        sockets.beginPoll();
        isTick = sockets.nowNs - tickNs >= 0;
        hasKeyNews = isTick && sealing != null && sealing.tend(sockets.nowNs);
        hasHandshakeNews = isStepDone.get() && isStepDone.getAndSet(false);
        if (isTick) {
            tickNs = sockets.nowNs + TICK_NS;
            sockets.freeReleased(1);
            sockets.pool.trim();
        }
    }

    /** Creates the greeting for a new connection to that member. */
    Greeting greet(final int member, final Lane lane) {
        return new Greeting(Greeting.VERSION, lane, flagsOf(lane), 0, clusterId, self, member,
                process, ++serial);
    }

    /** The flags that both a caller and a member set in their greetings. */
    int flagsOf(final Lane lane) {
        return (keyring.isOn() ? Greeting.HAS_KEYS : 0)
                | (lane == Lane.BULK ? Greeting.HAS_WINDOW : 0);
    }

    /** Finds a member's TCP port by its address; warns and returns null if that cannot work. */
    AddressResolver resolverOf(final Peer member) {
        try {
            return new AddressResolver(tcp.addressOf(member.address()));
        } catch (final TransportException e) {
            warn("cannot connect to member " + member.id() + ": " + e.getMessage());
            return null;
        }
    }

    /** Logs a warning. A member does so on another thread, as a slow logger must not stall it. */
    void warn(final String text) {
        if (self == 0) {
            LOG.log(Level.WARNING, "a client of cluster " + clusterId + ": " + text);
        } else {
            ForkJoinPool.commonPool().execute(() -> LOG.log(Level.WARNING,
                    "member " + self + " of cluster " + clusterId + ": " + text));
        }
    }
}
