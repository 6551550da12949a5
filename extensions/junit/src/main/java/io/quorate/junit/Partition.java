package io.quorate.junit;

import java.util.Set;

/** Which members reach each other. Any thread. */
final class Partition {
    private volatile Set<Integer> cutOff = Set.of();

    /** Separates these members from the others; an empty set connects all. */
    void cutOff(final Set<Integer> ids) {
        cutOff = ids;
    }

    boolean connects(final int from, final int to) {
        final Set<Integer> side = cutOff;
        return side.contains(from) == side.contains(to);
    }
}
