package io.quorate.internal.node.admin;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.Quorate;
import io.quorate.internal.messages.BackupSnapshotOffer;
import io.quorate.internal.node.replies.IncomingRequest;
import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.ResponseRouter;
import io.quorate.internal.node.snapshots.SnapshotManager;
import io.quorate.internal.raft.OutgoingSnapshot;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.Reads;
import io.quorate.node.Outcome;
import io.quorate.port.Snapshot;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Hands snapshots to clients that make a back-up, a piece for each request;
 * {@link BackupSnapshotOffer} has the protocol. A snapshot stays on the disk while it is fetched,
 * even if newer ones replace it. So that clients which have died cost little, only a few are held,
 * and none for long after its last request. A client whose snapshot is gone or turns out to
 * be damaged begins again.
 */
final class BackupRequestHandler {
    private static final int EXPORTS_MAX = 4;
    private static final long UNUSED_NS_MAX = TimeUnit.MINUTES.toNanos(1);
    private static final int PIECE_BYTES = 64 << 10;

    private final Raft raft;
    private final SnapshotManager snapshots;
    private final ResponseRouter router;
    /** By the clients' numbers, the least recently used first. */
    private final Map<Long, BackupSnapshotProvider> exports = new LinkedHashMap<>(EXPORTS_MAX, 1,
            true);
    private long nowNs;

    BackupRequestHandler(final Raft raft, final SnapshotManager snapshots,
            final ResponseRouter router) {
        this.raft = raft;
        this.snapshots = snapshots;
        this.router = router;
    }

    /** Releases a back-up snapshot that no client has fetched from for a while. */
    void onTime(final long timeNs) {
        nowNs = timeNs;
        if (!exports.isEmpty() && nowNs - oldest().getValue().usedNs > UNUSED_NS_MAX) {
            close(oldest().getKey());
        }
    }

    private Map.Entry<Long, BackupSnapshotProvider> oldest() {
        return exports.entrySet().iterator().next();
    }

    OutgoingReply answer(final IncomingRequest request) {
        if (request.length != BackupSnapshotOffer.REQUEST_LENGTH) {
            return OutgoingReply.of(Outcome.UNSUPPORTED);
        } else if (raft.comparison().isSilenced()) {
            return OutgoingReply.of(Outcome.NOT_LEADER);
        }
        final long number = request.buffer.getLong(request.offset, LITTLE_ENDIAN);
        final long position =
                request.buffer.getLong(request.offset + Long.BYTES, LITTLE_ENDIAN);
        final int pieceBytes = Math.min(PIECE_BYTES, router.longestReplyTo(request.requester));
        return switch (request.level) {
            case BackupSnapshotOffer.OPEN -> open(number, pieceBytes);
            case BackupSnapshotOffer.READ -> read(number, position, pieceBytes);
            case BackupSnapshotOffer.CLOSE -> close(number);
            default -> OutgoingReply.of(Outcome.UNSUPPORTED);
        };
    }

    private OutgoingReply open(final long number, final int pieceBytes) {
        if (snapshots.takesNone()) {
            return OutgoingReply.refused("a backup needs a snapshot, but the member's state machine"
                    + " does not take snapshots; implement snapshot(), beginRestore() and"
                    + " restore()");
        }
        if (!exports.containsKey(number) && exports.size() == EXPORTS_MAX) {
            close(oldest().getKey());
        }
        final BackupSnapshotProvider export =
                exports.computeIfAbsent(number,
                        absent -> new BackupSnapshotProvider(raft, snapshots));
        export.usedNs = nowNs;
        export.prepare(snapshots.appliedIndex());
        final Snapshot snapshot = export.snapshot;
        if (snapshot == null) {
            return OutgoingReply.of(Outcome.ANSWERED, export.progress, "");
        }
        return OutgoingReply.of(Outcome.ANSWERED, snapshot.lastIndex(),
                new BackupSnapshotOffer(snapshots.clusterId(), snapshot.lastIndex(),
                        snapshot.lastTerm(), snapshot.length(), snapshot.digest(), pieceBytes,
                        Quorate.version()).encode());
    }

    private OutgoingReply read(final long number, final long position, final int pieceBytes) {
        final BackupSnapshotProvider export = exports.get(number);
        if (export == null || export.snapshot == null) {
            return OutgoingReply.of(Outcome.ANSWERED);
        }
        export.usedNs = nowNs;
        final Snapshot snapshot = export.snapshot;
        if (position < 0 || position >= snapshot.length()) {
            return OutgoingReply.refused("the snapshot has no byte at offset " + position);
        }
        final byte[] piece = new byte[(int) Math.min(pieceBytes, snapshot.length() - position)];
        if (!export.reader.read(position, new UnsafeBuffer(piece), piece.length)
                || export.reader.isDamaged()) {
            return close(number);            // the client begins again, and gets a new snapshot
        }
        return OutgoingReply.of(Outcome.ANSWERED, snapshot.lastIndex(), piece);
    }

    private OutgoingReply close(final long number) {
        final BackupSnapshotProvider export = exports.remove(number);
        if (export != null) {
            export.close();
        }
        return OutgoingReply.of(Outcome.ANSWERED);
    }

    /**
     * Provides the snapshot of one back-up. It first learns a read index, as a linearizable read
     * does, so that the snapshot has all that was acknowledged before the back-up began. It moves
     * on whenever its client asks.
     */
    private static final class BackupSnapshotProvider {
        private static final long UNKNOWN = -1;

        /** Retained; null until there is one. */
        Snapshot snapshot;
        /** Reads and checks it; null until there is one. */
        OutgoingSnapshot reader;
        /** Rises whenever the snapshot makes progress. */
        long progress;
        /** The time of the client's last request. */
        long usedNs;

        private final Raft raft;
        private final SnapshotManager snapshots;
        private long epoch = UNKNOWN;            // of the read number
        private long readNumber;
        private long readIndex = UNKNOWN;
        private boolean isAsked;
        private long seenIndex;
        private long seenBytes;

        BackupSnapshotProvider(final Raft raft, final SnapshotManager snapshots) {
            this.raft = raft;
            this.snapshots = snapshots;
        }

        /** Does the next step towards a snapshot, if there is none yet. */
        void prepare(final long appliedIndex) {
            if (snapshot != null || !hasReadIndex()) {
                return;
            }
            final Snapshot newest = snapshots.newest();
            if (newest != null && newest.lastIndex() >= readIndex
                    && !raft.storedDamage().isDamaged(newest)) {
                snapshot = newest;
                snapshot.retain();
                reader = new OutgoingSnapshot(newest, snapshots.clusterId(), raft.storedDamage());
            } else if (appliedIndex < readIndex) {
                noteProgress(appliedIndex, 0);
            } else if (!isAsked) {
                isAsked = true;
                snapshots.ask();
            } else {
                noteProgress(snapshots.newestIndex(), snapshots.writtenBytes());
            }
        }

        private boolean hasReadIndex() {
            final Reads reads = raft.reads();
            if (readIndex == UNKNOWN && (epoch != reads.epoch() || readNumber == Raft.NOT_LEADER)) {
                epoch = reads.epoch();
                readNumber = reads.join(false);
            } else if (readIndex == UNKNOWN && reads.confirmed() >= readNumber) {
                readIndex = reads.readIndex();
            }
            return readIndex != UNKNOWN;
        }

        /** Raises the progress counter if the snapshot is a new one, or longer than ever before. */
        private void noteProgress(final long index, final long bytes) {
            if (index != seenIndex || bytes > seenBytes) {
                seenIndex = index;
                seenBytes = bytes;
                progress++;
            }
        }

        void close() {
            if (snapshot != null) {
                snapshot.release();
            }
        }
    }
}
