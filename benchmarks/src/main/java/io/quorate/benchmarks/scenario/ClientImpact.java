package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.load.OpenLoop;
import io.quorate.client.ClientEffort;
import io.quorate.node.Outcome;
import io.quorate.results.stats.Quantiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Summarizes what the load saw of the faults. Latencies count from when a request was due. */
final class ClientImpact {
    private static final long SECOND_NS = 1_000_000_000L;

    private final OpenLoopWriter traffic;
    private final OpenLoop loop;
    private final long startNs;
    private final long faultNs;
    private final long endNs;
    private long gapNs;
    private long gapFromNs;

    /** The first fault was at {@code faultNs}, and the load ended at {@code endNs}. */
    ClientImpact(final OpenLoopWriter traffic, final long startNs, final long faultNs,
            final long endNs) {
        this.traffic = traffic;
        loop = traffic.loop();
        this.startNs = startNs;
        this.faultNs = faultNs;
        this.endNs = endNs;
        findGap();
    }

    private void findGap() {
        final LongStream commitsNs = loop.requests().filter(loop::isCommitted)
                .map(i -> loop.answeredNs(i, endNs)).sorted();
        long fromNs = startNs;
        for (final long toNs : LongStream.concat(commitsNs, LongStream.of(endNs)).toArray()) {
            if (toNs - fromNs > gapNs) {
                gapNs = toNs - fromNs;
                gapFromNs = fromNs;
            }
            fromNs = toNs;
        }
    }

    /** The longest time without an acknowledged write. */
    long gapNs() {
        return gapNs;
    }

    /** Whether all requests of the last second were acknowledged. */
    boolean isServedInEnd() {
        return loop.requests().filter(i -> loop.dueNs(i) >= endNs - SECOND_NS).allMatch(i ->
                loop.isCommitted(i) && loop.answeredNs(i, endNs) <= endNs + SECOND_NS / 4);
    }

    /** The 99th percentile of acknowledged requests due after the first fault; -1 for none. */
    long p99AfterFaultNs() {
        return p99Ns(i -> loop.dueNs(i) >= faultNs);
    }

    private long p99Ns(final LongPredicate which) {
        final long[] sample =
                loop.requests().filter(which.and(loop::isCommitted)).map(this::waitNs).toArray();
        return sample.length == 0 ? -1 : (long) Quantiles.of(sample).exact(0.99);
    }

    private long waitNs(final long request) {
        return loop.answeredNs(request, endNs) - loop.dueNs(request);
    }

    /** How many requests a circuit breaker refused. */
    long refusedBy(final String breaker) {
        return traffic.refusedBy().getOrDefault(breaker, 0L);
    }

    /** The summary as lines of text. */
    List<String> lines() {
        final long usualNs = Math.max(0, p99Ns(i -> loop.answeredNs(i, endNs) < faultNs));
        final double lostSeconds = loop.requests().filter(i -> loop.dueNs(i) >= faultNs - usualNs)
                .mapToDouble(i -> Math.max(0, waitNs(i) - usualNs) / 1e9).sum();
        final Map<Outcome, Long> errors = new TreeMap<>();
        loop.requests().mapToObj(loop::outcome).filter(each -> each != null && !each.isDone())
                .forEach(outcome -> errors.merge(outcome, 1L, Long::sum));
        final List<ClientEffort> effort = traffic.effort();
        final Map<Outcome, Long> refusals = new TreeMap<>();
        effort.forEach(each -> each.refusals()
                .forEach((outcome, count) -> refusals.merge(outcome, count, Long::sum)));
        final List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "requests     %,d issued, %,d acknowledged",
                loop.issued(), loop.requests().filter(loop::isCommitted).count()));
        lines.add("errors       " + (errors.isEmpty() ? "none" : list(errors)));
        traffic.refusedBy().forEach((breaker, count) -> lines.add(String.format(Locale.ROOT,
                "refused by   breaker %s: %,d requests", breaker, count)));
        lines.add(String.format(Locale.ROOT,
                "longest gap  %s without an acknowledged write, from t+%.3f s", text(gapNs),
                (gapFromNs - startNs) / 1e9));
        lines.add(String.format(Locale.ROOT, "waited       %.2f request-seconds more than the usual"
                + " latency of %s (p99 before the first fault)", lostSeconds, text(usualNs)));
        lines.add(String.format(Locale.ROOT,
                "retries      %,d resent; refusals: %s; times a member was marked dead: %d",
                effort.stream().mapToLong(ClientEffort::repeated).sum(),
                refusals.isEmpty() ? "none" : list(refusals),
                effort.stream().mapToLong(ClientEffort::rests).sum()));
        return lines;
    }

    private static String list(final Map<Outcome, Long> counts) {
        return counts.entrySet().stream()
                .map(each -> String.format(Locale.ROOT, "%s %,d", each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "));
    }

    /** A duration in a suitable unit. */
    static String text(final long ns) {
        if (ns >= SECOND_NS) {
            return String.format(Locale.ROOT, "%.2f s", ns / 1e9);
        }
        return String.format(Locale.ROOT, ns >= 10_000_000 ? "%.0f ms" : "%.2f ms", ns / 1e6);
    }
}
