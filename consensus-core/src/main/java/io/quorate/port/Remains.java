package io.quorate.port;

import java.util.List;
import org.agrona.DirectBuffer;

/**
 * What can be read of a stopped member's directory, however damaged its log and snapshots are.
 *
 * @param identity       see {@link VoteStore#identity}
 * @param term           see {@link VoteStore#term}
 * @param markedVersion  see {@link VoteStore#markedVersion}
 * @param configurations the encoded configurations that can be read, newest first
 * @param members        see {@link VoteStore#members}
 * @param inspection     what an accepted loss would keep; null if nothing can be used
 * @param whyUnusable    why nothing can be used; null if something can
 */
public record Remains(long identity, long term, int markedVersion,
        List<DirectBuffer> configurations, VoteStore.Members members, StorageInspection inspection,
        String whyUnusable) {
    /** Keeps a copy of the list. */
    public Remains {
        configurations = List.copyOf(configurations);
    }

    /**
     * Returns what an accepted loss would keep.
     *
     * @throws StorageException if nothing can be used
     */
    public StorageInspection requireUsable() {
        if (inspection == null) {
            throw new StorageException(whyUnusable);
        }
        return inspection;
    }

    /** Whether an operator could accept the loss, and go on with what is left. */
    public boolean canGoOn() {
        return inspection != null
                && (inspection.snapshotIndex() > 0 || inspection.firstIndex() <= 1);
    }
}
