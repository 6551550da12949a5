package io.quorate.internal.liveness;

import io.quorate.internal.links.LivenessLinkTokens;
import io.quorate.security.Keyring;
import io.quorate.security.PeerKey;
import io.quorate.security.SecurityMode;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * Decides which accepted connections keep a place among the watchers of a member. A connection that
 * has shown no valid {@link Handshake} loses its place after a second, or sooner if another needs
 * it. With keys, valid means a number that this member has given out. For one thread; it allocates
 * nothing and loads no class, as {@link InboundLinkThread} demands.
 */
final class InboundLinkSlots {
    static final int PLACES = 1024;
    static final int CLIENTS_MAX = 960;                  // the rest is for members
    static final int NONE = -1;

    // A number travels in clear text. Copies of a member's number get no more places than these.
    private static final int PLACES_OF_NUMBER_MAX = 4;
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long NS_PER_MS = 1_000_000;
    private static final int CHECK_NUMBERS_MS = 250;
    private static final int FREE = -2;                  // in place of a member id
    private static final int SILENT = -1;

    private final Handshake self;
    private final LivenessLinkTokens<PeerKey> numbers;
    private final boolean acceptsClearMembers;
    private final boolean acceptsClearClients;
    private final IntConsumer closer;
    private final AtomicInteger timesUnwatched;
    private final int[] watchers = new int[PLACES];
    private final long[] shown = new long[PLACES];
    private final long[] sinceNs = new long[PLACES];
    private int admitted;
    private int count;                                   // no place from here on was ever taken

    /**
     * @param closer         closes the connection at a place
     * @param timesUnwatched rises whenever the last admitted connection ends
     */
    InboundLinkSlots(final Handshake self, final Keyring keyring, final IntConsumer closer,
            final AtomicInteger timesUnwatched) {
        this.timesUnwatched = timesUnwatched;
        timesUnwatched.addAndGet(0);                     // links the call
        this.self = self;
        this.closer = closer;
        numbers = keyring.linkNumbers();
        acceptsClearMembers = keyring.members() != SecurityMode.REQUIRED;
        acceptsClearClients = keyring.clients() != SecurityMode.REQUIRED;
        numbers.answerTo(Handshake.CLIENT, LivenessLinkTokens.NONE);    // links the call
    }

    /** Returns the number of slots ever used; all higher slots are free. */
    int count() {
        return count;
    }

    /** Returns a slot for a new connection; {@link #NONE} if admitted peers hold all slots. */
    int take(final long nowNs) {
        int place = 0;
        while (place < count && watchers[place] != FREE) {
            place++;
        }
        if (place == PLACES) {
            place = oldest(SILENT, LivenessLinkTokens.NONE);
            if (place == NONE) {
                return NONE;
            }
            close(place);
        }
        count = Math.max(count, place + 1);
        watchers[place] = SILENT;
        shown[place] = LivenessLinkTokens.NONE;
        sinceNs[place] = nowNs;
        return place;
    }

    /**
     * Checks the handshake that a connection has sent.
     *
     * @param answer receives this member's handshake if the connection may stay
     * @return whether the connection may stay
     */
    boolean admit(final int place, final ByteBuffer received, final int offset,
            final ByteBuffer answer) {
        final int watcher = Handshake.memberAt(received, offset);
        final boolean isClient = watcher == Handshake.CLIENT;
        final long number = Handshake.numberAt(received, offset);
        final long own = numbers.answerTo(watcher, number);
        final boolean isValid = own != LivenessLinkTokens.NONE
                || watcher >= 0 && Handshake.isOf(self.clusterId(), received, offset)
                        && (isClient ? acceptsClearClients : acceptsClearMembers);
        if (!isValid || isClient && held(watcher, false, number) == CLIENTS_MAX) {
            return false;
        }
        if (!isClient && own != LivenessLinkTokens.NONE
                && held(watcher, true, number) == PLACES_OF_NUMBER_MAX) {
            close(oldest(watcher, number));
        }
        admitted++;
        watchers[place] = watcher;
        shown[place] = number;
        self.encode(own, answer);
        return true;
    }

    private int held(final int watcher, final boolean isByNumber, final long number) {
        int held = 0;
        for (int place = 0; place < count; place++) {
            held += watchers[place] == watcher && (!isByNumber || shown[place] == number) ? 1 : 0;
        }
        return held;
    }

    private int oldest(final int watcher, final long number) {
        int oldest = NONE;
        for (int place = 0; place < count; place++) {
            if (watchers[place] == watcher && shown[place] == number
                    && (oldest == NONE || sinceNs[place] - sinceNs[oldest] < 0)) {
                oldest = place;
            }
        }
        return oldest;
    }

    /**
     * Closes the connections that were silent for too long, and those of withdrawn keys.
     *
     * @return the milliseconds until the next call; negative if none is needed
     */
    int closeOverdue(final long nowNs) {
        int waitMs = Integer.MAX_VALUE;
        for (int place = 0; place < count; place++) {
            if (watchers[place] == SILENT) {
                final long leftNs = SILENCE_NS - (nowNs - sinceNs[place]);
                if (leftNs <= 0) {
                    close(place);
                } else {
                    waitMs = Math.min(waitMs, (int) (leftNs / NS_PER_MS) + 1);
                }
            } else if (watchers[place] != FREE && shown[place] != LivenessLinkTokens.NONE) {
                waitMs = Math.min(waitMs, CHECK_NUMBERS_MS);
                if (numbers.answerTo(watchers[place], shown[place]) == LivenessLinkTokens.NONE) {
                    close(place);
                }
            }
        }
        return waitMs == Integer.MAX_VALUE ? NONE : waitMs;
    }

    /** Closes the connection in slot {@code place}, if there is one. */
    void close(final int place) {
        if (watchers[place] != FREE) {
            if (watchers[place] != SILENT && --admitted == 0) {
                timesUnwatched.addAndGet(1);
            }
            watchers[place] = FREE;
            closer.accept(place);
        }
    }

    void closeAll() {
        for (int place = 0; place < count; place++) {
            close(place);
        }
    }
}
