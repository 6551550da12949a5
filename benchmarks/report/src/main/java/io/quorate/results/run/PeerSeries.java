package io.quorate.results.run;

import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.SingleValueObservations;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Finds the figures of each system among the series that {@code quorate peers} has recorded. */
public final class PeerSeries {
    /** JMH's name of the closed loop. */
    public static final String COMMITS = "io.quorate.peers.PeerCommitsBenchmark.commit";
    /** JMH's name of the failovers. */
    public static final String FAILOVER = "io.quorate.peers.PeerFailoverBenchmark.failover";
    /** The name of the closed loop's latency logs. */
    public static final String LATENCIES = "peer-commit";
    /** The layout of a system that has only one. */
    public static final String ONLY_LAYOUT = "default";

    /** Followed by a rate: JMH's secondary metric that is 1 in a fork that has missed it. */
    public static final String MISSED = "missed.";

    /** JMH's secondary metric with the highest rate that a fork has sustained; 0 for none. */
    public static final String SUSTAINED = "sustained";

    /** The search for that rate ends here, so a fork without one counts as having this. */
    public static final int LOWEST_RATE = 500;

    /** JMH's secondary metric with the share of one processor that JIT compilers took. */
    public static final String COMPILERS = "noise.compilers";

    /** JMH's secondary metric with the share of all processors that other work took. */
    public static final String OTHERS = "noise.others";

    private static final double COMPILING = 0.1;         // of one processor
    private static final String LAYOUT = "layout";

    private final List<Series> all;

    /** What is shown of a closed loop. */
    public enum Statistic {
        /** Commits per second. */
        THROUGHPUT,
        /** The median latency, in nanoseconds. */
        P50,
        /** The 99th percentile of the latency, in nanoseconds. */
        P99
    }

    /** Quantile {@code q} of a series that has enough observations for it. */
    public record Figure(Series series, double q) {
        /** Returns the figure; empty if there are too few observations. */
        public static Optional<Figure> of(final Series series, final double q) {
            return series.quantile(q).isSupported() ? Optional.of(new Figure(series, q))
                    : Optional.empty();
        }

        /** Returns the estimate with its 95 % interval. */
        public Interval interval() {
            return series.figure(q).orElseThrow();
        }

        /** Returns this figure divided by that of another system of the same run. */
        public Interval over(final Figure other) {
            return series.relativeTo(other.series, q).interval();
        }
    }

    /** Looks among these series. */
    public PeerSeries(final List<Series> all) {
        this.all = all;
    }

    /**
     * Returns whether a fork has missed the rate at which these latencies were measured. They then
     * tell only how long a queue was left to grow.
     */
    static boolean isOfMissedRate(final Series series, final List<JmhJson.Secondary> secondaries) {
        final Set<Map.Entry<String, String>> load =
                series.params(Set.of("peer", "workload")).entrySet();
        return secondaries.stream().anyMatch(each -> each.score() > 0
                && each.name().equals(MISSED + series.params().get("rate"))
                && each.params().entrySet().containsAll(load));
    }

    /** Returns the rates that the forks of a closed loop have sustained; empty in older runs. */
    static Optional<Series> sustained(final Series closedLoop,
            final List<JmhJson.Secondary> secondaries) {
        final List<double[]> forks = secondaries.stream()
                .filter(each -> each.name().equals(SUSTAINED)
                        && each.params().equals(closedLoop.params()))
                .map(each -> new double[] {each.score() == 0 ? LOWEST_RATE : each.score()})
                .toList();
        return forks.isEmpty() ? Optional.empty()
                : Optional.of(new Series(closedLoop.benchmark(), closedLoop.params(),
                        BenchmarkMetric.sustainedRate(), new SingleValueObservations(forks)));
    }

    /** Returns all the series. */
    public List<Series> all() {
        return all;
    }

    /** Returns the layout in which a series was measured. */
    public static String layout(final Series series) {
        return series.params().getOrDefault(LAYOUT, ONLY_LAYOUT);
    }

    /** Returns a system's throughput in each of its layouts. */
    public List<Series> layouts(final String peer, final int payload, final int window) {
        return find(COMMITS, Map.of("peer", peer, "payload", Integer.toString(payload),
                "window", Integer.toString(window))).toList();
    }

    /** Returns a system's throughput in its fastest layout. */
    public Optional<Series> fastest(final String peer, final int payload, final int window) {
        return layouts(peer, payload, window).stream().max(
                Comparator.comparingDouble(each -> each.figure(0.5).orElseThrow().estimate()));
    }

    /** Returns a figure of a system's fastest layout. */
    public Optional<Figure> figure(final String peer, final int payload, final int window,
            final Statistic statistic) {
        return fastest(peer, payload, window).flatMap(each -> figure(each, statistic));
    }

    /** Returns a figure of the forks that measured {@code throughput}. */
    public Optional<Figure> figure(final Series throughput, final Statistic statistic) {
        if (statistic == Statistic.THROUGHPUT) {
            return Figure.of(throughput, 0.5);
        }
        return find(LATENCIES, throughput.params(Set.of("peer", LAYOUT, "payload", "window")))
                .findFirst()
                .flatMap(latency -> Figure.of(latency, statistic == Statistic.P50 ? 0.5 : 0.99));
    }

    /** Returns a system's failover times at the named timing. */
    public Optional<Series> failovers(final String peer, final String setting) {
        return find(FAILOVER, Map.of("peer", peer, "setting", setting)).findFirst();
    }

    /** Returns the median of {@link #failovers}, in nanoseconds. */
    public Optional<Figure> medianFailover(final String peer, final String setting) {
        return failovers(peer, setting).flatMap(times -> Figure.of(times, 0.5));
    }

    private Stream<Series> find(final String benchmark, final Map<String, String> params) {
        return all.stream().filter(series -> series.benchmark().equals(benchmark)
                && series.params().entrySet().containsAll(params.entrySet()));
    }

    /**
     * Says how many measurements of each system ran while JIT compilers were at work, if any did.
     *
     * @param shares the values of {@link #COMPILERS}, by the name of their system
     */
    public static Optional<String> compilersNote(final Map<String, double[]> shares) {
        final StringJoiner counts = new StringJoiner(", ");
        shares.forEach((system, all) -> {
            final long busy = Arrays.stream(all).filter(share -> share > COMPILING).count();
            if (busy > 0) {
                counts.add(system + " " + busy + " of " + all.length);
            }
        });
        return counts.length() == 0 ? Optional.empty() : Optional.of("In some measurements of"
                + " throughput, the JIT compilers of the nodes and the client took more than "
                + FigureFormat.percent(COMPILING) + " of a processor: " + counts + ".");
    }
}
