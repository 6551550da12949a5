package io.quorate.internal.frames;

import java.util.Collection;

/**
 * Names a cluster and its history. Logs and messages carry it, and {@link #relationTo} is the one
 * way to compare two.
 *
 * @param cluster    the random number that the cluster drew at its founding or restore; 0 if the
 *                   log has none yet
 * @param recoveries how often {@code recover --members} has replaced its history; at most 255
 * @param survivors  a mark of the members that the last recovery has kept, from {@link #after}; 0
 *                   if it is not known
 */
public record History(long cluster, int recoveries, int survivors) {
    /** That of a log without an identity. */
    public static final History UNKNOWN = new History(0, 0, 0);
    /** The bits of {@code survivors}. The mark is exact for the member ids up to this number. */
    public static final int SURVIVOR_BITS = 7;

    private static final int RECOVERIES_MAX = 255;

    /** What one history is to another. */
    public enum Relation {
        SAME,
        /** A recovery has begun this history, and given up the other. */
        REPLACES,
        /** A recovery has left out the members that still have this history. */
        REPLACED,
        /** Two recoveries have each left out the other's survivors. Nothing says which counts. */
        RIVAL,
        /** They belong to different clusters. */
        FOREIGN
    }

    /** Returns the history that a recovery with those members begins. */
    public History after(final Collection<Integer> survivorIds) {
        return new History(cluster, Math.min(recoveries + 1, RECOVERIES_MAX), survivorIds.stream()
                .mapToInt(id -> 1 << (id - 1) % SURVIVOR_BITS).reduce(0, (a, b) -> a | b));
    }

    /** Compares two histories. What either does not know counts as equal. */
    public Relation relationTo(final History other) {
        if (cluster != other.cluster && cluster != 0 && other.cluster != 0) {
            return Relation.FOREIGN;
        } else if (recoveries != other.recoveries) {
            return recoveries > other.recoveries ? Relation.REPLACES : Relation.REPLACED;
        }
        return survivors == other.survivors || survivors == 0 || other.survivors == 0
                ? Relation.SAME : Relation.RIVAL;
    }
}
