package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.ForkRemark;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.node.NodeCounter;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;

/**
 * Measures the longest time in which a follower heard nothing of its leader, by the follower's own
 * counter. The observing thread runs on the follower's host, because it needs the same clock. If it
 * was late, as in a garbage collection, it may have missed heartbeats, and then counts only the
 * silence that it still finds.
 */
public final class HeartbeatGaps implements AutoCloseable {
    private static final long LATE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** Those that run in this JVM. */
    private static final Map<UUID, Observer> OBSERVERS = new ConcurrentHashMap<>();

    private final Host host;
    private final UUID id = UUID.randomUUID();
    private long reportedNs = System.nanoTime();

    /** Begins to observe a follower that keeps running. */
    public HeartbeatGaps(final MemberProcess follower) {
        final UUID key = id;
        final Path directory = follower.directory();
        host = follower.host();
        host.call(() -> OBSERVERS.put(key, new Observer(directory)) == null);
    }

    /** Prints the longest gap since the last report. */
    public void report(final String phase) {
        final UUID key = id;
        final long nowNs = System.nanoTime();
        ForkRemark.print("%-24s %5.1f s, longest gap between heartbeats %4d ms",
                phase, (nowNs - reportedNs) / 1e9,
                host.call(() -> OBSERVERS.get(key).longestNs.getAndSet(0)) / 1_000_000);
        reportedNs = nowNs;
    }

    @Override
    public void close() {
        final UUID key = id;
        host.call(() -> OBSERVERS.remove(key).thread.shutdownNow().size());
    }

    private static final class Observer {
        private final ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor();
        private final AtomicLong longestNs = new AtomicLong();
        private final Path directory;
        private IntToLongFunction counters;              // null until they are published
        private long heardNs;
        private long lookedNs;

        @SuppressWarnings("FutureReturnValueIgnored")    // close() ends it
        Observer(final Path directory) {
            this.directory = directory;
            thread.scheduleWithFixedDelay(this::look, 0, 2, TimeUnit.MILLISECONDS);
        }

        @SuppressWarnings("EnumOrdinal")                 // as counters are published
        private void look() {
            if (counters == null) {
                counters = MemberProcess.countersIn(directory);
                return;
            }
            final long nowNs = System.nanoTime();
            final long newestNs = counters.applyAsLong(NodeCounter.LEADER_HEARD_NS.ordinal());
            if (heardNs != 0) {
                final boolean isLate = System.nanoTime() - lookedNs > LATE_NS;
                longestNs.accumulateAndGet(
                        Math.max(nowNs - newestNs, isLate ? 0 : newestNs - heardNs), Math::max);
            }
            lookedNs = nowNs;
            heardNs = newestNs;
        }
    }
}
