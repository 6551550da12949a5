package io.quorate.results.view;

import io.quorate.results.run.Parameters;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Quantiles.Quantile;
import io.quorate.results.stats.SingleValueObservations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws what lies behind the medians of runs: their tails, their phases and their order. */
public final class SamplePlots {
    private static final double[] QUANTILES = {0.1, 0.5, 0.9, 0.99, 0.999, 0.9999};

    private final List<Series> all;

    public SamplePlots(final List<RecordedRun> runs) {
        all = runs.stream().flatMap(run -> run.series().stream().map(series -> runs.size() == 1
                ? series : new Series(series.benchmark(),
                        Figures.withRun(series.params(), run, runs), series.metric(),
                        series.observations(), series.title()))).toList();
    }

    /** Returns all such pictures that the runs have data for. */
    public List<Plot> all() {
        final List<Plot> plots = new ArrayList<>();
        all.stream().filter(series -> series.metric().isMain()).collect(Collectors.groupingBy(
                series -> series.title() + ": " + series.metric().name(), LinkedHashMap::new,
                Collectors.toList())).forEach((title, some) -> {
                    plots.addAll(percentiles(title, some).split());
                    plots.addAll(order(title, some).split());
                });
        all.stream().filter(SamplePlots::isPhase).collect(Collectors.groupingBy(Series::title,
                LinkedHashMap::new, Collectors.toList()))
                .forEach((title, some) -> plots.addAll(phases(title, some).split()));
        return plots;
    }

    private static boolean isPhase(final Series series) {
        return !series.metric().isMain() && series.quantile(0.5).isSupported();
    }

    private static Plot percentiles(final String title, final List<Series> some) {
        final Map<String, Double> places = new LinkedHashMap<>();
        final Plot.Panel panel = panel(some, (series, unit) -> series.metric().isAverage()
                ? Stream.empty()
                : DoubleStream.of(QUANTILES).boxed().flatMap(q -> series.figure(q).stream()
                        .map(y -> new Plot.Point(places.computeIfAbsent(Quantile.label(q),
                                _ -> 1 / (1 - q)), y.dividedBy(unit), false))));
        return new Plot("", title + " by percentile", "Bars are 95 % intervals across forks. A"
                + " curve ends where it has too few samples.",
                new Plot.Axis("percentile", true, places, Set.of()), List.of(panel));
    }

    private static Plot order(final String title, final List<Series> some) {
        return new Plot("", title + " in order", "The samples of each fork follow those of the one"
                + " before. Teeth suggest that the warm-up was too short, and a step that the"
                + " machine's speed changed.", Plot.Axis.ofNumbers("sample", false),
                List.of(panel(some, (series, unit) -> {
                    final double[] samples =
                            series.observations() instanceof SingleValueObservations values
                                    && values.n() > 1 ? IntStream.range(0, values.forks())
                                            .mapToObj(values::ofFork)
                                            .flatMapToDouble(DoubleStream::of).toArray()
                                            : new double[0];
                    return IntStream.range(0, samples.length).mapToObj(i -> new Plot.Point(i + 1,
                            Interval.unbounded(samples[i] / unit), false));
                })));
    }

    private static Plot phases(final String title, final List<Series> some) {
        final Map<String, Double> places = new LinkedHashMap<>();
        some.forEach(series -> places.putIfAbsent(series.metric().name(), (double) places.size()));
        return new Plot("", title + ": where the time goes", "The median of each phase, with its"
                + " 95 % interval across forks.",
                new Plot.Axis("phase", false, places, Set.copyOf(places.values())),
                List.of(panel(some, (series, unit) -> series.figure(0.5).stream()
                        .map(y -> new Plot.Point(places.get(series.metric().name()),
                                y.dividedBy(unit), false)))));
    }

    /** Returns a panel with a curve for each set of parameters. */
    private static Plot.Panel panel(final List<Series> some,
            final BiFunction<Series, Double, Stream<Plot.Point>> points) {
        final Series first = some.getFirst();
        final DisplayUnit unit =
                DisplayUnit.of(first.metric().unit(), first.observations().quantile(0.5));
        final Set<String> varying = Parameters.varying(some.stream().map(Series::params).toList());
        return new Plot.Panel("", unit.symbol(), some.stream().collect(Collectors.groupingBy(
                series -> Parameters.text(series.params(varying)), LinkedHashMap::new,
                Collectors.flatMapping(series -> points.apply(series, unit.size()),
                        Collectors.toList()))));
    }
}
