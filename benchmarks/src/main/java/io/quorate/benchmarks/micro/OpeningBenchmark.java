package io.quorate.benchmarks.micro;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How long does a member take to open a log of that many entries, with every checksum verified? It
 * opens what a starting member opens: log, votes and snapshots, and the Raft core on top. Another
 * process has just written the log, so its pages are in memory, and has then closed it ({@link
 * #afterClose}) or was killed ({@link #afterKill}). Each fork opens it once, with code that is not
 * compiled yet, as in a process that starts.
 *
 * <p>The baseline is a checksum over the same bytes, file by file in one go. Expect less than a
 * second for ten million entries; 10^8 of 32 bytes take 6 GiB, so {@code -p entries=100000000
 * -p dir=} a disk with room.
 */
@BenchmarkQuestion(
        "How long does it take to open a long log, after a clean shutdown and after a kill?")
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(5)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
public class OpeningBenchmark extends MicroBenchmark {
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    @Param({"mapped", "chronicle"})
    public String storage;

    @Param({"10000000"})
    public long entries;

    @Param({"32"})
    public int payload;

    @Param({""})
    public String dir;

    private TempDataDirectory directory;
    private Path member;
    private boolean isKilled;
    private Storage opened;
    private Raft raft;

    @Setup(Level.Trial)
    public void begin(final BenchmarkParams params) {
        directory = TempDataDirectory.in(TempDataDirectory.parent(dir), "opening");
        member = directory.path().resolve("member-1");
        isKilled = params.getBenchmark().endsWith(".afterKill");
    }

    /** Refills the log for each iteration, as the previous one has closed it cleanly. */
    @Setup(Level.Iteration)
    public void fill() {
        LogFiller.fillElsewhere(storage, member, entries, payload, isKilled);
    }

    @Benchmark
    public Raft afterClose() {
        return start();
    }

    @Benchmark
    public Raft afterKill() {
        return start();
    }

    private Raft start() {
        opened = Adapters.storage(storage).open(StorageFactory.Settings.of(member,
                LogFiller.CLUSTER, 1, Durability.PAGE_CACHE, false));
        raft = new Raft(RaftConfig.of(LogFiller.CLUSTER, 1, List.of(1, 2, 3), HEARTBEAT_NS,
                10 * HEARTBEAT_NS, 20 * HEARTBEAT_NS, 1), opened, System.nanoTime());
        return raft;
    }

    @Benchmark
    public int checksums() throws IOException {
        final UnsafeBuffer memory = new UnsafeBuffer(0, 0);
        int all = 0;
        for (final Path file : files()) {
            try (FileChannel channel = FileChannel.open(file)) {
                final var mapping = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
                memory.wrap(mapping);
                all ^= Crc32c.of(memory, 0, memory.capacity());
                IoUtil.unmap(mapping);
            }
        }
        return all;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(member)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    @TearDown(Level.Iteration)
    public void verify() {
        if (opened == null) {
            return;                          // the baseline
        }
        try (Storage storageToClose = opened) {
            opened = null;
            if (raft.lastIndex() < entries) {
                throw new IllegalStateException("expected " + entries + " entries, but found "
                        + storageToClose.log().lastIndex());
            }
        }
    }

    @TearDown(Level.Trial)
    public void end() {
        directory.close();
    }
}
