package io.quorate.internal.raft;

import io.quorate.internal.messages.SnapshotCheck;
import io.quorate.port.Snapshot;
import io.quorate.port.StorageException;
import org.agrona.MutableDirectBuffer;

/**
 * Reads a snapshot for a peer or a backup, and checks the bytes as they pass. Damage is reported to
 * {@link StoredDamage}.
 *
 * <p>The check needs the bytes in order, so it pauses if the receiver skips ahead. A receiver that
 * then finds damage starts again from the beginning, and the check goes on.
 */
public final class OutgoingSnapshot {
    private final Snapshot snapshot;
    private final StoredDamage damage;
    private final SnapshotCheck check;
    private boolean isDamaged;

    /** Starts to read a snapshot, which the caller retains. */
    public OutgoingSnapshot(final Snapshot snapshot, final long clusterId,
            final StoredDamage damage) {
        this.snapshot = snapshot;
        this.damage = damage;
        check = new SnapshotCheck(clusterId, snapshot.lastIndex(), snapshot.lastTerm());
    }

    /** Copies bytes to the start of {@code to}; returns false if they cannot be read at all. */
    public boolean read(final long position, final MutableDirectBuffer to, final int length) {
        try {
            snapshot.read(position, to, 0, length);
        } catch (final StorageException e) {
            onDamage("at byte " + position + ", which cannot be read ("
                    + (e.getCause() == null ? e : e.getCause()).getMessage() + ")");
            return false;
        }
        final long seen = check.length() - position;
        if (seen >= 0 && seen < length
                && !(check.take(to, (int) seen, length - (int) seen) && isSoundIfComplete())) {
            onDamage("before byte " + (position + length));
        }
        return true;
    }

    private boolean isSoundIfComplete() {
        return check.length() < snapshot.length()
                || check.isWhole() && check.digest() == snapshot.digest();
    }

    private void onDamage(final String where) {
        if (!isDamaged) {
            isDamaged = true;
            damage.onDamagedSnapshot(snapshot, where);
        }
    }

    /** Whether this reader or another one has found the snapshot damaged. */
    public boolean isDamaged() {
        return isDamaged || damage.isDamaged(snapshot);
    }
}
