package io.quorate.server.status;

import io.quorate.internal.raft.LastResort;
import io.quorate.node.MemberStatus;
import io.quorate.port.StorageInspection;
import java.util.Comparator;

/**
 * The last entry of a log. The greater of two belongs to the more complete log (§5.4.1): the term
 * of the entry decides, and then its index. The member's own term says nothing about its log.
 */
public record LogEnd(long term, long index) implements Comparable<LogEnd> {
    private static final Comparator<LogEnd> ORDER =
            Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::index);

    public static LogEnd of(final MemberStatus status) {
        return of(status.termBeforeLast(), status.lastTerm(), status.positions().last());
    }

    public static LogEnd of(final StorageInspection found) {
        return of(found.termBeforeLast(), found.lastTerm(), found.lastIndex());
    }

    /** Leaves out the entry of an earlier {@code recover}, which makes no log more complete. */
    private static LogEnd of(final long termBefore, final long term, final long index) {
        return LastResort.isTermOfForce(termBefore, term) ? new LogEnd(termBefore, index - 1)
                : new LogEnd(term, index);
    }

    @Override
    public int compareTo(final LogEnd other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "entry " + index + " of term " + term;
    }
}
