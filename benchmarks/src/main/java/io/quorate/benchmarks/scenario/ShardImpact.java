package io.quorate.benchmarks.scenario;

import io.quorate.node.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Summarizes what the load saw of the faults, apart for the shards that a struck member led, which
 * are called touched, and for the others. Times count from when a request was due.
 */
final class ShardImpact {
    private final OpenLoopWriter traffic;
    private final long faultNs;
    private final long endNs;
    private final NavigableSet<Integer> touched;
    private final NavigableSet<Integer> others = new TreeSet<>();

    /** The first fault was at {@code faultNs}, and the load ended at {@code endNs}. */
    ShardImpact(final OpenLoopWriter traffic, final NavigableSet<Integer> touched,
            final long faultNs, final long endNs) {
        this.traffic = traffic;
        this.touched = touched;
        this.faultNs = faultNs;
        this.endNs = endNs;
        IntStream.range(0, traffic.shards()).filter(shard -> !touched.contains(shard))
                .forEach(others::add);
    }

    NavigableSet<Integer> touched() {
        return touched;
    }

    NavigableSet<Integer> others() {
        return others;
    }

    private IntStream requests(final IntPredicate shards) {
        return IntStream.range(0, traffic.issued())
                .filter(i -> shards.test(traffic.shard(i)));
    }

    /** The longest time that a request waited for its answer, whatever that was. */
    long waitNs(final NavigableSet<Integer> shards) {
        return requests(shards::contains).mapToLong(i -> (traffic.outcome(i) == null ? endNs
                : traffic.answeredNs(i)) - traffic.dueNs(i)).max().orElse(0);
    }

    /** How many requests were given up or refused. */
    long errors(final NavigableSet<Integer> shards) {
        return requests(shards::contains).mapToObj(traffic::outcome)
                .filter(outcome -> outcome != null && !outcome.isDone()).count();
    }

    /**
     * The time from the first fault until each touched shard had acknowledged a later write; -1 if
     * one never did, or if none was touched.
     */
    long failoverNs() {
        final List<Long> each = failoversNs();
        return each.contains(-1L) ? -1 : each.stream().max(Long::compare).orElse(-1L);
    }

    private List<Long> failoversNs() {
        return touched.stream().map(shard -> requests(other -> other == shard)
                .filter(i -> traffic.dueNs(i) >= faultNs
                        && traffic.outcome(i) == Outcome.COMMITTED)
                .mapToLong(i -> traffic.answeredNs(i) - faultNs).min().orElse(-1)).toList();
    }

    /** The summary as lines of text. */
    List<String> lines() {
        final List<String> lines = new ArrayList<>();
        lines.add("touched      " + line(touched));
        if (!touched.isEmpty()) {
            lines.add("answer again " + failoversNs().stream()
                    .map(ns -> ns < 0 ? "never" : ClientImpact.text(ns))
                    .collect(Collectors.joining(", ")) + " after the fault");
        }
        lines.add("others       " + line(others));
        return lines;
    }

    private String line(final NavigableSet<Integer> shards) {
        return shards.isEmpty() ? "no shard" : String.format(Locale.ROOT,
                "shards %s: %,d requests, longest wait %s, errors %s", ShardEventLog.list(shards),
                requests(shards::contains).count(), ClientImpact.text(waitNs(shards)),
                errors(shards) == 0 ? "none" : String.format(Locale.ROOT, "%,d", errors(shards)));
    }
}
