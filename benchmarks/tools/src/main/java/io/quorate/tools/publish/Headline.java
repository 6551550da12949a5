package io.quorate.tools.publish;

import io.quorate.results.TextTable;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.peers.WorkloadTables.Workload;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One row of the README, which compares Quorate with the best other system of the same run. Which
 * rows there are is fixed here, so a loss gets a row like a win. If several runs have a row's
 * figure, it shows the one that is least favourable to Quorate.
 *
 * @param run     the name of the runs that have it
 * @param unit    what a figure is divided by to be shown
 * @param figures finds the figure of the named system
 */
record Headline(String title, String run, String durability, double unit,
        boolean isHigherBetter, BiFunction<ComparedSystems, String, Optional<Figure>> figures) {
    private static final String FSYNC = "fsync";
    private static final String PAGE_CACHE = "page-cache";
    private static final List<Headline> ALL = List.of(
            commits("median latency of one commit at a time in µs, with `fsync`", 1, Statistic.P50),
            commits("commits a second of one client process with 1,024 outstanding, with `fsync`",
                    1024, Statistic.THROUGHPUT),
            sustained(FSYNC, "with"), sustained(PAGE_CACHE, "without"),
            failover("pause", "of a paused leader"), failover("kill9", "after `kill -9`"));
    /** The replicated systems that run as Quorate does: as processes, with a network client. */
    private static final List<String> OTHERS = List.of("aeron-cluster-deployed", "etcd",
            "zookeeper-deployed", "ratis-deployed", "sofajraft-deployed");

    private static Headline commits(final String title, final int window,
            final Statistic statistic) {
        final boolean isRate = statistic == Statistic.THROUGHPUT;
        return new Headline(title, CommitTables.RUN, FSYNC, isRate ? 1 : 1e3, isRate,
                (systems, peer) -> new PeerSeries(systems.run().series())
                        .figure(peer, 32, window, statistic));
    }

    private static Headline sustained(final String durability, final String with) {
        return new Headline("operations a second of independent clients at a p99 of "
                + WorkloadTables.P99_LIMIT_MS + " ms, " + with + " `fsync`", WorkloadTables.RUN,
                durability, 1, true,
                (systems, peer) -> new WorkloadTables(systems).sustained(peer, Workload.A));
    }

    private static Headline failover(final String fault, final String words) {
        return new Headline("median failover " + words + " in ms, without `fsync`",
                FailoverTable.RUN, PAGE_CACHE, 1e6, false,
                (systems, peer) -> new FailoverTable(systems).median(peer, fault));
    }

    /**
     * Returns a row for each headline that one of the runs has.
     *
     * @param link returns the address of a run
     */
    static TextTable table(final List<RecordedRun> runs,
            final Function<RecordedRun, String> link) {
        final List<ComparedSystems> fair = fair(runs);
        final TextTable table = new TextTable().left("").right("Quorate").left("best other system")
                .right("its figure").left("Quorate is").left("also measured");
        ALL.forEach(headline -> headline.leastFavourable(fair).ifPresent(
                systems -> table.row(headline.row(systems, link.apply(systems.run())))));
        return table;
    }

    /** Returns the titles of the rows that none of the runs has. */
    static List<String> without(final List<RecordedRun> runs) {
        final List<ComparedSystems> fair = fair(runs);
        return ALL.stream().filter(headline -> headline.leastFavourable(fair).isEmpty())
                .map(Headline::title).toList();
    }

    private static List<ComparedSystems> fair(final List<RecordedRun> runs) {
        return runs.stream().map(ComparedSystems::new)
                .filter(each -> each.isFair() && each.peers().contains(ComparedSystems.OURS))
                .toList();
    }

    private Optional<ComparedSystems> leastFavourable(final List<ComparedSystems> runs) {
        return runs.stream().filter(systems -> systems.run().info().name().equals(run)
                && systems.setting("durability").equals(durability) && best(systems).isPresent())
                .min(Comparator.comparingDouble(systems ->
                        lead(systems, true).map(Interval::estimate).orElse(0.0)));
    }

    private Optional<Map.Entry<String, Figure>> best(final ComparedSystems systems) {
        return OTHERS.stream().flatMap(peer -> figures.apply(systems, peer).stream()
                .map(figure -> Map.entry(peer, figure))).max(Comparator.comparingDouble(each ->
                        (isHigherBetter ? 1 : -1) * each.getValue().interval().estimate()));
    }

    /** Returns by what factor Quorate, or else the best other system, is ahead. */
    private Optional<Interval> lead(final ComparedSystems systems, final boolean isOurs) {
        final Figure theirs = best(systems).orElseThrow().getValue();
        return figures.apply(systems, ComparedSystems.OURS)
                .map(ours -> isHigherBetter == isOurs ? ours.over(theirs) : theirs.over(ours));
    }

    private List<String> row(final ComparedSystems systems, final String link) {
        final Map.Entry<String, Figure> best = best(systems).orElseThrow();
        final String timing = !run.equals(FailoverTable.RUN) ? ""
                : ", at a timeout of " + systems.timeoutMs() + " ms";
        return List.of("[" + title + timing + "](" + link + ")",
                figures.apply(systems, ComparedSystems.OURS).map(this::shown).orElse("none"),
                ComparedSystems.title(best.getKey()), shown(best.getValue()), verdict(systems),
                systems.peers().stream().filter(OTHERS::contains)
                        .filter(peer -> !peer.equals(best.getKey()))
                        .map(peer -> ComparedSystems.title(peer)
                                + (figures.apply(systems, peer).isEmpty() ? " (no figure)" : ""))
                        .collect(Collectors.joining(", ")));
    }

    private String shown(final Figure figure) {
        return FigureFormat.of(figure.interval().dividedBy(unit));
    }

    private String verdict(final ComparedSystems systems) {
        return lead(systems, true).map(lead -> {
            if (!lead.isBounded()) {
                return "not known, because one fork gives no interval";
            }
            if (lead.contains(1)) {
                return "not clearly different";
            }
            return lead.estimate() > 1 ? FigureFormat.of(lead) + " times as fast"
                    : FigureFormat.of(lead(systems, false).orElseThrow()) + " times as slow";
        }).orElse("slower");
    }
}
