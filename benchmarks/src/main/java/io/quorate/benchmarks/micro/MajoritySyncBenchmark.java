package io.quorate.benchmarks.micro;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.internal.node.config.Adapters;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/**
 * How long does it take until two of three logs on one disk have made an entry durable? The three
 * entries are appended at once. No synced commit of three members on one disk can be faster, as a
 * disk runs one sync after the other. {@link LogSyncBenchmark} measures a single log.
 */
@BenchmarkQuestion("How long does it take until two of three logs on one disk are durable?")
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class MajoritySyncBenchmark extends MicroBenchmark {
    private static final int LOGS = 3;
    private static final int KEPT = 1 << 16;

    @Param({"mapped", "chronicle"})
    public String storage;

    @Param({"32"})
    public int payload;

    @Param({""})
    public String dir;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final LogStorage[] logs = new LogStorage[LOGS];
    private final LogFiller[] fillers = new LogFiller[LOGS];

    @Setup(Level.Trial)
    public void open() {
        for (int i = 0; i < LOGS; i++) {
            final TempDataDirectory directory = TempDataDirectory.in(TempDataDirectory.parent(dir),
                    "syncs");
            opened.add(0, directory);
            final Storage disk = Adapters.storage(storage).open(StorageFactory.Settings.of(
                    directory.path(), 1, 1, Durability.FSYNC, true));
            opened.add(0, disk);
            logs[i] = disk.log();
            fillers[i] = new LogFiller(logs[i], payload);
        }
    }

    @TearDown(Level.Trial)
    public void close() {
        CloseHelper.closeAll(opened);
    }

    /** Waits for the third log too, so that each measurement begins with an idle disk. */
    @TearDown(Level.Invocation)
    public void settle() {
        await(LOGS);
        for (final LogStorage log : logs) {
            if (log.lastIndex() - log.firstIndex() > 2 * KEPT) {
                log.purgeTo(log.lastIndex() - KEPT);
            }
        }
    }

    @Benchmark
    public void sync() {
        for (final LogFiller filler : fillers) {
            filler.append(1);
        }
        await(LOGS / 2 + 1);
    }

    private void await(final int many) {
        int durable;
        do {
            Thread.onSpinWait();
            durable = 0;
            for (final LogStorage log : logs) {
                durable += log.durableIndex() == log.lastIndex() ? 1 : 0;
            }
        } while (durable < many);
    }
}
