package io.quorate.internal.sealing;

import io.quorate.port.TransportCounters;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import io.quorate.wire.Message;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochClock;

/**
 * What all sealed connections of one transport share: keys, buffers, threads and the count of
 * rejected frames. For the transport's thread, unless a method says otherwise.
 */
public final class SealingContext {
    private static final long SUSPENSION_MIN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long WARNING_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int HELLOS_REMEMBERED = 16_384;

    final FrameCipher.Buffers outgoing = new FrameCipher.Buffers();
    final FrameCipher.Buffers incoming = new FrameCipher.Buffers();
    private final Keyring keyring;
    private final TransportCounters counters;
    private final Environment environment;
    private final Set<Long> answeredHellos = new LinkedHashSet<>();
    private KeyList list;
    private int suspensions;
    private boolean hasTime;
    private long wallAheadNs;                    // wall clock minus monotonic clock
    private boolean hasWarned;
    private long warnedNs;

    /**
     * The world outside.
     *
     * @param ofMembers computes the handshakes between members
     * @param ofClients computes those of clients
     * @param waker     wakes the transport's thread when one is computed
     * @param log       receives warnings
     */
    record Environment(Executor ofMembers, Executor ofClients, EpochClock wallClock, Runnable waker,
            Consumer<String> log) {
    }

    /**
     * For a transport with those keys.
     *
     * @param waker wakes the transport's thread; any thread calls it
     * @param log   receives warnings of refused connections, one a second at most
     */
    public SealingContext(final Keyring keyring, final TransportCounters counters,
            final Runnable waker, final Consumer<String> log) {
        this(keyring, counters, new Environment(HandshakeThreads.OF_MEMBERS,
                HandshakeThreads.OF_CLIENTS, System::currentTimeMillis, waker, log));
    }

    SealingContext(final Keyring keyring, final TransportCounters counters,
            final Environment environment) {
        this.keyring = keyring;
        this.counters = counters;
        this.environment = environment;
        list = keyring.list();
    }

    /** Warms up the cipher in the background. A member calls it as it starts. */
    public static void rehearse() {
        CipherWarmup.begin();
    }

    /**
     * Checks whether the list of keys has changed or the machine was suspended. Call it several
     * times a second, before the connections' own {@code tend}.
     *
     * @return whether either has happened
     */
    public boolean tend(final long nowNs) {
        final long aheadNs = TimeUnit.MILLISECONDS.toNanos(environment.wallClock().time()) - nowNs;
        final boolean wasSuspended = hasTime && aheadNs - wallAheadNs > SUSPENSION_MIN_NS;
        suspensions += wasSuspended ? 1 : 0;
        wallAheadNs = aheadNs;
        hasTime = true;
        final KeyList before = list;
        list = keyring.list();
        if (list != before) {
            keyring.linkNumbers().keepIf((key, id) -> list.find(key) != null
                    && (id == 0 || id == list.find(key).memberId()));
        }
        return wasSuspended || list != before;
    }

    public Keyring keyring() {
        return keyring;
    }

    /** Whether connections to members may fall back to clear text if they share no keys. */
    public boolean acceptsClear() {
        return keyring.members() == SecurityMode.ACCEPTED;
    }

    /** Returns the buffer with the frame that was encrypted last, at offset 0. */
    public DirectBuffer sealed() {
        return outgoing.output;
    }

    /**
     * Returns the buffer with the message that was decrypted last, at offset 0. Encrypting does not
     * overwrite it.
     */
    public DirectBuffer opened() {
        return incoming.output;
    }

    /**
     * Whether a message names {@code sender}, the peer of its connection. If not, counts it as
     * rejected.
     */
    public boolean isFrom(final int sender, final DirectBuffer message, final int offset,
            final int length) {
        if (length >= Message.HEADER_LENGTH && Message.senderOf(message, offset) == sender) {
            return true;
        }
        reject();
        return false;
    }

    /** Counts a frame that is dropped. */
    public void reject() {
        counters.onRejected();
    }

    /** Logs a warning, unless one was logged within the last second. */
    public void warn(final long nowNs, final Supplier<String> text) {
        if (!hasWarned || nowNs - warnedNs >= WARNING_NS) {
            hasWarned = true;
            warnedNs = nowNs;
            environment.log().accept(text.get());
        }
    }

    /** Returns the list of trusted keys as of the last {@link #tend}. */
    KeyList list() {
        return list;
    }

    int suspensions() {
        return suspensions;
    }

    /** Computes a step of a handshake on another thread. */
    <T> CompletableFuture<T> compute(final HandshakeParties route, final Supplier<T> step) {
        final CompletableFuture<T> result = CompletableFuture.supplyAsync(step,
                route.isOfClient() ? environment.ofClients() : environment.ofMembers());
        var _ = result.whenComplete((value, failure) -> environment.waker().run());
        return result;
    }

    /** Whether a HELLO with this fingerprint is new, not a replay. Any thread may call it. */
    boolean isNewHello(final long fingerprint) {
        synchronized (answeredHellos) {
            if (answeredHellos.size() > HELLOS_REMEMBERED) {
                answeredHellos.remove(answeredHellos.iterator().next());
            }
            return answeredHellos.add(fingerprint);
        }
    }
}
