package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.load.OpenLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Summarizes what the load saw of the faults, apart for the shards that a struck member led, which
 * are called touched, and for the others. Times count from when a request was due.
 */
final class ShardImpact {
    private final OpenLoopWriter traffic;
    private final OpenLoop loop;
    private final long faultNs;
    private final long endNs;
    private final NavigableSet<Integer> touched;
    private final NavigableSet<Integer> others = new TreeSet<>();

    /** The first fault was at {@code faultNs}, and the load ended at {@code endNs}. */
    ShardImpact(final OpenLoopWriter traffic, final NavigableSet<Integer> touched,
            final long faultNs, final long endNs) {
        this.traffic = traffic;
        loop = traffic.loop();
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

    private LongStream requests(final Set<Integer> shards) {
        return loop.requests().filter(i -> shards.contains(traffic.shard(i)));
    }

    /** Returns the longest time that a request to these shards waited for any answer. */
    long waitNs(final NavigableSet<Integer> shards) {
        return requests(shards).map(i -> loop.answeredNs(i, endNs) - loop.dueNs(i)).max().orElse(0);
    }

    /** How many requests were given up or refused. */
    long errors(final NavigableSet<Integer> shards) {
        return requests(shards).mapToObj(loop::outcome)
                .filter(outcome -> outcome != null && !outcome.isDone()).count();
    }

    /**
     * Returns the time from the first fault until every shard whose leader was hit had acknowledged
     * a later write; -1 if one never did, or if no leader was hit.
     */
    long failoverNs() {
        final List<Long> each = failoversNs();
        return each.contains(-1L) ? -1 : each.stream().max(Long::compare).orElse(-1L);
    }

    private List<Long> failoversNs() {
        return touched.stream()
                .map(shard -> loop.firstCommitAfterNs(faultNs, i -> traffic.shard(i) == shard))
                .toList();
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
                requests(shards).count(), ClientImpact.text(waitNs(shards)),
                errors(shards) == 0 ? "none" : String.format(Locale.ROOT, "%,d", errors(shards)));
    }
}
