package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class IndexedSegmentTest {
    private final CompletableFuture<Void> isDeleting = new CompletableFuture<>();
    private final CompletableFuture<Void> isGone = new CompletableFuture<>();

    /** Else a power failure could bring its torn tail back in front of acknowledged entries. */
    @Test
    @Timeout(60)
    void aSyncPassesOverASegmentOnlyOnceItsDeletionIsDurable() throws Exception {
        final IndexedSegment segment = new IndexedSegment(new SlowToDelete(), 1, 1);
        final FutureTask<Boolean> sync = new FutureTask<>(() -> {
            segment.force();
            return isGone.isDone();
        });
        final Thread syncer = new Thread(sync);
        new Thread(new FutureTask<>(segment::delete)).start();
        isDeleting.join();

        syncer.start();
        while (!sync.isDone() && syncer.getState() != Thread.State.BLOCKED) {
            Thread.onSpinWait();
        }
        isGone.complete(null);

        assertTrue(sync.get());
    }

    private final class SlowToDelete implements Segment {
        private final UnsafeBuffer memory = new UnsafeBuffer(new byte[64]);

        @Override
        public int number() {
            return 1;
        }

        @Override
        public Path file() {
            return Path.of("1.log");
        }

        @Override
        public UnsafeBuffer memory() {
            return memory;
        }

        @Override
        public void force() {
            throw new AssertionError("a deleted segment was synced");
        }

        @Override
        public void delete() {
            isDeleting.complete(null);
            isGone.join();
        }

        @Override
        public void close() {
            // nothing is open
        }
    }
}
