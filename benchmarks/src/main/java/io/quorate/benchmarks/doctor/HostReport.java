package io.quorate.benchmarks.doctor;

import io.quorate.results.host.Environment;
import io.quorate.results.host.HostNoiseSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** The results of an examination of this host, in the order in which they are printed. */
public record HostReport(List<Finding> findings) {
    private static final double MICROS = 1e3;
    private static final double STEAL_PERCENT_MAX = 1;
    private static final double PRESSURE_PERCENT_MAX = 10;
    private static final double SLOW_SYNC_US = 5000;
    private static final int PAGE = 4096;
    private static final int PAGES = 256;
    private static final long LONGEST_FSYNC_NS = TimeUnit.MINUTES.toNanos(1);

    /**
     * Examines this host for about that long.
     *
     * @param directory whose disk is examined
     * @param progress  receives a line about each step
     * @throws IOException if nothing can be written there
     */
    public static HostReport of(final Path directory, final long durationNs,
            final Consumer<String> progress) throws IOException {
        final HostNoiseSnapshot before = HostNoiseSnapshot.now();
        final long shareNs = durationNs / 8;
        progress.accept("measuring timer accuracy for " + seconds(shareNs) + " s");
        final TimerJitterProbe idle = TimerJitterProbe.take(shareNs);
        // of others: no load yet
        final Map<String, Double> noise = HostNoiseSnapshot.now().since(before);
        progress.accept("measuring timer accuracy for " + seconds(6 * shareNs) + " s while three"
                + " members commit at full speed");
        final TimerJitterProbe loaded;
        final BusyCluster busy = new BusyCluster(directory);
        try (busy) {
            busy.start();
            loaded = TimerJitterProbe.take(6 * shareNs);
        }
        progress.accept("measuring disk syncs in " + directory + " for " + seconds(shareNs) + " s");
        final Histogram syncNs = measureFsyncs(directory, shareNs);
        final List<Finding> findings = new ArrayList<>(time(idle, loaded));
        findings.add(new Finding("longest commit under load, us",
                Long.toString(busy.longestCommitNs() / 1000), ""));
        findings.add(new Finding("sync of a page, us: p50 / p99",
                micros(syncNs, 50) + " / " + micros(syncNs, 99),
                syncNs.getValueAtPercentile(99) / MICROS <= SLOW_SYNC_US ? ""
                        : "slow syncs delay commits: use a faster disk, or"
                                + " durability = page-cache"));
        noise.forEach((what, percent) -> findings.add(new Finding(
                what.replace('_', ' ').replace(" percent", ", %"),
                String.format(Locale.ROOT, "%.2f", percent), advice(what, percent))));
        findings.addAll(new HostSettingsChecker(Environment.capture(directory).sections()).all());
        return new HostReport(List.copyOf(findings));
    }

    private static List<Finding> time(final TimerJitterProbe idle, final TimerJitterProbe loaded) {
        final Histogram late = idle.overshootNs();
        return List.of(
                new Finding("step of the clock, ns", Long.toString(idle.stepNs()), ""),
                new Finding("overslept by, us: p50 / p99", micros(late, 50) + " / "
                        + micros(late, 99), ""),
                new Finding("hiccup, us: p99.9 / max", micros(late, 99.9) + " / "
                        + micros(late, 100), idle.hiccupNs() < TimeUnit.MILLISECONDS.toNanos(5)
                                ? "" : "other work delays threads: allow for that in the timeouts"),
                new Finding("hiccup under load, us: p99.9 / max",
                        micros(loaded.overshootNs(), 99.9) + " / "
                                + micros(loaded.overshootNs(), 100), ""));
    }

    private static String advice(final String what, final double percent) {
        if (what.startsWith("steal")) {
            return percent <= STEAL_PERCENT_MAX ? ""
                    : "the hypervisor steals CPU time: use another host";
        }
        return percent <= PRESSURE_PERCENT_MAX ? ""
                : "other processes compete for this resource: stop them first";
    }

    private static String micros(final Histogram nanos, final double percentile) {
        return String.format(Locale.ROOT, "%.0f",
                nanos.getValueAtPercentile(percentile) / MICROS);
    }

    private static long seconds(final long nanos) {
        return Math.max(1, TimeUnit.NANOSECONDS.toSeconds(nanos));
    }

    /** Overwrites pages of a file and syncs each one, for that many nanoseconds. */
    private static Histogram measureFsyncs(final Path directory, final long durationNs)
            throws IOException {
        final Path file = Files.createTempFile(directory, "quorate-doctor", ".probe");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            final ByteBuffer page = ByteBuffer.allocateDirect(PAGE);
            for (int i = 0; i < PAGES; i++) {
                channel.write(page.clear(), (long) i * PAGE);
            }
            channel.force(true);
            return syncs(channel, page, durationNs);
        } finally {
            Files.delete(file);
        }
    }

    private static Histogram syncs(final FileChannel channel, final ByteBuffer page,
            final long durationNs) throws IOException {
        final Histogram syncNs = new Histogram(LONGEST_FSYNC_NS, 3);
        final long endNs = System.nanoTime() + durationNs;
        for (int i = 0; System.nanoTime() - endNs < 0; i++) {
            page.clear().putInt(0, i);
            final long beganNs = System.nanoTime();
            channel.write(page, (long) (i % PAGES) * PAGE);
            channel.force(false);
            syncNs.recordValue(Math.min(LONGEST_FSYNC_NS, System.nanoTime() - beganNs));
        }
        return syncNs;
    }

    /**
     * The timer jitter of this host: by how much a thread oversleeps that waits for a millisecond.
     * The heartbeats and timeouts of an idle node are late by as much.
     *
     * @param stepNs      the smallest step of the clock, in nanoseconds
     * @param overshootNs by how much each wait was overslept, in nanoseconds
     */
    record TimerJitterProbe(long stepNs, Histogram overshootNs) {
        private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(1);
        private static final int STEPS = 100_000;

        /** Measures the jitter for that many nanoseconds. */
        public static TimerJitterProbe take(final long durationNs) {
            final Histogram overshootNs = new Histogram(LONGEST_NS, 3);
            final long endNs = System.nanoTime() + durationNs;
            while (System.nanoTime() - endNs < 0) {
                final long beganNs = System.nanoTime();
                LockSupport.parkNanos(WAIT_NS);
                final long lateNs = System.nanoTime() - beganNs - WAIT_NS;
                overshootNs.recordValue(Math.min(LONGEST_NS, Math.max(0, lateNs)));
            }
            return new TimerJitterProbe(step(), overshootNs);
        }

        private static long step() {
            long smallest = Long.MAX_VALUE;
            long before = System.nanoTime();
            for (int i = 0; i < STEPS; i++) {
                final long now = System.nanoTime();
                if (now > before) {
                    smallest = Math.min(smallest, now - before);
                }
                before = now;
            }
            return smallest;
        }

        /** Returns the longest oversleep of a wait, in nanoseconds. */
        public long hiccupNs() {
            return overshootNs.getMaxValue();
        }
    }
}
