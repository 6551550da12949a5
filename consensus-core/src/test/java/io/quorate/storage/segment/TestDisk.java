package io.quorate.storage.segment;

import io.quorate.Await;
import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/**
 * A disk in memory. Tests can hold back its syncs, make them fail, and cut the power: then each
 * sector is, at random, as it was last synced or as it was last stored.
 */
final class TestDisk implements Segments {
    private final int segmentBytes;
    private final TreeMap<Integer, TestSegment> files = new TreeMap<>();   // guarded by this
    /** The number of syncs that may still return. */
    private int leaves = Integer.MAX_VALUE;
    private volatile int longestBatch = Integer.MAX_VALUE;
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

    @Override
    public synchronized OpenSegment createFor(final int number, final int batchLength) {
        files.put(number, new TestSegment(this, number, new byte[batchLength]));
        return files.get(number);
    }

    /** Opens a recovered and repaired log without a {@link LogEndRecorder}. */
    SegmentedLog open(final long identity, final Durability durability,
            final int maxPayloadLength) throws IOException {
        return SegmentedLog.open(recover(identity), this,
                new LogSettings(identity, durability, maxPayloadLength, "test"),
                LogEndRecorder.NONE);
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
        return LogRecovery.of(this, identity, OperatorAdvice.REJOIN);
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
        files.remove(number);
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
}
