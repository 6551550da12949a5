package io.quorate.results.page;

import io.quorate.results.compare.DisplayUnit;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.run.Spellings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Plots each main result against a parameter that varies in its benchmark. Each combination of the
 * other varied parameters gets a curve.
 */
final class ParameterCurves {
    private static final Pattern GIVEN = Pattern.compile("([\\w.-]+)=[^=]*$");

    private final List<RecordedRun> runs;
    private final Set<String> typed;

    /** A series, with its parameters as a member's file names them. */
    private record Cell(RecordedRun run, Series series, SortedMap<String, String> params) {
        String title() {
            return series.title() + " " + series.metric().name();
        }
    }

    ParameterCurves(final List<RecordedRun> runs) {
        this.runs = runs;
        typed = runs.stream().flatMap(run -> run.info().commandLine().stream())
                .flatMap(word -> GIVEN.matcher(word).results())
                .map(found -> Spellings.name(found.group(1))).collect(Collectors.toSet());
    }

    /** Returns the plots of each parameter that is on an x axis. Systems are shown as bars. */
    Map<String, List<Plot>> byParameter() {
        final Map<String, List<Cell>> results = new LinkedHashMap<>();
        runs.forEach(run -> run.series().stream().filter(series ->
                OverviewPanel.isMain(series, run) && !series.params().containsKey("peer"))
                .map(series -> new Cell(run, series, Spellings.ofMember(series.params())))
                .forEach(cell -> results.computeIfAbsent(cell.title(), first -> new ArrayList<>())
                        .add(cell)));
        final Map<String, List<List<Cell>>> byAxis = new LinkedHashMap<>();
        results.values().forEach(cells -> axisOf(cells).ifPresent(
                axis -> byAxis.computeIfAbsent(axis, first -> new ArrayList<>()).add(cells)));
        final Map<String, List<Plot>> plots = new LinkedHashMap<>();
        byAxis.forEach((axis, panels) -> plots.put(axis, plot(axis, panels).split()));
        return plots;
    }

    /** The parameters that vary within one of the runs. */
    private Set<String> varying(final List<Cell> cells) {
        return runs.stream().flatMap(run -> Series.varying(cells.stream()
                .filter(cell -> cell.run.path().equals(run.path())).map(Cell::params).toList())
                .stream()).collect(Collectors.toSet());
    }

    /** Prefers a parameter that was typed, then one of numbers, then the one with most values. */
    private Optional<String> axisOf(final List<Cell> cells) {
        return varying(cells).stream().max(Comparator.<String, Boolean>comparing(typed::contains)
                .thenComparing(name -> Axis.of(values(cells, name)).labels.isEmpty())
                .thenComparingInt(name -> values(cells, name).size())
                .thenComparing(Comparator.reverseOrder()));
    }

    private static List<String> values(final List<Cell> cells, final String name) {
        return cells.stream().map(cell -> cell.params.getOrDefault(name, "")).distinct().toList();
    }

    private Plot plot(final String name, final List<List<Cell>> panels) {
        final Axis axis = Axis.of(values(panels.stream().flatMap(List::stream).toList(), name));
        return new Plot("by-" + name.replaceAll("[^A-Za-z0-9]+", "-"), "Effect of " + name,
                "All values are medians. " + RunPlotBuilder.INTERVALS,
                name + (axis.unit.isEmpty() ? "" : ", " + axis.unit),
                panels.stream().map(cells -> panel(name, axis, cells)).toList(), axis.labels);
    }

    private Plot.Panel panel(final String name, final Axis axis, final List<Cell> cells) {
        final Series first = cells.get(0).series;
        final DisplayUnit unit =
                DisplayUnit.of(first.metric().unit(), first.observations().quantile(0.5));
        final Set<String> others = varying(cells);
        final Map<String, List<Plot.Point>> curves = new LinkedHashMap<>();
        for (final Cell cell : cells) {
            final Map<String, String> rest = new TreeMap<>(cell.params);
            rest.keySet().removeIf(key -> key.equals(name) || !others.contains(key));
            rest.replaceAll((key, value) -> Series.brief(value));
            final String label = (ReportLabels.name(runs, cell.run) + Series.text(rest)).strip();
            Plot.Point.of(axis.places.get(cell.params.getOrDefault(name, "")), cell.series, 0.5,
                    unit.size()).ifPresent(point -> RunPlotBuilder.add(curves,
                            label.isEmpty() ? "median" : label, point));
        }
        return new Plot.Panel(cells.get(0).title(), unit.symbol(), true, curves);
    }

    /**
     * Where each value lies on a logarithmic axis. Unless all are positive numbers of one unit,
     * they stand at even distances, with their texts as labels.
     */
    private record Axis(Map<String, Double> places, String unit, Map<Double, String> labels) {
        static Axis of(final List<String> values) {
            final List<Quantity> numbers =
                    values.stream().flatMap(value -> Quantity.of(value).stream()).toList();
            final Map<String, Double> places = new LinkedHashMap<>();
            if (numbers.size() == values.size() && numbers.stream().allMatch(number ->
                    number.amount().signum() > 0 && number.unit().equals(numbers.get(0).unit()))) {
                IntStream.range(0, values.size()).forEach(
                        i -> places.put(values.get(i), numbers.get(i).amount().doubleValue()));
                return new Axis(places, numbers.get(0).unit(), Map.of());
            }
            final Map<Double, String> labels = new TreeMap<>();
            values.stream().sorted(Comparator.comparingDouble(Axis::start)).forEach(value -> {
                places.put(value, Math.pow(2, places.size()));
                labels.put(places.get(value), Series.brief(value));
            });
            return new Axis(places, "", labels);
        }

        /** The number with which a value or a range begins; 0 for a word. */
        private static double start(final String value) {
            return Quantity.of(value.replaceFirst("\\.\\..*", ""))
                    .map(number -> number.amount().doubleValue()).orElse(0.0);
        }
    }
}
