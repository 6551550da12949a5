package io.quorate.internal.raft;

import io.quorate.raft.Configuration;
import java.util.function.IntPredicate;

/**
 * Assigns array slots to members, so that per-member state is found without a map. A member keeps
 * its slot while a configuration that may take effect names it. Some slots are left for senders
 * that are not members, or no longer.
 */
final class MemberSlots {
    /** This member's own slot. */
    static final int SELF = 0;
    /** The number of slots. */
    static final int CAPACITY = Configuration.MEMBERS_MAX + 32;

    private final int[] ids = new int[CAPACITY];
    private int limit = 1;

    MemberSlots(final int self) {
        ids[SELF] = self;
    }

    /** Returns the number of slots in use; all slots from that number on are unused. */
    int limit() {
        return limit;
    }

    int idOf(final int slot) {
        return ids[slot];
    }

    /** The slot of a member, or -1. */
    int slotOf(final int id) {
        for (int slot = 0; slot < limit; slot++) {
            if (ids[slot] == id) {
                return slot;
            }
        }
        return -1;
    }

    /**
     * Returns the slot of member {@code id}. A new member gets a free slot, or the slot of a member
     * that {@code isNeeded} rejects; -1 if there is none.
     */
    int assign(final int id, final IntPredicate isNeeded) {
        final int held = slotOf(id);
        if (held >= 0) {
            return held;
        }
        if (limit < CAPACITY) {
            ids[limit] = id;
            return limit++;
        }
        for (int slot = SELF + 1; slot < CAPACITY; slot++) {
            if (!isNeeded.test(ids[slot])) {
                ids[slot] = id;
                return slot;
            }
        }
        return -1;
    }
}
