package io.quorate.peers;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/** Times a disk without Quorate: each writer overwrites its own file piece by piece, and syncs. */
final class BareDisk {
    private static final int PAGE = 4 << 10;
    private static final int PAGES = 1 << 10;

    private final Histogram syncNs = new SynchronizedHistogram(2);
    private final Histogram pieceNs = new SynchronizedHistogram(2);

    private BareDisk() {
    }

    /**
     * The p99 in nanoseconds. A stall delays one sync but many pieces, so only the second figure is
     * that of a load.
     */
    record Tails(long syncNs, long pieceNs) {
    }

    /** Gives each writer pieces at that rate. A sync covers all that were due when it began. */
    static Tails measure(final Path directory, final int writers, final int bytes,
            final int perSecond, final int seconds) throws IOException {
        Files.createDirectories(directory);
        final BareDisk disk = new BareDisk();
        IntStream.range(0, writers).mapToObj(writer -> CompletableFuture.runAsync(
                () -> disk.write(directory.resolve("bare-" + writer), bytes, perSecond, seconds),
                task -> new Thread(task).start())).toList().forEach(CompletableFuture::join);
        return new Tails(disk.syncNs.getValueAtPercentile(99),
                disk.pieceNs.getValueAtPercentile(99));
    }

    private void write(final Path file, final int bytes, final int perSecond, final int seconds) {
        try (FileChannel channel = FileChannel.open(file, CREATE_NEW, WRITE, DELETE_ON_CLOSE)) {
            for (int page = 0; page < PAGES; page++) {
                channel.write(ByteBuffer.allocate(PAGE));
            }
            channel.force(true);
            final ByteBuffer piece = ByteBuffer.allocateDirect(bytes);
            final long gapNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
            final long startNs = System.nanoTime();
            for (long next = 0, synced = 0; next < (long) perSecond * seconds;) {
                LockSupport.parkNanos(startNs + next * gapNs - System.nanoTime());
                final long beganNs = System.nanoTime();
                for (; startNs + next * gapNs - beganNs <= 0; next++) {
                    channel.write(piece.clear(), next * bytes % (PAGES * PAGE - bytes));
                }
                channel.force(false);
                final long nowNs = System.nanoTime();
                syncNs.recordValue(nowNs - beganNs);
                for (; synced < next; synced++) {
                    pieceNs.recordValue(nowNs - startNs - synced * gapNs);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot time the disk with " + file, e);
        }
    }
}
