package io.quorate.locks;

import java.util.List;

/**
 * All watched keys as they were at one moment.
 *
 * @param entries the keys with their values, in the order of their bytes
 * @param removed the keys that this watch has reported before, and that are gone
 * @param version from which a later watch of the same keys goes on
 */
public record State(List<Change> entries, List<Change> removed, long version) {
    /** Copies the lists. */
    public State {
        entries = List.copyOf(entries);
        removed = List.copyOf(removed);
    }
}
