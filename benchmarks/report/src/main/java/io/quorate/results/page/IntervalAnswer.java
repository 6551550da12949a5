package io.quorate.results.page;

import io.quorate.results.TextTable;
import io.quorate.results.network.Network;
import io.quorate.results.run.NeedlessElections;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.run.Spellings;
import io.quorate.results.run.Trial;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a run of {@code quorate quick}, or of {@code quorate experiment --processes}, says about the
 * heartbeat and the check interval.
 */
public final class IntervalAnswer {
    /** How to read the intervals of the table and of the plot. */
    public static final String INTERVALS = "Each figure is a median from one JVM. Its 95 % interval"
            + " leaves out how much JVMs differ.";

    private static final double NANOS_PER_MILLI = 1e6;
    private static final String HEARTBEAT = "heartbeat";
    private static final String CHECKS = "check.interval";

    private final RecordedRun run;
    private final List<Trial> trials;
    private final List<Cell> cells;
    private final boolean isOfProcesses;
    private final String failovers;                      // how the benchmark's title begins

    /** The interval that decides when a follower suspects its leader. */
    private record Cell(String setting, String value) {
        static Cell of(final Map<String, String> recorded) {
            final Map<String, String> params = Spellings.ofMember(recorded);
            final String setting =
                    params.getOrDefault("detector", "").equals("leader-check") ? CHECKS : HEARTBEAT;
            return new Cell(setting, params.getOrDefault(setting, ""));
        }

        double millis() {
            return Quantity.of(value).map(number -> number.amount().doubleValue()).orElse(0.0);
        }

        @Override
        public String toString() {
            return setting + " = " + value;
        }
    }

    private IntervalAnswer(final RecordedRun run) {
        this.run = run;
        trials = run.trials();
        isOfProcesses = isOfProcesses(run);
        failovers = isOfProcesses ? "DeployedFailover" : "FailoverTime";
        cells = run.series().stream().filter(series -> series.benchmark().contains("Benchmark."))
                .map(series -> Cell.of(series.params())).distinct()
                .sorted(Comparator.comparing((Cell cell) -> cell.setting.equals(CHECKS))
                        .thenComparingDouble(Cell::millis)).toList();
    }

    /** Returns the answer of a run; empty unless one of the two commands has made it. */
    public static Optional<IntervalAnswer> of(final RecordedRun run) {
        if (isOfProcesses(run)) {
            return Optional.of(new IntervalAnswer(run));
        }
        return run.info().commandLine().indexOf("quick") != 0 ? Optional.empty()
                : Optional.of(new IntervalAnswer(run)).filter(answer -> answer.varies(CHECKS));
    }

    static boolean isOfProcesses(final RecordedRun run) {
        return run.info().name().equals(RunPlotBuilder.EXPERIMENT)
                && run.series().stream().anyMatch(series -> series.title().startsWith("Deployed"));
    }

    private boolean varies(final String setting) {
        return cells.stream().anyMatch(cell -> cell.setting.equals(setting));
    }

    private Optional<Series> series(final Cell cell, final String benchmark, final String metric) {
        return run.series().stream().filter(series -> series.title().startsWith(benchmark)
                && series.metric().name().equals(metric) && Cell.of(series.params()).equals(cell))
                .findFirst();
    }

    private Optional<Interval> election(final Cell cell) {
        return series(cell, isOfProcesses ? failovers : "ElectionLatency", "election")
                .flatMap(Series::medianOfOneFork)
                .map(nanos -> nanos.dividedBy(NANOS_PER_MILLI));
    }

    private Optional<Interval> failover(final Cell cell) {
        return series(cell, failovers, "failover").flatMap(Series::medianOfOneFork)
                .map(nanos -> nanos.dividedBy(NANOS_PER_MILLI));
    }

    private Optional<Interval> commits(final Cell cell) {
        return series(cell, isOfProcesses ? "DeployedCommits" : "CommitThroughput", "throughput")
                .flatMap(Series::medianOfOneFork);
    }

    private Optional<NeedlessElections> needless(final Cell cell) {
        return NeedlessElections.of(trials.stream().filter(trial ->
                trial.benchmark().contains(failovers)
                && Cell.of(trial.params()).equals(cell)));
    }

    /** Returns a row for each interval. */
    public TextTable table() {
        final TextTable table = new TextTable().left("").right("election, ms").right("failover, ms")
                .right("commits/s").right("needless");
        cells.forEach(cell -> table.row(cell, text(election(cell)), text(failover(cell)),
                text(commits(cell)), needless(cell).map(Object::toString).orElse("-")));
        return table;
    }

    private static String text(final Optional<Interval> figure) {
        return figure.map(FigureFormat::of).orElse("-");
    }

    /** Returns a sentence on the heartbeat, and one on the check interval. */
    public List<String> sentences() {
        return Stream.of(HEARTBEAT, CHECKS).filter(this::varies).map(this::sentence).toList();
    }

    /** Names the shortest interval that was calm, and whose longer neighbours were calm too. */
    private String sentence(final String setting) {
        final List<Cell> all = cells.stream().filter(cell -> cell.setting.equals(setting)).toList();
        int calm = all.size();
        while (calm > 0 && isCalm(all.get(calm - 1))) {
            calm--;
        }
        if (calm == all.size()) {
            return "Even the longest " + setting + " caused needless elections or missed trials,"
                    + " so this machine needs a longer one.";
        }
        final Cell best = all.get(calm);
        final Cell baseline = setting.equals(HEARTBEAT) ? all.getLast()
                : new Cell(HEARTBEAT, Spellings.ofMember(series(best, failovers, "failover")
                        .orElseThrow().params()).get(HEARTBEAT));
        final String usually = setting.equals(HEARTBEAT) ? " with " + baseline : " without checks";
        final String cost = commits(best).filter(rate -> !best.equals(baseline))
                .flatMap(rate -> commits(baseline).map(usual -> rate.high() >= usual.low()
                        ? ", and commits are not clearly slower than" + usually
                        : ", and commits run at " + Math.round(100 * rate.estimate()
                                / usual.estimate()) + " % of their rate" + usually))
                .orElse("");
        return "From " + best + " up, there was no needless election. At " + best.value
                + ", a failover takes " + FigureFormat.estimate(failover(best).orElseThrow())
                + " ms" + cost + ".";
    }

    private boolean isCalm(final Cell cell) {
        return needless(cell).filter(seen -> seen.count() == 0).isPresent()
                && failover(cell).isPresent();
    }

    /** Plots the table, with a curve for the heartbeat and one for the check interval. */
    public Plot plot() {
        return new Plot("intervals", "Effect of the heartbeat and of the check interval",
                method(), "interval, ms",
                List.of(panel(isOfProcesses ? "Election" : "Election, idle", "ms", false,
                        this::election),
                        panel(isOfProcesses ? "Failover" : "Failover, under load", "ms", false,
                                this::failover),
                        panel("Commits", "ops/s", true, this::commits),
                        panel("Needless elections", "per minute", true, cell -> needless(cell)
                                .map(seen -> Interval.unbounded(seen.perMinute())))));
    }

    /** Says how the intervals were set, and where the members ran. */
    public String method() {
        final String processors = run.environment().fact("cpu", "logical_count") + " processors.";
        return "Without checks, the election timeout is 5 to 10 heartbeats. With checks, a follower"
                + " suspects its leader after 3 failed ones. A needless election replaces a healthy"
                + " leader. " + watch() + durability() + (isOfProcesses
                        ? ofProcesses() + " The members are processes, and share " + processors
                        : INTERVALS + " All cells and members share that JVM, on " + processors);
    }

    private String watch() {
        return cells.stream().flatMap(cell -> needless(cell).stream())
                .map(seen -> TimeUnit.NANOSECONDS.toSeconds(seen.watchedNs()))
                .min(Comparator.naturalOrder())
                .map(seconds -> "Each point counts them for " + seconds + " s or more. ")
                .orElse("");
    }

    private String durability() {
        return run.series().stream().anyMatch(series ->
                "fsync".equals(Spellings.ofMember(series.params()).get("durability")))
                ? "Writes wait for fsync. " : "No write waits for fsync. ";
    }

    private String ofProcesses() {
        final Map<String, String> params = cells.stream()
                .sorted(Comparator.comparing(cell -> !cell.setting.equals(CHECKS)))
                .flatMap(cell -> series(cell, failovers, "failover").stream()).findFirst()
                .map(series -> Spellings.ofMember(series.params())).orElseGet(TreeMap::new);
        final String commits = cells.stream()
                .flatMap(cell -> series(cell, "DeployedCommits", "throughput").stream()).findFirst()
                .map(series -> "Commits have " + series.params().get("window")
                        + " outstanding, and an election timeout of at least 1 s. ").orElse("");
        return (varies(CHECKS) ? "The checks run with a heartbeat of " + params.get(HEARTBEAT)
                + ". " : "") + "The fault is \"" + params.get("fault") + "\". One client writes"
                + " until shortly before it, so it strikes an idle leader. " + commits
                + Network.of(params).filter(network -> !network.isNone()).map(network ->
                        "A relay adds the network " + network.describe() + ", for which the"
                        + " election timeout and that of each check grow by two round trips. ")
                        .orElse("")
                + "The 95 % intervals are across forks.";
    }

    private Plot.Panel panel(final String title, final String unit, final boolean isFromZero,
            final Function<Cell, Optional<Interval>> figure) {
        final Map<String, List<Plot.Point>> curves = new LinkedHashMap<>();
        cells.forEach(cell -> figure.apply(cell).ifPresent(y -> curves
                .computeIfAbsent(cell.setting, first -> new ArrayList<>())
                .add(new Plot.Point(cell.millis(), y, false))));
        return new Plot.Panel(title, unit, isFromZero, curves);
    }
}
