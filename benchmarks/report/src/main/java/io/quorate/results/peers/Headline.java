package io.quorate.results.peers;

import io.quorate.results.TextTable;
import io.quorate.results.peers.WorkloadTables.Workload;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One figure by which Quorate is compared with the best other system of the same run. Which figures
 * these are is fixed here, so a loss gets a row like a win.
 *
 * @param run     the name of the runs that have it
 * @param unit    what a figure is divided by to be shown
 * @param figures finds the figure of the named system
 */
public record Headline(String title, String run, String durability, double unit,
        boolean isHigherBetter, BiFunction<ComparedSystems, String, Optional<Figure>> figures) {
    /** Quorate's name in a run. */
    public static final String OURS = "quorate-deployed";
    /** The README's table. */
    public static final List<Headline> SUMMARY = List.of(
            commits("page-cache", 32, 1, Statistic.P50),
            commits("page-cache", 32, 1024, Statistic.THROUGHPUT),
            workload(Workload.A), workload(Workload.C),
            failover("kill9", "after `kill -9`"), failover("pause", "of a paused leader"));

    private static final List<String> OTHERS =
            List.of("aeron-cluster-deployed", "etcd", "zookeeper-deployed");

    /** A figure of the closed loop of {@code quorate peers}. */
    public static Headline commits(final String durability, final int payload, final int window,
            final Statistic statistic) {
        final boolean isRate = statistic == Statistic.THROUGHPUT;
        return new Headline(String.format(Locale.ROOT, "%s, %s, %s%s",
                isRate ? "commits a second"
                        : statistic.name().toLowerCase(Locale.ROOT) + " commit latency in µs",
                payload == 1024 ? "1 KiB" : payload + " bytes",
                window == 1 ? "one at a time"
                        : String.format(Locale.ROOT, "%,d outstanding", window),
                durability.equals("fsync") ? ", with fsync" : ""),
                "peers", durability, isRate ? 1 : 1e3, isRate, (systems, peer) ->
                        new PeerSeries(systems.run().series())
                        .figure(peer, payload, window, statistic));
    }

    private static Headline workload(final Workload workload) {
        return new Headline(String.format(Locale.ROOT,
                "operations a second in YCSB %s, %,d outstanding", workload.title(),
                WorkloadTables.OUTSTANDING), WorkloadTables.RUN, "page-cache", 1, true,
                (systems, peer) -> new WorkloadTables(systems).peak(peer, workload));
    }

    private static Headline failover(final String fault, final String words) {
        return new Headline("failover " + words + " in ms", FailoverTable.RUN, "page-cache", 1e6,
                false, (systems, peer) -> new FailoverTable(systems).median(peer, fault));
    }

    /**
     * Returns a row for each headline, if one of {@code runs} is a {@link #source} for it.
     *
     * @param link returns the address of a run
     */
    public static TextTable table(final List<Headline> headlines, final List<RecordedRun> runs,
            final Function<RecordedRun, String> link) {
        final TextTable table = new TextTable().left("").right("Quorate").left("best other system")
                .right("its figure").left("Quorate is");
        for (final Headline headline : headlines) {
            headline.source(runs).ifPresent(
                    systems -> table.row(headline.row(systems, link.apply(systems.run()))));
        }
        return table;
    }

    /**
     * Returns the {@linkplain ComparedSystems#standard run} that this figure is taken from. In a
     * table of failovers, Quorate may lack its figure because it had no failover.
     */
    public Optional<ComparedSystems> source(final List<RecordedRun> runs) {
        return ComparedSystems.standard(run, runs).stream()
                .filter(systems -> systems.setting("durability").equals(durability))
                .filter(systems -> best(systems).isPresent())
                .filter(systems -> run.equals(FailoverTable.RUN) ? systems.peers().contains(OURS)
                        : figures.apply(systems, OURS).isPresent())
                .findFirst();
    }

    private Optional<Map.Entry<String, Figure>> best(final ComparedSystems systems) {
        return OTHERS.stream().flatMap(peer -> figures.apply(systems, peer).stream()
                .map(figure -> Map.entry(peer, figure))).max(Comparator.comparingDouble(each ->
                        (isHigherBetter ? 1 : -1) * each.getValue().interval().estimate()));
    }

    private List<String> row(final ComparedSystems systems, final String link) {
        final Optional<Figure> ours = figures.apply(systems, OURS);
        final Map.Entry<String, Figure> best = best(systems).orElseThrow();
        final Figure theirs = best.getValue();
        final String timing = !run.equals(FailoverTable.RUN) ? ""
                : ", with a timeout of " + systems.setting("electionTimeoutMs") + " ms";
        return List.of("[" + title + timing + "](" + link + ")",
                ours.map(own -> FigureFormat.of(own.interval().dividedBy(unit))).orElse("none"),
                ComparedSystems.title(best.getKey()),
                FigureFormat.of(theirs.interval().dividedBy(unit)),
                ours.map(own -> isHigherBetter ? verdict(own, theirs) : verdict(theirs, own))
                        .orElse("slower"));
    }

    /** Quorate is ahead if {@code first} is the larger figure. */
    private static String verdict(final Figure first, final Figure second) {
        final Interval lead = first.over(second);
        if (!lead.isBounded()) {
            return "not known, because one fork gives no interval";
        }
        if (lead.contains(1)) {
            return "not clearly different";
        }
        return lead.estimate() > 1 ? FigureFormat.estimate(lead) + " times as fast"
                : FigureFormat.estimate(second.over(first)) + " times as slow";
    }
}
