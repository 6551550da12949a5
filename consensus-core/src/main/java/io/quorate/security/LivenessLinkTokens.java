package io.quorate.security;

import io.quorate.Internal;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The random numbers that the two ends of a TCP link show each other. A member draws a pair for
 * each key that calls it, and seals it into the handshake's answer. So only the holder of a listed
 * key can take a place among the member's watchers, and only the member can be taken for it. Any
 * thread may call.
 */
@Internal
public final class LivenessLinkTokens {
    /** No number is this one. */
    public static final long NONE = 0;

    private final Map<Holder, Pair> given = new HashMap<>();
    private final Map<Link, Pair> received = new ConcurrentHashMap<>();
    private volatile long[] table = {};          // of `given`: watcher's id and the two numbers

    /** What the watcher shows, and what the member shows in return. */
    public record Pair(long ofWatcher, long ofMember) {
    }

    private record Holder(PeerKey key, int memberId) {
    }

    private record Link(long clusterId, int watcherId, int memberId) {
    }

    /**
     * Returns the pair of numbers for a key that connects as {@code memberId}, or as a client (0).
     * Later calls return the same pair.
     */
    public synchronized Pair give(final PeerKey key, final int memberId) {
        final Holder holder = new Holder(key, memberId);
        if (!given.containsKey(holder)) {
            final SecureRandom random = new SecureRandom();
            given.put(holder, new Pair(random.nextLong() | 1, random.nextLong() | 1));
            publish();
        }
        return given.get(holder);
    }

    /** Withdraws the numbers of keys that are not on that list. */
    public synchronized void keepListed(final KeyList list) {
        given.keySet().removeIf(holder -> {
            final TrustedKey listed = list.find(holder.key());
            return listed == null
                    || holder.memberId() != 0 && holder.memberId() != listed.memberId();
        });
        publish();
    }

    private void publish() {
        final long[] next = new long[3 * given.size()];
        int at = 0;
        for (final Map.Entry<Holder, Pair> entry : given.entrySet()) {
            next[at++] = entry.getKey().memberId();
            next[at++] = entry.getValue().ofWatcher();
            next[at++] = entry.getValue().ofMember();
        }
        table = next;
    }

    /**
     * Returns the number with which this member answers a watcher that has presented {@code shown};
     * {@link #NONE} if {@code shown} was not given to that watcher, or is withdrawn. Allocates
     * nothing and loads no class.
     */
    public long answerTo(final int watcherId, final long shown) {
        final long[] numbers = table;
        for (int at = 0; at < numbers.length; at += 3) {
            if (numbers[at] == watcherId && numbers[at + 1] == shown) {
                return numbers[at + 2];
            }
        }
        return NONE;
    }

    /** Keeps the pair that a member has given to this end. */
    public void put(final long clusterId, final int watcherId, final int memberId,
            final Pair pair) {
        received.put(new Link(clusterId, watcherId, memberId), pair);
    }

    /**
     * Forgets the pair that a member has given, as the connection to that member is in clear text.
     */
    public void remove(final long clusterId, final int watcherId, final int memberId) {
        received.remove(new Link(clusterId, watcherId, memberId));
    }

    /** The pair that a member has given to this end; null if there is none. */
    public Pair of(final long clusterId, final int watcherId, final int memberId) {
        return received.get(new Link(clusterId, watcherId, memberId));
    }
}
