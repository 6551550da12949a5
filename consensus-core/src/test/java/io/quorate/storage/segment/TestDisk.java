package io.quorate.storage.segment;

import io.quorate.Await;
import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A disk in memory. Tests can hold back its syncs, make them fail, and cut the power: then each
 * sector is, at random, as it was last synced or as it was last stored. With {@link
 * #usingFilesAgain} it hands out the files of deleted segments as they are.
 */
final class TestDisk implements Segments {
    /** How often a log has recorded that its page cache may be unreliable. */
    final AtomicInteger syncingMarks = new AtomicInteger();
    private final int segmentBytes;
    private final TreeMap<Integer, TestSegment> files = new TreeMap<>();   // guarded by this
    /** The number of syncs that may still return. */
    private int leaves = Integer.MAX_VALUE;
    private volatile int longestBatch = Integer.MAX_VALUE;
    private final List<TestSegment> deleted = new ArrayList<>();           // guarded by this
    private boolean reusesFiles;
    private boolean hasLostPower;
    private int reused;
    private boolean isFull;
    private int waiting;
    private int syncs;
    private Throwable nextFailure;
    private boolean isNextLost;

    TestDisk(final int segmentBytes) {
        this.segmentBytes = segmentBytes;
    }

    /**
     * What the disk holds after a crash: of the process if {@code chance} is null, else of the
     * power.
     */
    private TestDisk(final TestDisk crashed, final Random chance) {
        this(crashed.segmentBytes);
        reusesFiles = crashed.reusesFiles;
        hasLostPower = chance != null || crashed.hasLostPower;
        crashed.files.forEach((number, segment) -> files.put(number, segment.after(this, chance)));
    }

    @Override
    public synchronized List<SealedSegment> sealed() {
        return new ArrayList<>(files.values());
    }

    @Override
    public synchronized OpenSegment create(final int number) throws IOException {
        if (isFull) {
            throw new IOException("No space left on device");
        }
        files.put(number, new TestSegment(this, number, new byte[segmentBytes]));
        return files.get(number);
    }

    /** Makes this a disk for logs of format 2. */
    TestDisk usingFilesAgain() {
        reusesFiles = true;
        return this;
    }

    @Override
    public boolean reusesFiles() {
        return reusesFiles;
    }

    @Override
    public synchronized OpenSegment reuse(final int number) throws IOException {
        if (deleted.isEmpty()) {
            return create(number);
        }
        reused++;
        files.put(number, deleted.removeLast().reusedAs(number));
        return files.get(number);
    }

    /** How many used files were handed out. */
    synchronized int reused() {
        return reused;
    }

    @Override
    public synchronized OpenSegment createFor(final int number, final int batchLength) {
        files.put(number, new TestSegment(this, number, new byte[batchLength]));
        return files.get(number);
    }

    /** Opens a recovered and repaired log without a hard state. */
    SegmentedLog open(final long identity, final Durability durability,
            final int maxPayloadLength) throws IOException {
        final LogRecovery recovery = recover(identity);
        hasLostPower = false;
        synchronized (this) {
            deleted.clear();                     // files of an earlier run are not used
        }
        return SegmentedLog.open(recovery, this,
                new LogSettings(identity, durability, maxPayloadLength, "test"),
                new NoHardState(reusesFiles, syncingMarks),
                new LogEndFile(null, new UnsafeBuffer(new byte[256]), identity,
                        new LogEndFile.Marks(recovery.lastIndex(), recovery.lastTerm(), 0)));
    }

    private record NoHardState(boolean isFormat2, AtomicInteger syncingMarks)
            implements
                LogEndRecorder {
        @Override
        public int syncedSegment() {
            return 0;
        }

        @Override
        public int highestSegment() {
            return 0;
        }

        @Override
        public void onSegment(final int number, final long keptIndex) {
            // nothing is recorded
        }

        @Override
        public void onCommittedCut(final long keptIndex) {
            // nothing is recorded
        }

        @Override
        public void onSyncing(final long endIndex, final long endTerm) {
            syncingMarks.incrementAndGet();
        }

        @Override
        public void onLogSynced(final int newestSegment, final long endIndex) {
            // nothing is recorded
        }
    }

    /** Recovers and repairs a log. */
    LogRecovery recover(final long identity) throws IOException {
        final LogRecovery recovery = recoverReadOnly(identity);
        recovery.repairs().clean();
        recovery.repairs().force(0);
        return recovery;
    }

    /** Recovers a log and changes nothing. */
    LogRecovery recoverReadOnly(final long identity) throws IOException {
        return new LogRecovery(this, identity, Opening.AS_IT_IS,
                new PreviousRunInfo(reusesFiles, hasLostPower, 0, Long.MAX_VALUE, 0, 0)).scan();
    }

    @Override
    public Path fileOf(final int number) {
        return Path.of(number + ".log");
    }

    @Override
    public int maxBatchLength() {
        return segmentBytes;
    }

    int longestBatch() {
        return longestBatch;
    }

    /** Limits the length of batches that are begun for less. */
    void limitBatches(final int bytes) {
        longestBatch = bytes;
    }

    synchronized TestSegment file(final int number) {
        return files.get(number);
    }

    synchronized List<Integer> numbers() {
        return List.copyOf(files.keySet());
    }

    synchronized void remove(final int number) {
        final TestSegment removed = files.remove(number);
        if (removed != null) {
            deleted.add(removed);
        }
    }

    /** From now on no sync returns before {@link #release}. */
    synchronized void hold() {
        leaves = 0;
    }

    synchronized void release() {
        release(Integer.MAX_VALUE);
    }

    /** Lets that many syncs return. */
    synchronized void release(final int count) {
        leaves = count;
        notifyAll();
    }

    synchronized void fill() {
        isFull = true;
    }

    synchronized void makeRoom() {
        isFull = false;
    }

    /** Makes the next sync throw. */
    synchronized void failNext(final Throwable failure) {
        nextFailure = failure;
    }

    /** Makes the next sync return normally although nothing of it reached the disk. */
    synchronized void loseNext() {
        isNextLost = true;
    }

    synchronized int syncs() {
        return syncs;
    }

    /** Returns when a sync is being held back. */
    synchronized void awaitSync() throws InterruptedException {
        final long deadline = System.nanoTime() + Await.TIMEOUT.toNanos();
        while (waiting == 0 || leaves > 0) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("no sync was started");
            }
            wait(10);
        }
    }

    /** Syncs a segment: keeps the bytes that were published before the call. */
    synchronized void sync(final TestSegment segment) throws IOException {
        final byte[] image = segment.image();
        waiting++;
        try {
            while (leaves == 0) {
                wait();
            }
            leaves--;
        } catch (final InterruptedException e) {
            throw new IOException(e);
        } finally {
            waiting--;
        }
        syncs++;
        if (nextFailure != null || isNextLost) {
            segment.onFailed();
        }
        if (nextFailure instanceof IOException failure) {
            throw failure;
        }
        if (nextFailure instanceof InternalError failure) {
            throw failure;
        }
        if (!isNextLost) {
            segment.onSynced(image);
        }
        isNextLost = false;
    }

    /** The disk as another process finds it after this one was killed. */
    synchronized TestDisk afterKill() {
        return new TestDisk(this, null);
    }

    /** The disk after a power failure. */
    synchronized TestDisk afterPowerLoss(final Random chance) {
        return new TestDisk(this, chance);
    }

    @Override
    public void close() throws IOException {
        // nothing is kept
    }
}
