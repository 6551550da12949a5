package io.quorate.peers;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.PerformanceTarget;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One of the authors' goals for a system relative to others. They are read from {@code goals.toml},
 * which describes the keys; a key that a goal leaves out is null here.
 */
record PeerGoal(String name, String of, List<String> to, Statistic statistic, String failover,
        String durability, List<Integer> payloads, List<Integer> windows,
        @JsonProperty("at_least") Double atLeast, @JsonProperty("at_most") Double atMost) {
    static final List<PeerGoal> ALL = read("/io/quorate/peers/goals.toml");

    private static List<PeerGoal> read(final String resource) {
        try (InputStream in = PeerGoal.class.getResourceAsStream(resource)) {
            return TomlMapper.builder().enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS).build()
                    .readerForListOf(PeerGoal.class).at("/goal").readValue(in);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + resource + ": " + e.getMessage(), e);
        }
    }

    /** Evaluates the goals for which a run has all figures. */
    static List<PerformanceTarget> held(final PeerComparisonPlan plan, final PeerResults results) {
        final List<PeerGoal> goals = ALL.stream().filter(goal -> goal.durability == null
                || goal.durability.equals(plan.durability().label())).toList();
        return Stream.concat(
                plan.payloads().stream().flatMap(payload -> plan.windows().stream().flatMap(
                        window -> goals.stream().filter(goal -> goal.covers(payload, window))
                                .flatMap(goal -> goal.ofLoad(results, payload, window)))),
                goals.stream().filter(goal -> goal.failover != null).flatMap(goal -> goal.targets(
                        goal.failover,
                        peer -> results.series().medianFailover(peer, goal.failover))))
                .toList();
    }

    private boolean covers(final int payload, final int window) {
        return statistic != null && (payloads == null || payloads.contains(payload))
                && (windows == null || windows.contains(window));
    }

    /** A latency is held only against systems that had as many commands outstanding. */
    private Stream<PerformanceTarget> ofLoad(final PeerResults results, final int payload,
            final int window) {
        final PeerSeries series = results.series();
        return series.fastest(of, payload, window).stream().flatMap(ours -> targets(
                payload + " B, window " + window, peer -> series.fastest(peer, payload, window)
                        .filter(theirs -> statistic == Statistic.THROUGHPUT
                                || results.haveEqualLoad(ours, theirs))
                        .flatMap(theirs -> series.figure(theirs, statistic))));
    }

    private Stream<PerformanceTarget> targets(final String where,
            final Function<String, Optional<Figure>> figure) {
        final Comparator<Figure> rising =
                Comparator.comparingDouble(each -> each.interval().estimate());
        final Optional<Figure> best = to.stream().flatMap(peer -> figure.apply(peer).stream())
                .max(statistic == Statistic.THROUGHPUT ? rising : rising.reversed());
        return figure.apply(of).flatMap(ours -> best.map(ours::over)).stream()
                .flatMap(ratio -> Stream.concat(target(where, true, atLeast, ratio),
                        target(where, false, atMost, ratio)));
    }

    private Stream<PerformanceTarget> target(final String where, final boolean isAtLeast,
            final Double bound, final Interval ratio) {
        return Stream.ofNullable(bound).map(each -> new PerformanceTarget(name + ", " + where,
                isAtLeast, each, ratio.estimate(), ratio));
    }
}
