package io.quorate.internal.sessions;

import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.collections.Hashing;

/**
 * The open sessions, each in a slot of parallel arrays. They form a ring in the order in which
 * their clients were last active, and a hash table of chains finds them by id.
 * <pre>
 *   NONE ──newer──► oldest ──► session ──► ... ──► newest ──► NONE
 * </pre>
 * A session takes at most 52 bytes: 44 in the arrays, 8 in the hash table. Once a session has an
 * owner, each takes a reference more. Otherwise memory is allocated only for more sessions than the
 * registry was made for.
 */
final class SessionRegistry {
    /** The slot that no session has. It closes the ring, and ends each chain. */
    static final int NONE = 0;

    long[] ids = {};
    long[] heardMs = {};
    /** The lowest number whose reply may be asked for again. */
    long[] firstOutstanding = {};
    /** The highest number that was executed. */
    long[] lastExecuted = {};
    int[] newer = {};
    int size;

    private int[] older = {};
    private int[] chained = {};          // the next slot in its bucket, or the next free one
    private int[] buckets;
    private String[] owners;             // null until a session has one; null for none
    private int free = NONE;

    SessionRegistry(final int capacity) {
        growTo(capacity + 1);
    }

    /** Adds a session, as the most recently active one; returns its slot. */
    int add(final long id, final long nowMs) {
        if (free == NONE) {
            growTo(Math.multiplyExact(ids.length, 2));
        }
        final int slot = free;
        free = chained[slot];
        ids[slot] = id;
        firstOutstanding[slot] = 1;
        lastExecuted[slot] = 0;
        heardMs[slot] = nowMs;
        size++;
        link(slot);
        addToBucket(slot);
        return slot;
    }

    void remove(final int slot) {
        unlink(slot);
        removeFromBucket(slot);
        if (owners != null) {
            owners[slot] = null;
        }
        chained[slot] = free;
        free = slot;
        size--;
    }

    /** Records activity of a session's client, so that this session now expires last. */
    void touch(final int slot, final long nowMs) {
        heardMs[slot] = nowMs;
        if (newer[slot] != NONE) {
            unlink(slot);
            link(slot);
        }
    }

    int oldest() {
        return newer[NONE];
    }

    /** Links a slot into the ring as the newest. */
    private void link(final int slot) {
        older[slot] = older[NONE];
        newer[slot] = NONE;
        newer[older[NONE]] = slot;
        older[NONE] = slot;
    }

    private void unlink(final int slot) {
        newer[older[slot]] = newer[slot];
        older[newer[slot]] = older[slot];
    }

    private void growTo(final int slots) {
        final int before = ids.length;
        ids = Arrays.copyOf(ids, slots);
        heardMs = Arrays.copyOf(heardMs, slots);
        firstOutstanding = Arrays.copyOf(firstOutstanding, slots);
        lastExecuted = Arrays.copyOf(lastExecuted, slots);
        older = Arrays.copyOf(older, slots);
        newer = Arrays.copyOf(newer, slots);
        chained = Arrays.copyOf(chained, slots);
        owners = owners == null ? null : Arrays.copyOf(owners, slots);
        for (int slot = slots - 1; slot >= before && slot != NONE; slot--) {
            chained[slot] = free;
            free = slot;
        }
        buckets = new int[BitUtil.findNextPositivePowerOfTwo(slots)];
        for (int slot = oldest(); slot != NONE; slot = newer[slot]) {
            addToBucket(slot);
        }
    }

    /** The slot of a session, or {@link #NONE}. */
    int find(final long id) {
        final int newest = older[NONE];          // the last active client is often the next
        int slot = ids[newest] == id ? newest : buckets[bucketOf(id)];
        while (slot != NONE && ids[slot] != id) {
            slot = chained[slot];
        }
        return slot;
    }

    private int bucketOf(final long id) {
        return Hashing.hash(id, buckets.length - 1);
    }

    private void addToBucket(final int slot) {
        final int bucket = bucketOf(ids[slot]);
        chained[slot] = buckets[bucket];
        buckets[bucket] = slot;
    }

    private void removeFromBucket(final int slot) {
        final int bucket = bucketOf(ids[slot]);
        int before = buckets[bucket];
        if (before == slot) {
            buckets[bucket] = chained[slot];
            return;
        }
        while (chained[before] != slot) {
            before = chained[before];
        }
        chained[before] = chained[slot];
    }

    /** The name of the session's owner; empty if it has none. */
    String owner(final int slot) {
        return owners == null || owners[slot] == null ? "" : owners[slot];
    }

    /** Sets the owner of a new session. All sessions of one owner share the name. */
    void owner(final int slot, final String name) {
        if (name.isEmpty()) {
            return;
        }
        if (owners == null) {
            owners = new String[ids.length];
        }
        owners[slot] = name.intern();
    }

    /** The memory used, in bytes. */
    long bytes() {
        return (owners == null ? 44L : 48L) * ids.length + 4L * buckets.length;
    }
}
