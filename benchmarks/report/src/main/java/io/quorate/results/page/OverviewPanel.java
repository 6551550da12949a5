package io.quorate.results.page;

import io.quorate.results.compare.DisplayUnit;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.run.Spellings;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One main result at one workload, for all the systems, configurations or runs that measured it.
 *
 * @param title the benchmark, the metric and the workload
 * @param sides what is compared, at least one
 */
record OverviewPanel(String title, List<Side> sides) {
    /** Parameters that say what is asked of a system; all others say which system it is. */
    private static final Set<String> WORKLOAD =
            Set.of("payload", "window", "rate", "batch", "entries", "setting", "client", "legs",
                    "fault", "cause");
    private static final String PEER = "peer";
    private static final String LAYOUT = "layout";
    private static final Set<String> ALWAYS_NAMED =
            Set.of(PEER, "heartbeatMs", "checkIntervalMs", "check.interval", "detector");

    /** One system, configuration or run. */
    record Side(String name, Series series) {
        Interval median() {
            return series.figure(0.5).orElseThrow();
        }
    }

    private record Entry(RecordedRun run, Series series) {
    }

    /** Returns the panels of these runs: those that compare something first, the floor last. */
    static List<OverviewPanel> of(final List<RecordedRun> runs) {
        final Map<String, List<Entry>> byMetric = new LinkedHashMap<>();
        runs.forEach(run -> run.series().stream().filter(series -> isMain(series, run))
                .forEach(series -> byMetric.computeIfAbsent(series.title() + " "
                        + series.metric().name() + (hasGroups(series) ? " with groups" : ""),
                        first -> new ArrayList<>())
                        .add(new Entry(run, series))));
        final List<OverviewPanel> panels = new ArrayList<>();
        byMetric.forEach((title, entries) -> byWorkload(title, entries).forEach((workload, some) ->
                panels.add(new OverviewPanel(workload, sides(runs, some)))));
        panels.sort(Comparator.comparing((OverviewPanel panel) -> panel.title.startsWith("Floor."))
                .thenComparing(panel -> panel.sides.size() < 2));
        return panels;
    }

    /**
     * Whether a series is what its benchmark is about. Of an open loop, that is the latency, unless
     * the benchmark searches for the rate that a workload sustains.
     */
    static boolean isMain(final Series series, final RecordedRun run) {
        final BenchmarkMetric metric = series.metric();
        final boolean isOpenLoop = series.params().getOrDefault("rate", "").matches("[1-9]\\d*");
        return series.quantile(0.5).isSupported() && switch (metric.name()) {
            case "throughput" -> !isOpenLoop || series.missedItsRate();
            case "latency" -> isOpenLoop ? !series.params().containsKey("workload")
                    : run.series().stream().allMatch(other -> other.metric().equals(metric));
            case "election" -> run.series().stream().noneMatch(other ->
                    other.metric().name().equals("failover")
                    && other.benchmark().equals(series.benchmark()));
            default -> metric.isMain();
        };
    }

    /** Groups entries by their workload, unless the workload is all that they differ in. */
    private static Map<String, List<Entry>> byWorkload(final String title,
            final List<Entry> entries) {
        final Set<String> names = varying(entries);
        names.retainAll(workload(entries));
        final Map<String, List<Entry>> groups = entries.stream().collect(Collectors.groupingBy(
                entry -> (title + " " + text(entry.series.params(names))).strip(),
                LinkedHashMap::new, Collectors.toList()));
        return groups.size() == entries.size() ? Map.of(title, entries) : groups;
    }

    /** What varies for one system in one layout, such as the fault, is asked of it too. */
    private static Set<String> workload(final List<Entry> entries) {
        final Set<String> names = new HashSet<>(WORKLOAD);
        entries.stream().filter(entry -> entry.series.params().containsKey(PEER))
                .collect(Collectors.groupingBy(entry -> List.of(entry.run.path(),
                        entry.series.params(Set.of(PEER, LAYOUT, "setting")))))
                .values().forEach(ofSystem -> names.addAll(varying(ofSystem)));
        if (entries.stream().anyMatch(entry -> hasGroups(entry.series))) {
            names.add(LAYOUT);
        }
        return names;
    }

    /** Whether the layout is a number of Raft groups, and so a part of the workload. */
    private static boolean hasGroups(final Series series) {
        return series.params().getOrDefault(LAYOUT, "").matches("\\d+");
    }

    private static String text(final Map<String, String> params) {
        return Series.text(Spellings.ofMember(params)).replaceFirst(LAYOUT + "=(?=\\d)", "groups=");
    }

    private static Set<String> varying(final List<Entry> entries) {
        return Series.varying(entries.get(0).series.benchmark(),
                entries.stream().map(Entry::series).toList());
    }

    /** Returns the varying parameters without those that only follow others, such as timeouts. */
    private static Set<String> distinguishing(final List<Entry> entries) {
        final Set<String> names = varying(entries);
        final long configurations = count(entries, names);
        for (final String name : names.stream().filter(each -> !ALWAYS_NAMED.contains(each))
                .sorted(Comparator.comparingInt(String::length).reversed()).toList()) {
            names.remove(name);
            if (count(entries, names) < configurations) {
                names.add(name);
            }
        }
        return names;
    }

    private static long count(final List<Entry> entries, final Set<String> names) {
        return entries.stream().map(entry -> entry.series.params(names)).distinct().count();
    }

    /** Names the entries. A system that ran in several layouts is shown in its fastest. */
    private static List<Side> sides(final List<RecordedRun> runs, final List<Entry> entries) {
        final Set<String> varying = distinguishing(entries);
        final Map<String, Side> sides = new LinkedHashMap<>();
        for (final Entry entry : entries) {
            final Map<String, String> params = new TreeMap<>(entry.series.params(varying));
            final String peer = params.remove(PEER);
            if (peer != null) {
                params.keySet().retainAll(workload(entries));    // the system decides the rest
            }
            final String words = (ReportLabels.name(runs, entry.run)
                    + (peer == null ? "" : peer + " ") + text(params)).strip();
            final String name = words.isEmpty() ? entry.run.info().name() : words;
            sides.merge(name, new Side(name, entry.series), (one, other) -> one.series.metric()
                    .unit().isBetter(other.median().estimate() / one.median().estimate())
                            ? other : one);
        }
        return sides.values().stream()
                .sorted(Comparator.comparing(side -> !side.name.startsWith("quorate"))).toList();
    }

    /** Whether a side stands for the fastest of several layouts. */
    boolean hasLayouts() {
        return sides.stream().anyMatch(side -> side.series.params().containsKey(LAYOUT)
                && !hasGroups(side.series));
    }

    DisplayUnit unit() {
        return DisplayUnit.of(sides.get(0).series.metric().unit(),
                sides.get(0).median().estimate());
    }

    /** Formats a side's median with its interval and unit. */
    String figure(final Side side) {
        return unit().format(side.median()) + " " + unit().symbol()
                + (side.series.missedItsRate() ? ", rate missed" : "");
    }

    /** States the first side's figure, and its ratio to that of its {@link #rival}. */
    String sentence() {
        final Side first = sides.get(0);
        if (sides.size() == 1) {
            return title + ": " + figure(first) + ".";
        }
        final Side rival = rival();
        final Interval ratio = first.series.relativeTo(rival.series, 0.5).interval();
        return title + ": " + first.name + (first.series.metric().unit().isBetter(0)
                ? " takes " + FigureFormat.of(ratio) + " times as long as "
                : " is " + FigureFormat.of(ratio) + " times as fast as ") + rival.name
                + (!ratio.isBounded() ? "; an interval needs more forks."
                        : ratio.contains(1) ? ", which may be a tie." : ".");
    }

    /**
     * Returns the side that the first is compared with: Aeron Cluster in the same set-up, or else
     * the last whose name differs least, but the floor only if there is no other. The figures have
     * no say, because the interval of a picked extreme would not hold.
     */
    private Side rival() {
        final String aeron = sides.get(0).name.replaceFirst("^quorate", "aeron-cluster");
        return sides.stream().skip(1).filter(side -> side.name.equals(aeron)).findFirst()
                .orElseGet(() -> sides.stream().skip(1).reduce((nearest, next) ->
                        distance(next) <= distance(nearest) ? next : nearest).orElseThrow());
    }

    /** Counts the words of a side's name that the first side's name lacks. */
    private long distance(final Side side) {
        if (ComparedSystems.FLOOR.equals(side.series.params().get(PEER))) {
            return Long.MAX_VALUE;
        }
        final List<String> first = List.of(sides.get(0).name.split(" ", -1));
        return Stream.of(side.name.split(" ", -1)).filter(word -> !first.contains(word)).count();
    }
}
