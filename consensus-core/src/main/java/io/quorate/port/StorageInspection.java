package io.quorate.port;

import java.nio.file.Path;
import java.util.List;

/**
 * What {@link StorageFactory#openDespiteLoss} would keep of a stopped member's directory, and what
 * it would drop. The log is described as the member would run with it: a log that does not reach
 * the snapshot's last entry counts as empty.
 *
 * @param snapshotIndex the last entry of the snapshot that is kept; 0 if there is none
 * @param snapshotTerm  the term of that entry
 * @param firstIndex    the first entry that is kept in the log; {@code lastIndex + 1} if none is
 * @param lastIndex     the last entry that is kept, in the log or in the snapshot
 * @param lastTerm      the term of that entry
 * @param termBeforeLast the term of the entry before it; {@code lastTerm} if the log keeps none
 * @param reachedIndex  the last entry that the member is known to have held. If it is higher than
 *                      {@code lastIndex}, the entries between are lost. More may be lost without a
 *                      trace, as after a power failure with {@code page-cache}
 * @param refusal       why {@link StorageFactory#open} refuses the directory; null if it does not
 * @param losses        the bytes that are dropped, by file
 */
public record StorageInspection(long snapshotIndex, long snapshotTerm, long firstIndex,
        long lastIndex, long lastTerm, long termBeforeLast, long reachedIndex, String refusal,
        List<Loss> losses) {

    /** Copies the list. */
    public StorageInspection {
        losses = List.copyOf(losses);
    }

    /**
     * Bytes of one file that are dropped.
     *
     * @param file        the segment or snapshot
     * @param firstIndex  the first entry that they held, as far as is known
     * @param lastIndex   the last one; lower than {@code firstIndex} if it is not known
     * @param description a sentence for the operator, which names the file and the entries
     */
    public record Loss(Path file, long firstIndex, long lastIndex, String description) {
    }
}
