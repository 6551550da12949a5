package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.load.OpenLoop;
import io.quorate.client.ClientEffort;
import io.quorate.node.Outcome;
import io.quorate.results.Quantile;
import io.quorate.results.Quantiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Summarizes what the load saw of the faults. Latencies count from when a request was due. */
final class ClientImpact {
    private static final long SECOND_NS = 1_000_000_000L;

    private final OpenLoopWriter traffic;
    private final OpenLoop loop;
    private final long startNs;
    private final long faultNs;
    private final long endNs;
    private final Map<Outcome, Integer> outcomes = new TreeMap<>();
    private final long usualNs;
    private long gapNs;
    private long gapFromNs;
    private double lostSeconds;

    /** The first fault was at {@code faultNs}, and the load ended at {@code endNs}. */
    ClientImpact(final OpenLoopWriter traffic, final long startNs, final long faultNs,
            final long endNs) {
        this.traffic = traffic;
        loop = traffic.loop();
        this.startNs = startNs;
        this.faultNs = faultNs;
        this.endNs = endNs;
        usualNs = usualNs();
        count();
        findGap();
    }

    /** The 99th percentile of the latencies before the first fault. */
    private long usualNs() {
        final long[] before = latencies(startNs, faultNs);
        return before.length == 0 ? 0 : (long) Quantiles.of(before).exact(0.99);
    }

    /** The latencies of acknowledged requests that were due in that time. */
    private long[] latencies(final long fromNs, final long toNs) {
        return loop.requests()
                .filter(i -> loop.dueNs(i) >= fromNs && loop.dueNs(i) < toNs && loop.isCommitted(i))
                .map(i -> loop.answeredNs(i, endNs) - loop.dueNs(i)).toArray();
    }

    private void count() {
        for (long i = 0; i < loop.issued(); i++) {
            final Outcome outcome = loop.outcome(i);
            if (outcome != null) {
                outcomes.merge(outcome, 1, Integer::sum);
            }
            if (loop.dueNs(i) >= faultNs - usualNs) {
                final long waitedNs = loop.answeredNs(i, endNs) - loop.dueNs(i);
                lostSeconds += Math.max(0, waitedNs - usualNs) / 1e9;
            }
        }
    }

    private void findGap() {
        final List<Long> times = new ArrayList<>();
        times.add(startNs);
        loop.requests().filter(loop::isCommitted).map(i -> loop.answeredNs(i, endNs)).sorted()
                .forEach(times::add);
        times.add(Math.max(endNs, times.get(times.size() - 1)));
        for (int i = 1; i < times.size(); i++) {
            if (times.get(i) - times.get(i - 1) > gapNs) {
                gapNs = times.get(i) - times.get(i - 1);
                gapFromNs = times.get(i - 1);
            }
        }
    }

    long gapNs() {
        return gapNs;
    }

    /** The time from the first fault until a later write was acknowledged; -1 if none was. */
    long failoverNs() {
        return loop.firstCommitAfterNs(faultNs, any -> true);
    }

    /** Whether all requests of the last second were acknowledged. */
    boolean isServedInEnd() {
        return loop.requests().filter(i -> loop.dueNs(i) >= endNs - SECOND_NS).allMatch(i ->
                loop.isCommitted(i) && loop.answeredNs(i, endNs) <= endNs + SECOND_NS / 4);
    }

    /** A quantile of the latencies of requests that were due after the first fault. */
    long latencyNs(final double q) {
        final long[] after = latencies(faultNs, Long.MAX_VALUE);
        return after.length == 0 ? -1 : (long) Quantiles.of(after).exact(q);
    }

    private int errors() {
        return outcomes.entrySet().stream().filter(each -> !each.getKey().isDone())
                .mapToInt(Map.Entry::getValue).sum();
    }

    /** The summary as lines of text. */
    List<String> lines() {
        final List<ClientEffort> effort = traffic.effort();
        final Map<Outcome, Long> refusals = new TreeMap<>();
        effort.forEach(each -> each.refusals()
                .forEach((outcome, count) -> refusals.merge(outcome, count, Long::sum)));
        final List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "requests     %,d issued, %,d acknowledged",
                loop.issued(), outcomes.getOrDefault(Outcome.COMMITTED, 0)));
        lines.add("errors       " + (errors() == 0 ? "none" : outcomes.entrySet().stream()
                .filter(each -> !each.getKey().isDone())
                .map(each -> String.format(Locale.ROOT, "%s %,d", each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "))));
        traffic.refusedBy().forEach((breaker, count) -> lines.add(String.format(Locale.ROOT,
                "refused by   breaker %s: %,d requests", breaker, count)));
        lines.add(String.format(Locale.ROOT,
                "longest gap  %s without an acknowledged write, from t+%.3f s",
                text(gapNs), (gapFromNs - startNs) / 1e9));
        lines.add(String.format(Locale.ROOT, "waited       %.2f request-seconds beyond the usual,"
                + " which is %s (p99 before the first fault)", lostSeconds, text(usualNs)));
        lines.add("retries      " + String.format(Locale.ROOT, "%,d",
                effort.stream().mapToLong(ClientEffort::repeated).sum()) + " sent again; turned"
                + " away " + (refusals.isEmpty() ? "never" : refusals.entrySet()
                        .stream().map(each -> String.format(Locale.ROOT, "%s %,d", each.getKey(),
                                each.getValue()))
                        .collect(Collectors.joining(", ")))
                + "; dead-list entries " + effort.stream().mapToLong(ClientEffort::rests).sum());
        return lines;
    }

    /** A duration in a suitable unit. */
    static String text(final long ns) {
        if (ns >= SECOND_NS) {
            return String.format(Locale.ROOT, "%.2f s", ns / 1e9);
        }
        return ns >= 10_000_000 ? String.format(Locale.ROOT, "%.0f ms", ns / 1e6)
                : String.format(Locale.ROOT, "%.2f ms", ns / 1e6);
    }

    /** A quantile if the sample is large enough for it; else a dash. */
    static String quantile(final long[] sample, final double q) {
        final Quantile quantile = Quantiles.of(sample).at(q);
        return quantile.isSupported() ? text((long) quantile.value().getAsDouble()) : "-";
    }
}
