package io.quorate.benchmarks.doctor;

import io.quorate.results.host.Environment;
import io.quorate.results.host.HostNoiseSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * The results of an examination of this host, and the shortest timeouts that they allow.
 *
 * @param findings     in the order in which they are printed
 * @param prescription the smallest sane heartbeat and timeouts
 */
public record HostReport(List<Finding> findings, RecommendedTimeouts prescription) {
    private static final double MICROS = 1e3;
    private static final double STEAL_PERCENT_MAX = 1;
    private static final double PRESSURE_PERCENT_MAX = 10;
    private static final double SLOW_SYNC_US = 5000;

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
        progress.accept("keeping time for " + seconds(shareNs) + " s");
        final TimerJitterProbe idle = TimerJitterProbe.take(shareNs);
        // of others: no load yet
        final Map<String, Double> noise = HostNoiseSnapshot.now().since(before);
        progress.accept("the same for " + seconds(6 * shareNs) + " s beside three nodes that"
                + " commit all they can");
        final TimerJitterProbe loaded;
        final BusyCluster busy = new BusyCluster(directory);
        try (busy) {
            busy.start();
            loaded = TimerJitterProbe.take(6 * shareNs);
        }
        progress.accept("syncing " + directory + " for " + seconds(shareNs) + " s");
        final Histogram syncNs = FsyncLatencyProbe.measure(directory, shareNs);
        final List<Finding> findings = new ArrayList<>(time(idle, loaded));
        findings.add(new Finding("longest commit under load, us",
                Long.toString(busy.longestCommitNs() / 1000), ""));
        findings.add(new Finding("sync of a page, us: p50 / p99",
                micros(syncNs, 50) + " / " + micros(syncNs, 99),
                syncNs.getValueAtPercentile(99) / MICROS <= SLOW_SYNC_US ? ""
                        : "commits wait for it: use a faster disk, or durability = page-cache"));
        noise.forEach((what, percent) -> findings.add(new Finding(
                what.replace('_', ' ').replace(" percent", ", %"),
                String.format(Locale.ROOT, "%.2f", percent), advice(what, percent))));
        findings.addAll(new HostSettingsChecker(Environment.capture(directory).sections()).all());
        return new HostReport(List.copyOf(findings),
                RecommendedTimeouts.of(Math.max(loaded.hiccupNs(), busy.longestCommitNs())));
    }

    private static List<Finding> time(final TimerJitterProbe idle, final TimerJitterProbe loaded) {
        final Histogram late = idle.overshootNs();
        return List.of(
                new Finding("step of the clock, ns", Long.toString(idle.stepNs()), ""),
                new Finding("overslept by, us: p50 / p99", micros(late, 50) + " / "
                        + micros(late, 99), ""),
                new Finding("hiccup, us: p99.9 / max", micros(late, 99.9) + " / "
                        + micros(late, 100), idle.hiccupNs() < TimeUnit.MILLISECONDS.toNanos(5)
                                ? "" : "neighbours take the processor: timeouts must bear it"),
                new Finding("hiccup under load, us: p99.9 / max",
                        micros(loaded.overshootNs(), 99.9) + " / "
                                + micros(loaded.overshootNs(), 100), ""));
    }

    private static String advice(final String what, final double percent) {
        if (what.startsWith("steal")) {
            return percent <= STEAL_PERCENT_MAX ? "" : "the hypervisor takes it: measure elsewhere";
        }
        return percent <= PRESSURE_PERCENT_MAX ? "" : "others wait for it too: stop them first";
    }

    private static String micros(final Histogram nanos, final double percentile) {
        return String.format(Locale.ROOT, "%.0f",
                nanos.getValueAtPercentile(percentile) / MICROS);
    }

    private static long seconds(final long nanos) {
        return Math.max(1, TimeUnit.NANOSECONDS.toSeconds(nanos));
    }
}
