package io.quorate.internal.links;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/**
 * The random numbers that the two ends of a TCP link show each other. A member draws a pair for
 * each key that calls it, and seals it into the handshake's answer. So only the holder of a listed
 * key can take a place among the member's watchers, and only the member can be taken for it. Any
 * thread may call.
 *
 * @param <K> a public key
 */
public final class LivenessLinkTokens<K> {
    /** No number is this one. */
    public static final long NONE = 0;

    private final Map<Holder<K>, Pair> given = new HashMap<>();
    private final Map<Link, Pair> received = new ConcurrentHashMap<>();
    private volatile long[] table = {};          // of `given`: watcher's id and the two numbers

    /** What the watcher shows, and what the member shows in return. */
    public record Pair(long ofWatcher, long ofMember) {
    }

    private record Holder<K>(K key, int memberId) {
    }

    private record Link(long clusterId, int watcherId, int memberId) {
    }

    /**
     * Returns the link tokens of a key that connects as {@code memberId}, or as a client (0). They
     * are drawn on the first call.
     */
    public synchronized Pair give(final K key, final int memberId) {
        final Holder<K> holder = new Holder<>(key, memberId);
        if (!given.containsKey(holder)) {
            final SecureRandom random = new SecureRandom();
            given.put(holder, new Pair(random.nextLong() | 1, random.nextLong() | 1));
            publish();
        }
        return given.get(holder);
    }

    /** Revokes the tokens of all keys but those that may still connect with their id. */
    public synchronized void keepIf(final BiPredicate<K, Integer> mayConnect) {
        given.keySet().removeIf(holder -> !mayConnect.test(holder.key(), holder.memberId()));
        publish();
    }

    private void publish() {
        final long[] next = new long[3 * given.size()];
        int at = 0;
        for (final Map.Entry<Holder<K>, Pair> entry : given.entrySet()) {
            next[at++] = entry.getKey().memberId();
            next[at++] = entry.getValue().ofWatcher();
            next[at++] = entry.getValue().ofMember();
        }
        table = next;
    }

    /**
     * Returns the token with which to answer a watcher that has presented the token {@code shown};
     * {@link #NONE} if that is not valid. Allocates nothing and loads no class.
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

    /** Stores the tokens received from member {@code memberId}. */
    public void put(final long clusterId, final int watcherId, final int memberId,
            final Pair pair) {
        received.put(new Link(clusterId, watcherId, memberId), pair);
    }

    /** Forgets the tokens received from member {@code memberId}. */
    public void remove(final long clusterId, final int watcherId, final int memberId) {
        received.remove(new Link(clusterId, watcherId, memberId));
    }

    /** Returns the tokens received from member {@code memberId}; null if there are none. */
    public Pair of(final long clusterId, final int watcherId, final int memberId) {
        return received.get(new Link(clusterId, watcherId, memberId));
    }
}
