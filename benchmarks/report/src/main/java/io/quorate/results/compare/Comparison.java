package io.quorate.results.compare;

import io.quorate.results.Links;
import io.quorate.results.ResultsException;
import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.network.Network;
import io.quorate.results.run.ForkLedger;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.ForkEstimate;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.Quantiles.Quantile;
import io.quorate.results.view.DisplayUnit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two finished runs side by side: a ratio with its interval and a verdict for everything that both
 * of them measured. {@link ComparisonTable} prints it.
 *
 * @param a       the run that is compared with.
 * @param b       the run that is compared.
 * @param common  parameters that are the same throughout.
 * @param onlyOfA parameters and settings that differ, so what is being compared, as A has them.
 * @param onlyOfB the same as B has them.
 * @param rows    the statistics, in A's order.
 * @param shares  how often more than one round of votes was needed, in A's order.
 * @param caveats what limits the headlines; it is printed with every answer.
 * @param missing the headlines that could not be compared, and why.
 * @param details the other things that could not be compared, and why.
 * @param options how it was compared.
 */
public record Comparison(
        RecordedRun a,
        RecordedRun b,
        SortedMap<String, String> common,
        SortedMap<String, String> onlyOfA,
        SortedMap<String, String> onlyOfB,
        List<ComparisonRow> rows,
        List<SplitVoteShareRow> shares,
        List<String> caveats,
        List<String> missing,
        List<String> details,
        Options options) {

    /**
     * How to compare.
     *
     * @param effect         smallest effect of interest, more than 0: 0.05 is 5 %.
     * @param allowDifferent compare even across hosts, durability and storage class, with a note.
     * @param headlines      which rows the comparison is about, by words of them such as
     *                       {@code failover p99}; if none is named, the medians of what the
     *                       benchmarks are about, by the floor's where there is one, and never
     *                       the floor itself.
     */
    public record Options(double effect, boolean allowDifferent, List<String> headlines) {
        /** 5 %, nothing unequal, all medians. */
        public static final Options DEFAULT = new Options(0.05, false, List.of());

        public Options {
            if (!(effect > 0 && effect < 1)) {
                throw new ResultsException(
                        "the smallest effect of interest must be between 0 and 100 %, not "
                                + (float) (100 * effect) + " %");
            }
        }

        public Options withEffect(final double smallestOfInterest) {
            return new Options(smallestOfInterest, allowDifferent, headlines);
        }

        public Options allowingDifferent() {
            return new Options(effect, true, headlines);
        }

        private boolean isAbout(final ComparisonRow row, final List<ComparisonRow> all) {
            return headlines.isEmpty()
                    ? row.isMainMedian() && !FloorRelativeComparison.isOfMachine(row, all)
                    : headlines.stream().anyMatch(row::isCalled);
        }

        /** Returns a copy of these options with {@code rows} as the rows that matter most. */
        public Options about(final List<String> rows) {
            return new Options(effect, allowDifferent, List.copyOf(rows));
        }
    }

    /** Compares two run folders; throws a {@link ResultsException} if they cannot be compared. */
    public static Comparison of(final Path a, final Path b, final Options options) {
        return of(RecordedRun.open(a), RecordedRun.open(b), options);
    }

    /** Compares two runs; throws a {@link ResultsException} if they cannot be compared. */
    public static Comparison of(final RecordedRun a, final RecordedRun b, final Options options) {
        return of(a, b, new SeriesMatcher(a.series(), b.series()), options);
    }

    /** Compares a part of the samples of each run. Their series meet as those of the whole do. */
    Comparison ofParts(final RecordedRun partOfA, final RecordedRun partOfB) {
        return of(partOfA, partOfB,
                new SeriesMatcher(partOfA.series(), partOfB.series(), a.series(), b.series()),
                options);
    }

    private static Comparison of(final RecordedRun a, final RecordedRun b,
            final SeriesMatcher matcher, final Options options) {
        if (matcher.pairs().isEmpty()) {
            throw new ResultsException("nothing can be compared: A has " + benchmarks(a)
                    + " and B has " + benchmarks(b) + "; name two runs of the same benchmarks"
                    + " and loads");
        }
        final List<String> obstacles = new ComparabilityCheck(a, b).obstacles(matcher.pairs());
        if (!obstacles.isEmpty() && !options.allowDifferent()) {
            throw new ResultsException(String.join("; ", obstacles)
                    + "; such runs can be compared only with --allow-different");
        }
        final List<String> caveats = new ArrayList<>();
        obstacles.forEach(obstacle -> caveats.add("the set-ups differ: " + obstacle));
        matcher.pairs().stream().flatMap(pair -> changedNetwork(pair).stream()).distinct()
                .forEach(caveats::add);
        if (obstacles.isEmpty() && a.environment().hasOtherBootThan(b.environment())) {
            caveats.add("A and B have different boot ids, so they may come from different machines"
                    + " that look alike");
        }
        if (!a.path().equals(b.path()) && !Collections.disjoint(ForkLedger.read(a.path()).forks(),
                ForkLedger.read(b.path()).forks())) {
            caveats.add("one run has taken forks over from the other, so those are compared with"
                    + " themselves; measure one side with --fresh");
        }
        final List<String> notes = new ArrayList<>();
        final List<ComparisonRow.Unjudged> rows = new ArrayList<>();
        final boolean isInTurns = isInTurns(a, b);
        matcher.pairs().forEach(pair -> compare(pair, isInTurns, rows, notes));
        if (!isInTurns && !a.path().equals(b.path())) {
            final List<ComparisonRow.Unjudged> byFloor = FloorRelativeComparison.fits(a, b)
                    ? new FloorRelativeComparison(matcher.pairs()).rows() : List.of();
            rows.addAll(byFloor);
            caveats.add(notInTurns(a, b) + (byFloor.isEmpty()
                    ? "; to correct for that, measure the floor with the same settings in both runs"
                            + " (quorate run 'Floor|CommitThroughput'), which works if the CPU is"
                            + " the bottleneck"
                    : "; the rows relative to the floor correct for that, if the change affected"
                            + " the floor and the benchmark equally"));
        }
        caveats.addAll(notesOfBoth(RunNotes.of(a), RunNotes.of(b)));
        matcher.onlyA().forEach(series -> notes.add("only in A: " + describe(series)));
        matcher.onlyB().forEach(series -> notes.add("only in B: " + describe(series)));
        return new Comparison(
                a, b, matcher.common(), settings(a, b, matcher.differing(true)),
                settings(b, a, matcher.differing(false)),
                judge(rows, options), SplitVoteShareRow.of(a, b, matcher.pairs()),
                List.copyOf(caveats),
                options.headlines().isEmpty() ? missing(matcher) : List.of(),
                List.copyOf(notes), options);
    }

    /** The same name on both sides would suggest that the network is the same. */
    private static Optional<String> changedNetwork(final SeriesMatcher.Pair pair) {
        final List<Network> both = Stream.of(pair.a(), pair.b()).flatMap(series -> Network
                .parse(series.params().getOrDefault(Network.KEY, "")).stream()).distinct().toList();
        return both.size() < 2 || !both.get(0).name().equals(both.get(1).name()) ? Optional.empty()
                : Optional.of("the network has changed: in A it is " + both.get(0).describe()
                        + ". In B it is " + both.get(1).describe());
    }

    /** Returns the caveats and the details. */
    public List<String> notes() {
        return Stream.concat(caveats.stream(), details.stream()).toList();
    }

    private static List<String> notesOfBoth(final List<String> ofA, final List<String> ofB) {
        return Stream.concat(ofA.stream().map(note -> ofB.contains(note) ? note : "in A, " + note),
                ofB.stream().filter(note -> !ofA.contains(note)).map(note -> "in B, " + note))
                .toList();
    }

    private static List<String> missing(final SeriesMatcher matcher) {
        final Stream<Series> few = matcher.pairs().stream()
                .flatMap(pair -> Stream.of(pair.a(), pair.b()))
                .filter(series -> !series.quantile(0.5).isSupported());
        final Stream<Series> alone =
                Stream.concat(matcher.onlyA().stream(), matcher.onlyB().stream());
        return Stream.concat(
                headlines(few, "a median needs " + Quantile.needed(0.5) + " trials"),
                headlines(alone, "only one side has measured it with these parameters"))
                .distinct().toList();
    }

    private static Stream<String> headlines(final Stream<Series> some, final String why) {
        return some.filter(each -> each.metric().isMain())
                .map(each -> each.title() + " " + each.metric().name() + ", because " + why);
    }
    /** Whether the forks of the two runs alternated, as they do in {@code quorate compare}. */
    private static boolean isInTurns(final RecordedRun a, final RecordedRun b) {
        final List<String> typed = a.info().commandLine();
        return typed.equals(b.info().commandLine()) && !typed.isEmpty()
                && typed.get(0).equals("compare")
                && a.info().startedUtc().compareTo(b.info().finishedUtc()) <= 0
                && b.info().startedUtc().compareTo(a.info().finishedUtc()) <= 0;
    }

    private static String notInTurns(final RecordedRun a, final RecordedRun b) {
        return "A (" + a.info().startedUtc() + ") and B (" + b.info().startedUtc()
                + ") were not interleaved, so each ratio includes any change"
                + " in the machine's speed";
    }

    /**
     * Gives each row its verdict. The 5 % chance of a false difference applies to all headline rows
     * together, and separately to all detail rows.
     */
    static List<ComparisonRow> judge(
            final List<ComparisonRow.Unjudged> rows, final Options options) {
        for (final String words : options.headlines()) {
            if (rows.stream().noneMatch(each -> each.row().isCalled(words))) {
                throw new ResultsException("no row is called '" + words + "'; the rows are "
                        + rows.stream().map(ComparisonRow.Unjudged::row)
                                .map(row -> row.metric().name() + " " + row.statistic())
                                .distinct().collect(Collectors.joining(", "))
                        + "; a figure with too few trials has no row");
            }
        }
        final List<ComparisonRow> all = rows.stream().map(ComparisonRow.Unjudged::row).toList();
        final ComparisonRow[] judged = new ComparisonRow[rows.size()];
        for (final boolean isAbout : new boolean[] {true, false}) {
            final int[] places = IntStream.range(0, judged.length)
                    .filter(i -> options.isAbout(all.get(i), all) == isAbout).toArray();
            final int[] divisors = HolmCorrection.divisors(
                    Arrays.stream(places).mapToObj(i -> rows.get(i).chance()).toList());
            for (int i = 0; i < places.length; i++) {
                final ComparisonRow.Unjudged one = rows.get(places[i]);
                judged[places[i]] =
                        one.row().judged(one.chance(), divisors[i], options.effect());
            }
        }
        return List.of(judged);
    }

    /** Whether {@code row} is one of the comparison's main results, not a detail. */
    public boolean isHeadline(final ComparisonRow row) {
        return options.isAbout(row, rows);
    }

    /** How many headlines have that verdict. */
    public long count(final ComparisonVerdict verdict) {
        return rows.stream().filter(row -> isHeadline(row) && row.verdict() == verdict).count();
    }

    /** Whether the comparison is conclusive: it has main results, and each has a clear verdict. */
    public boolean isSettled() {
        return rows.stream().anyMatch(this::isHeadline) && missing.isEmpty()
                && count(ComparisonVerdict.INCONCLUSIVE) == 0;
    }

    /** Returns the headlines whose interval allows that B is worse by more than that share. */
    public List<ComparisonRow> notShownWithin(final double share) {
        return rows.stream().filter(this::isHeadline).filter(row -> !(row.ratio().isBounded()
                && (row.metric().unit().isBetter(0) ? row.ratio().high() <= 1 + share
                        : row.ratio().low() >= 1 - share))).toList();
    }

    /** Returns the number of headline rows in which B differs from A and is worse. */
    public long slower() {
        return rows.stream().filter(row -> isHeadline(row)
                && row.verdict() == ComparisonVerdict.DIFFERENT && !row.isBetter()).count();
    }

    /**
     * The settings in which the first run differs from the second, together with {@code params}.
     */
    private static SortedMap<String, String> settings(
            final RecordedRun of,
            final RecordedRun other,
            final SortedMap<String, String> params) {
        final SortedMap<String, String> differing = new TreeMap<>(of.info().settings());
        differing.entrySet().removeAll(other.info().settings().entrySet());
        differing.keySet().removeIf(name -> of.series().stream()
                .anyMatch(series -> series.params().containsKey(name)));
        differing.putAll(params);
        final List<String> flags = of.info().jvmFlags().stream()
                .filter(flag -> !other.info().jvmFlags().contains(flag)).toList();
        if (!flags.isEmpty()) {
            differing.put("jvmFlags", String.join(",", flags));
        }
        return differing;
    }

    private static void compare(
            final SeriesMatcher.Pair pair,
            final boolean isInTurns,
            final List<ComparisonRow.Unjudged> rows,
            final List<String> notes) {
        for (final double q : pair.a().metric().quantiles()) {
            final Quantile ofA = pair.a().quantile(q);
            final Quantile ofB = pair.b().quantile(q);
            if (ofA.isSupported() && ofB.isSupported()) {
                rows.add(ComparisonRow.of(pair.key(), pair.a(), pair.b(), q, isInTurns));
            } else {
                notes.add(describe(pair.a()) + ": " + Stream.of(
                        few("A", pair.a(), ofA), few("B", pair.b(), ofB))
                        .filter(few -> !few.isEmpty()).collect(Collectors.joining("; ")));
                return;     // further out there is even less
            }
        }
    }

    private static String few(final String side, final Series series, final Quantile quantile) {
        final DisplayUnit scale = DisplayUnit.of(series.metric().unit(), quantile.max());
        return quantile.isSupported() ? "" : side + " " + quantile.reason() + ", max "
                + FigureFormat.of(scale.from(quantile.max())) + " " + scale.symbol();
    }

    private static String describe(final Series series) {
        return series.title() + " " + series.metric().name() + " " + series.params();
    }

    private static String benchmarks(final RecordedRun run) {
        final List<String> titles = run.series().stream().map(Series::title).distinct().toList();
        return titles.isEmpty() ? "no measurement" : String.join(", ", titles);
    }

    /**
     * Sets the commits of two runs in relation to their floors: what the same machine did at that
     * time without any protocol. No change of Quorate touches the floor, so that what it differs by
     * is the machine's doing.
     */
    static final class FloorRelativeComparison {
        private final List<SeriesMatcher.Pair> pairs;

        FloorRelativeComparison(final List<SeriesMatcher.Pair> pairs) {
            this.pairs = pairs;
        }

        /**
         * Whether only the machine's state can make the floors of two runs differ. A run that names
         * no links had other ones than today's default.
         */
        static boolean fits(final RecordedRun a, final RecordedRun b) {
            return Stream.of(a, b).map(run -> List.of(run.info().jvmFlags(),
                    run.environment().fact("jvm", "version"), run.environment().fact("jvm", "gc"),
                    run.info().settings().containsKey(Links.KEY))).distinct().count() == 1;
        }

        /** Whether a delay or the disk sets the pace, neither of which the floor has. */
        private static boolean waits(final Series series) {
            return Network.isAskedFor(series.params())
                    || "fsync".equals(series.params().get("durability"));
        }

        /**
         * Returns rows that compare A and B after dividing each by its own run's floor benchmark.
         * Benchmarks without the same floor in both runs get no row, because different floors would
         * divide out the very setting that is compared.
         */
        List<ComparisonRow.Unjudged> rows() {
            final List<ComparisonRow.Unjudged> rows = new ArrayList<>();
            for (final SeriesMatcher.Pair pair : pairs) {
                final Optional<Series> a =
                        Floors.of(pair.a(), pairs.stream().map(SeriesMatcher.Pair::a).toList());
                final Optional<Series> b =
                        Floors.of(pair.b(), pairs.stream().map(SeriesMatcher.Pair::b).toList());
                if (!Floors.isFloor(pair.a().title()) && a.isPresent() && b.isPresent()
                        && !waits(pair.a()) && !waits(pair.b())
                        && Floors.setUp(a.get()).equals(Floors.setUp(b.get()))) {
                    row(pair, new SeriesMatcher.Pair(pair.key(), a.get(), b.get()))
                            .ifPresent(rows::add);
                }
            }
            return rows;
        }

        /**
         * Returns whether a row depends on the machine's speed. That holds for a floor benchmark's
         * row, and for a row that {@code all} also has in a floor-relative version.
         */
        static boolean isOfMachine(final ComparisonRow row, final List<ComparisonRow> all) {
            return Floors.isFloor(row.benchmark()) || all.stream().anyMatch(other ->
                    other.benchmark().equals(row.benchmark()) && other.key().equals(row.key())
                    && other.metric().equals(row.metric().byFloor()));
        }

        private static Optional<ComparisonRow.Unjudged> row(final SeriesMatcher.Pair pair,
                final SeriesMatcher.Pair floor) {
            final Optional<ForkEstimate> a = byFloor(pair.a(), floor.a());
            final Optional<ForkEstimate> b = byFloor(pair.b(), floor.b());
            return a.isEmpty() || b.isEmpty() ? Optional.empty() : Optional.of(ComparisonRow.of(
                    pair.a().title(), pair.key(), pair.a().metric().byFloor(), 0.5,
                    side(pair.a(), floor.a(), a.get()), side(pair.b(), floor.b(), b.get()),
                    b.get().over(a.get())));
        }

        private static Optional<ForkEstimate> byFloor(final Series series, final Series floor) {
            return series.figure(0.5).isEmpty() || floor.figure(0.5).isEmpty() ? Optional.empty()
                    : Optional.of(series.relativeTo(floor, 0.5));
        }

        private static ComparisonRow.Side side(final Series series, final Series floor,
                final ForkEstimate estimate) {
            final Observations observations = series.observations();
            return new ComparisonRow.Side(estimate.interval(),
                    Math.min(observations.forks(), floor.observations().forks()), observations.n());
        }
    }
}
