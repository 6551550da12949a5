package io.quorate.backup;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.messages.BackupSnapshotOffer;
import io.quorate.internal.messages.SnapshotCheck;
import io.quorate.node.Reply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Fetches a new snapshot of one shard into a file. If the client turns to another member meanwhile,
 * it begins again there: snapshots of two members need not have the same bytes.
 */
final class SnapshotFetcher {
    private static final int PIECES_UNDER_WAY = 4;
    private static final int ATTEMPTS = 10;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final QuorateClient client;
    private final Duration timeout;
    private final BackupProgress progress;
    private long number;                     // of this attempt

    SnapshotFetcher(final QuorateClient client, final Duration timeout,
            final BackupProgress progress) {
        this.client = client;
        this.timeout = timeout;
        this.progress = progress;
    }

    /**
     * Fetches a snapshot into {@code file} at position {@code start}, and returns its description.
     */
    BackupSnapshotOffer into(final FileChannel file, final long start) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            number = ThreadLocalRandom.current().nextLong();
            final BackupSnapshotOffer offer = awaitOffer();
            if (copy(offer, file, start)) {
                join(ask(BackupSnapshotOffer.CLOSE, 0).exceptionally(unheard -> null));
                return offer;
            }
        }
        throw new BackupException("the backup was interrupted " + ATTEMPTS + " times by leader"
                + " changes or other backups; try again when the leader is stable and no other"
                + " backup is running");
    }

    private BackupSnapshotOffer awaitOffer() {
        long seen = 0;
        long seenNs = System.nanoTime();
        for (Reply reply = open();; reply = open()) {
            if (reply.bytes().length > 0) {
                return BackupSnapshotOffer.decode(reply.bytes());
            }
            if (reply.index() != seen) {
                seen = reply.index();
                seenNs = System.nanoTime();
            } else if (System.nanoTime() - seenNs > timeout.toNanos()) {
                throw new BackupException("the snapshot made no progress for " + timeout.toMillis()
                        + " ms, because there is no leader or the member cannot write a snapshot;"
                        + " check the cluster's status and the member's log");
            }
            progress.onProgress("waiting for a snapshot", 0, 0);
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private Reply open() {
        return join(ask(BackupSnapshotOffer.OPEN, 0));
    }

    /** Copies the offered snapshot into the file; false if the member no longer has it. */
    private boolean copy(final BackupSnapshotOffer offer, final FileChannel file, final long start)
            throws IOException {
        final SnapshotCheck check =
                new SnapshotCheck(offer.clusterId(), offer.lastIndex(), offer.lastTerm());
        final Deque<CompletableFuture<Reply>> underWay = new ArrayDeque<>();
        long asked = 0;
        while (asked < offer.length() || !underWay.isEmpty()) {
            while (asked < offer.length() && underWay.size() < PIECES_UNDER_WAY) {
                underWay.add(ask(BackupSnapshotOffer.READ, asked));
                asked += offer.pieceBytes();
            }
            final Reply reply = join(underWay.remove());
            final byte[] piece = reply.bytes();
            if (piece.length == 0 || reply.index() != offer.lastIndex()) {
                return false;
            }
            BackupIndex.write(file, ByteBuffer.wrap(piece), start + check.length());
            check.take(new UnsafeBuffer(piece), 0, piece.length);
            progress.onProgress("fetching", check.length(), offer.length());
        }
        if (!check.isWhole() || check.digest() != offer.digest()) {
            throw new BackupException("the member's snapshot of entry " + offer.lastIndex()
                    + " arrived damaged; check that member's disk, and transfer leadership to"
                    + " another member");
        }
        return true;
    }

    private CompletableFuture<Reply> ask(final int level, final long position) {
        return client.calls().backupRequest(level, BackupSnapshotOffer.request(number, position));
    }

    private static <T> T join(final CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof ClientException refusal ? refusal : e;
        }
    }
}
