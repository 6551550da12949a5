package io.quorate.session;

import java.util.Arrays;
import org.agrona.BitUtil;

/**
 * The open sessions, in the order in which their clients were last active.
 * <pre>
 *   oldest --> session --> session --> ... --> newest      found by id: a hash table, linear
 * probing
 * </pre>
 * A session takes at most 56 bytes: 40 for its slot in the arrays, 16 in the hash table. Once a
 * session has an owner, each takes a reference more. Otherwise memory is allocated only for more
 * sessions than the registry was made for.
 */
final class SessionRegistry {
    static final int NONE = -1;
    private static final int SLOTS_MIN = 16;

    private long[] ids;
    private long[] heardMs;
    private long[] firstOutstanding;    // the lowest number whose reply may be asked for again
    private long[] lastExecuted;        // the highest number that was executed
    private String[] owners;            // null until a session has one; null for none
    private int[] older;
    private int[] newer;                // for a free slot: the next free one
    private int[] table;                // slot + 1; 0 is empty
    private int mask;
    private int free;
    private int oldest = NONE;
    private int newest = NONE;
    private int size;

    SessionRegistry(final int capacity) {
        final int slots = Math.max(capacity, SLOTS_MIN);
        ids = new long[slots];
        heardMs = new long[slots];
        firstOutstanding = new long[slots];
        lastExecuted = new long[slots];
        older = new int[slots];
        newer = new int[slots];
        clear();
    }

    void clear() {
        final int slots = ids.length;
        for (int slot = 0; slot < slots; slot++) {
            newer[slot] = slot + 1;
        }
        owners = null;
        free = 0;
        size = 0;
        oldest = NONE;
        newest = NONE;
        rehash(slots);
    }

    /** Adds a session, as the most recently active one; returns its slot. */
    int add(final long id, final long nowMs) {
        if (size == ids.length) {
            grow();
        }
        final int slot = free;
        free = newer[slot];
        ids[slot] = id;
        firstOutstanding[slot] = 1;
        lastExecuted[slot] = 0;
        size++;
        append(slot, nowMs);
        insert(slot);
        return slot;
    }

    void remove(final int slot) {
        unlink(slot);
        delete(slot);
        if (owners != null) {
            owners[slot] = null;
        }
        newer[slot] = free;
        free = slot;
        size--;
    }

    /** Records activity of a session's client, so that this session now expires last. */
    void touch(final int slot, final long nowMs) {
        if (slot == newest) {
            heardMs[slot] = nowMs;
        } else {
            unlink(slot);
            append(slot, nowMs);
        }
    }

    private void append(final int slot, final long nowMs) {
        heardMs[slot] = nowMs;
        older[slot] = newest;
        newer[slot] = NONE;
        if (newest == NONE) {
            oldest = slot;
        } else {
            newer[newest] = slot;
        }
        newest = slot;
    }

    private void unlink(final int slot) {
        if (older[slot] == NONE) {
            oldest = newer[slot];
        } else {
            newer[older[slot]] = newer[slot];
        }
        if (newer[slot] == NONE) {
            newest = older[slot];
        } else {
            older[newer[slot]] = older[slot];
        }
    }

    private void grow() {
        final int slots = ids.length;
        final int more = Math.multiplyExact(slots, 2);
        ids = Arrays.copyOf(ids, more);
        heardMs = Arrays.copyOf(heardMs, more);
        firstOutstanding = Arrays.copyOf(firstOutstanding, more);
        lastExecuted = Arrays.copyOf(lastExecuted, more);
        owners = owners == null ? null : Arrays.copyOf(owners, more);
        older = Arrays.copyOf(older, more);
        newer = Arrays.copyOf(newer, more);
        for (int slot = slots; slot < more; slot++) {
            newer[slot] = slot + 1;
        }
        free = slots;
        rehash(more);
    }

    // ---- found by id ----------------------------------------------------------------------------

    private void rehash(final int slots) {
        final int length = BitUtil.findNextPositivePowerOfTwo(slots * 2);
        table = table == null || table.length != length ? new int[length] : table;
        Arrays.fill(table, 0);
        mask = length - 1;
        for (int slot = oldest; slot != NONE; slot = newer[slot]) {
            insert(slot);
        }
    }

    private int home(final long id) {
        final long mixed = id * 0x9E37_79B9_7F4A_7C15L;
        return (int) (mixed >>> 32) & mask;
    }

    private void insert(final int slot) {
        int at = home(ids[slot]);
        while (table[at] != 0) {
            at = at + 1 & mask;
        }
        table[at] = slot + 1;
    }

    /** The slot of a session, or {@link #NONE}. */
    int find(final long id) {
        if (newest != NONE && ids[newest] == id) {
            return newest;                       // the last active client is often the next
        }
        int at = home(id);
        while (table[at] != 0) {
            if (ids[table[at] - 1] == id) {
                return table[at] - 1;
            }
            at = at + 1 & mask;
        }
        return NONE;
    }

    /** Removes a slot from the hash table, and closes the gap for entries that it had displaced. */
    private void delete(final int slot) {
        int gap = home(ids[slot]);
        while (table[gap] != slot + 1) {
            gap = gap + 1 & mask;
        }
        table[gap] = 0;
        for (int at = gap + 1 & mask; table[at] != 0; at = at + 1 & mask) {
            final int home = home(ids[table[at] - 1]);
            if ((at - home & mask) >= (at - gap & mask)) {
                table[gap] = table[at];
                table[at] = 0;
                gap = at;
            }
        }
    }

    // ---- reading --------------------------------------------------------------------------------

    int size() {
        return size;
    }

    /** The number of slots. */
    int capacity() {
        return ids.length;
    }

    int oldest() {
        return oldest;
    }

    int newerThan(final int slot) {
        return newer[slot];
    }

    long id(final int slot) {
        return ids[slot];
    }

    long heardMs(final int slot) {
        return heardMs[slot];
    }

    long firstOutstanding(final int slot) {
        return firstOutstanding[slot];
    }

    long lastExecuted(final int slot) {
        return lastExecuted[slot];
    }

    void firstOutstanding(final int slot, final long seq) {
        firstOutstanding[slot] = seq;
    }

    void lastExecuted(final int slot, final long seq) {
        lastExecuted[slot] = seq;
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
        return (owners == null ? 40L : 44L) * ids.length + 4L * table.length;
    }
}
