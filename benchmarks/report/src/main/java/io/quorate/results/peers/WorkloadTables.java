package io.quorate.results.peers;

import io.quorate.results.TextTable;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows a run of {@code quorate peers ycsb}: the rate that each system sustains, its throughput,
 * and its latency against the offered load.
 */
public record WorkloadTables(ComparedSystems systems) {
    /**
     * The most operations that are under way, over all clients. More allow longer batches, so the
     * closed loop must have as many as an offered rate, or that rate could exceed its throughput.
     */
    public static final int OUTSTANDING = 1_024;
    /** A rate is sustained if the p99 of reads and that of updates are at most this long. */
    public static final int P99_LIMIT_MS = 10;
    /** Introduces {@link #sustained()}. */
    public static final String SUSTAINED_CAPTION = "The highest offered rate with a p99 of at most "
            + P99_LIMIT_MS + " ms (higher is better):";
    /** JMH's secondary metric: the share of a processor that generating that rate took. */
    public static final String GENERATOR = "sustained.generator";
    /** The name of such runs. */
    public static final String RUN = "ycsb";
    /** JMH's name of the closed loop. */
    public static final String BENCHMARK = "io.quorate.peers.PeerWorkloadBenchmark.operation";
    /** The run's setting that lists its workloads. */
    public static final String WORKLOADS = "workloads";
    /** The run's setting that lists the offered rates. */
    public static final String RATES = "rates";
    /** Followed by a system's name: the run's setting that says what its reads promise. */
    public static final String READS = "reads.";
    /** The quantiles of latency that are shown. */
    public static final List<Double> QUANTILES = List.of(0.5, 0.99);

    private static final String WORKLOAD = "workload";
    private static final double NANOS_PER_MILLI = 1e6;

    /** What a client does. */
    public enum Operation {
        READ, UPDATE;

        /** Returns the name of its latency logs. */
        public String log() {
            return "ycsb-" + label();
        }

        /** Returns the heading of a quantile of its latency, such as {@code read p99}. */
        public String title(final double q) {
            return label() + " " + Quantile.label(q);
        }

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The core workloads of YCSB (Cooper et al., SoCC 2010) that only read and update. */
    public enum Workload {
        A(50), B(95), C(100);

        private final int readPercent;

        Workload(final int readPercent) {
            this.readPercent = readPercent;
        }

        /** Returns how many of 100 operations are reads. */
        public int readPercent() {
            return readPercent;
        }

        /** Returns the name with the mix, such as {@code B, 95 % reads}. */
        public String title() {
            return name() + ", " + readPercent + " % reads";
        }

        /** Returns what its clients do. */
        public List<Operation> operations() {
            return readPercent == 100 ? List.of(Operation.READ) : List.of(Operation.values());
        }
    }

    /** Returns the workloads of the run. */
    public List<Workload> workloads() {
        return systems.listed(WORKLOADS).stream().map(Workload::valueOf).toList();
    }

    /** Returns the rate that each system sustains, and what its load generator took for that. */
    public TextTable sustained() {
        final TextTable table = new TextTable().left("workload").left("system")
                .right("operations/s").right("relative to Quorate")
                .right("load generator, % of a processor");
        for (final Workload workload : workloads()) {
            for (final String peer : systems.peers()) {
                final Optional<Figure> rate = sustained(peer, workload);
                table.row(workload.title(), ComparedSystems.title(peer),
                        rate.map(figure -> FigureFormat.of(figure.interval()))
                                .orElse(gap(peer, workload, "-")),
                        ComparedSystems.relative(rate, sustained(ComparedSystems.OURS, workload)),
                        systems.scores(GENERATOR, cell(peer, workload)).average().stream()
                                .mapToObj(share -> Long.toString(Math.round(100 * share)))
                                .findAny().filter(any -> rate.isPresent()).orElse("-"));
            }
        }
        return table;
    }

    /** Returns the rate that a system sustains; empty if it has failed. */
    public Optional<Figure> sustained(final String peer, final Workload workload) {
        return closedLoop(peer, workload).flatMap(closed -> systems.run().series().stream()
                .filter(series -> series.params().equals(closed.params())
                        && series.metric().equals(BenchmarkMetric.sustainedRate()))
                .findFirst()).flatMap(rates -> Figure.of(rates, 0.5));
    }

    /** Says in how many forks each system has sustained no rate, if in any. */
    public Stream<String> notSustained() {
        return workloads().stream().flatMap(workload -> systems.peers().stream()
                .flatMap(peer -> notSustained(peer, workload)));
    }

    private Stream<String> notSustained(final String peer, final Workload workload) {
        final double[] forks = systems.scores(PeerSeries.SUSTAINED, cell(peer, workload)).toArray();
        final long none = Arrays.stream(forks).filter(rate -> rate == 0).count();
        return none == 0 ? Stream.empty() : Stream.of(ComparedSystems.title(peer) + ", workload "
                + workload + ": " + none + " of " + forks.length + " forks sustained no rate, and"
                + " are counted as " + PeerSeries.LOWEST_RATE + " a second.");
    }

    /** Returns each system's operations a second in a closed loop, and what its reads promise. */
    public TextTable peaks() {
        final TextTable table = new TextTable().left("system");
        workloads().forEach(workload -> table.right(workload.title()));
        table.left("reads are");
        for (final String peer : systems.peers()) {
            final List<String> row = new ArrayList<>(List.of(ComparedSystems.title(peer)));
            workloads().forEach(workload -> row.add(peak(peer, workload)
                    .map(figure -> FigureFormat.of(figure.interval()))
                    .orElse(gap(peer, workload, "-"))));
            row.add(systems.setting(READS + peer));
            table.row(row);
        }
        return table;
    }

    /** Says what the reads of each system promise. */
    public String guarantees() {
        return systems.peers().stream().map(peer -> ComparedSystems.title(peer) + "'s reads are "
                + systems.setting(READS + peer) + ".").collect(Collectors.joining(" "));
    }

    /** Names the systems that sustained no rate, or were measured while they still warmed up. */
    public List<String> notes() {
        return Stream.concat(notSustained(), systems.compilersNote().stream()).toList();
    }

    /** Returns a system's operations a second in a closed loop. */
    private Optional<Figure> peak(final String peer, final Workload workload) {
        return closedLoop(peer, workload).flatMap(rates -> Figure.of(rates, 0.5));
    }

    /** Returns the latencies of a workload in milliseconds: a row for each rate and system. */
    public TextTable latencies(final Workload workload) {
        final TextTable table = new TextTable().right("offered/s").left("system");
        workload.operations().forEach(operation ->
                QUANTILES.forEach(q -> table.right(operation.title(q))));
        for (final String rate : systems.listed(RATES)) {
            for (final String peer : systems.peers()) {
                final List<String> row =
                        new ArrayList<>(List.of(rate, ComparedSystems.title(peer)));
                workload.operations().forEach(operation -> QUANTILES.forEach(q -> row.add(
                        latency(peer, workload, operation, rate).map(series -> millis(series, q)
                                .map(FigureFormat::of).orElse("too few"))
                                .orElse(gap(peer, workload, "overloaded")))));
                table.row(row);
            }
        }
        return table;
    }

    /** Returns a column of {@link #latencies} by rate, without those that the system has missed. */
    public Map<Integer, Interval> latencies(final String peer, final Workload workload,
            final Operation operation, final double q) {
        final Map<Integer, Interval> byRate = new TreeMap<>();
        systems.listed(RATES).forEach(rate -> latency(peer, workload, operation, rate)
                .flatMap(series -> millis(series, q))
                .ifPresent(millis -> byRate.put(Integer.valueOf(rate), millis)));
        return byRate;
    }

    private static Optional<Interval> millis(final Series latencies, final double q) {
        return latencies.figure(q).map(ns -> ns.dividedBy(NANOS_PER_MILLI));
    }

    /** A run has no series for a rate that one of its forks has missed. */
    private Optional<Series> latency(final String peer, final Workload workload,
            final Operation operation, final String rate) {
        return closedLoop(peer, workload)
                .flatMap(any -> systems.series(operation.log(), Map.of(ComparedSystems.PEER, peer,
                        WORKLOAD, workload.name(), "rate", rate)));
    }

    private Optional<Series> closedLoop(final String peer, final Workload workload) {
        return systems.series(BENCHMARK, cell(peer, workload))
                .filter(rates -> !systems.hasFailed(cell(peer, workload)));
    }

    private String gap(final String peer, final Workload workload, final String otherwise) {
        return systems.hasFailed(cell(peer, workload)) ? ComparedSystems.ERROR : otherwise;
    }

    private static Map<String, String> cell(final String peer, final Workload workload) {
        return Map.of(ComparedSystems.PEER, peer, WORKLOAD, workload.name());
    }
}
