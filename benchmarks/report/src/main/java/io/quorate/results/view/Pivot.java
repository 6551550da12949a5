package io.quorate.results.view;

import io.quorate.results.ResultsException;
import io.quorate.results.network.Network;
import io.quorate.results.run.Figure;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Arranges figures by their parameters: a column for each metric, and a row for each combination of
 * the parameters that tell its figures apart. {@link PivotTables} and {@link PivotPlots} show it.
 *
 * <p>Whatever else differs is named in {@link #conditions}: what only follows those parameters,
 * such as the timeout of checks, and what differs between columns.
 */
public final class Pivot {
    static final String BENCHMARK = "benchmark";
    /** The value of a parameter that a figure does not have. */
    static final String NONE = "-";

    /** These are named even if all figures agree in them. */
    private static final List<String> ESSENTIAL = List.of("peer", "nodes", Parameters.HEARTBEAT,
            Parameters.TIMEOUT, Parameters.CHECK_INTERVAL, Parameters.CHECK_TIMEOUT, "fault",
            "payload", "window", "rate", "durability", "server", Network.KEY, Network.ROUND_TRIP);
    /** Of parameters that change together, the first one here names the rows. */
    private static final List<String> LEADING = List.of(BENCHMARK, "peer", "nodes",
            Parameters.HEARTBEAT, Parameters.CHECK_INTERVAL, Parameters.TIMEOUT);

    private final String x;
    private final List<String> lines;
    private final List<Column> columns = new ArrayList<>();
    private final List<String> keys;
    private List<String> caveats = List.of();

    /** One figure, with the values that are shown for its parameters. */
    record Entry(Map<String, String> values, Figure figure) {
        String get(final String name) {
            return values.getOrDefault(name, NONE);
        }

        List<String> get(final List<String> names) {
            return names.stream().map(this::get).toList();
        }
    }

    /** All figures of one metric and statistic, which share a unit and a precision. */
    record Column(String label, List<Entry> entries) {
        DisplayUnit unit() {
            final double[] sizes = entries.stream()
                    .mapToDouble(entry -> entry.figure.value().estimate()).sorted().toArray();
            return DisplayUnit.of(entries.getFirst().figure.unit(), sizes[(sizes.length - 1) / 2]);
        }

        long count(final List<String> names) {
            return entries.stream().map(entry -> entry.get(names)).distinct().count();
        }

        /** Returns those of the names that the column has. Its one benchmark does not count. */
        List<String> own(final List<String> names) {
            return names.stream().filter(name -> name.equals(BENCHMARK) ? count(List.of(name)) > 1
                    : entries.stream().anyMatch(entry -> entry.values.containsKey(name))).toList();
        }
    }

    /**
     * Arranges the figures that a view asks for.
     *
     * @throws ResultsException if it names a parameter or a metric that they do not have
     */
    public Pivot(final List<Figure> all, final RunView view) {
        x = view.x();
        lines = view.lines();
        final List<Figure> chosen = chosen(all, view.metrics());
        final Map<String, UnaryOperator<String>> shorteners = new HashMap<>();
        chosen.stream().collect(Collectors.groupingBy(Figure::label, LinkedHashMap::new,
                Collectors.mapping(figure -> entry(figure, name ->
                        shorteners.computeIfAbsent(name, _ -> shortener(name, chosen))),
                        Collectors.toList())))
                .forEach((label, entries) -> columns.add(new Column(label, entries)));
        requireDistinct(asked());
        keys = findKeys();
    }

    /** Arranges the figures of these runs as the first one's plan asks. */
    public static Pivot of(final List<RecordedRun> runs) {
        final List<Figure> all = Figures.of(runs);
        return new Pivot(all, viewOf(runs, all)).withCaveatsOf(runs);
    }

    /** Has the captions say what limits the figures of these runs, and returns this pivot. */
    public Pivot withCaveatsOf(final List<RecordedRun> runs) {
        caveats = runs.stream().flatMap(run -> run.caveats().stream()).distinct()
                .map(caveat -> "Note: " + caveat + ".").toList();
        return this;
    }

    /** Returns the sentences for the caption of a table or a picture that stands alone. */
    String caption(final List<String> notes) {
        return Stream.concat(notes.stream(), caveats.stream()).collect(Collectors.joining(" "));
    }

    /** Returns the view of the first run's plan, without what the figures lack. */
    public static RunView viewOf(final List<RecordedRun> runs, final List<Figure> all) {
        final RunView view = RunView.read(runs.getFirst().path());
        final Predicate<String> isThere = name -> name.equals(BENCHMARK)
                || all.stream().anyMatch(figure -> figure.params().containsKey(name));
        return new RunView(view.x() != null && isThere.test(view.x()) ? view.x() : null,
                view.lines().stream().filter(isThere).toList(), view.metrics().stream()
                        .filter(words -> all.stream().anyMatch(each -> each.isCalled(words)))
                        .toList(), List.of());
    }

    private static List<Figure> chosen(final List<Figure> all, final List<String> metrics) {
        if (metrics.isEmpty()) {
            return all.stream().filter(Figure::isMain).toList();
        }
        return metrics.stream().flatMap(words -> {
            final List<Figure> called = all.stream().filter(each -> each.isCalled(words)).toList();
            if (called.isEmpty()) {
                throw new ResultsException("no figure is called '" + words + "'; there are: "
                        + String.join(", ", all.stream().map(Figure::label).distinct().toList())
                        + ". A percentile with too few trials has no figure");
            }
            return called.stream();
        }).distinct().toList();
    }

    private static Entry entry(final Figure figure,
            final Function<String, UnaryOperator<String>> shorteners) {
        final Map<String, String> values = new HashMap<>(figure.params());
        values.values().removeIf(String::isEmpty);
        values.replaceAll((name, value) -> shorteners.apply(name).apply(value));
        values.putAll(figure.rules());
        Optional.ofNullable(values.put(BENCHMARK, figure.benchmark()))
                .ifPresent(own -> values.put("param." + BENCHMARK, own));
        return new Entry(values, figure);
    }

    /** Long values are shortened only if they stay distinct. */
    private static UnaryOperator<String> shortener(final String name, final List<Figure> all) {
        final List<String> values = all.stream()
                .map(figure -> figure.params().getOrDefault(name, "")).distinct().toList();
        return !name.equals("peer") && values.stream().map(Parameters::brief).distinct().count()
                == values.size() ? Parameters::brief : UnaryOperator.identity();
    }

    private List<String> asked() {
        return Stream.concat(lines.stream(), Stream.ofNullable(x)).toList();
    }

    private void requireDistinct(final List<String> asked) {
        for (final String name : asked) {
            if (entries().noneMatch(entry -> entry.values.containsKey(name))) {
                throw new ResultsException("these figures have no parameter " + name
                        + "; those that vary are: " + String.join(", ", varying()));
            }
            if (asked.indexOf(name) != asked.lastIndexOf(name)) {
                throw new ResultsException(name + " is named twice in x and lines; name it once");
            }
        }
    }

    Stream<Entry> entries() {
        return columns.stream().flatMap(column -> column.entries.stream());
    }

    private List<String> varying() {
        return columns.stream().flatMap(column -> Parameters
                .varying(column.entries.stream().map(Entry::values).toList()).stream())
                .distinct().sorted(Comparator.<String>comparingInt(name -> LEADING.contains(name)
                        ? LEADING.indexOf(name) : name.equals(Figures.RUN) ? 99 : 50)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private List<String> findKeys() {
        final List<String> names = new ArrayList<>(varying());
        names.removeAll(asked());
        names.addAll(asked());
        for (final String name : List.copyOf(names).reversed()) {
            final List<String> others = names.stream().filter(each -> !each.equals(name)).toList();
            if (!asked().contains(name) && columns.stream()
                    .allMatch(column -> follows(column, name, others))) {
                names.remove(name);
            }
        }
        return List.copyOf(names);
    }

    /**
     * Whether a parameter says nothing that the others do not. One that keeps a value over several
     * rows and then changes does say something, as it may be the cause of a step.
     */
    private static boolean follows(final Column column, final String name,
            final List<String> others) {
        final List<String> all = Stream.concat(others.stream(), Stream.of(name)).toList();
        final long values = column.count(List.of(name));
        return column.count(others) == column.count(all) && (name.equals(Parameters.DETECTOR)
                || column.entries.stream().map(entry -> entry.get(name)).distinct()
                        .filter(value -> !value.equals(NONE)).count() < 2
                || others.stream().anyMatch(other -> column.count(List.of(other)) == values
                        && column.count(List.of(other, name)) == values));
    }

    public boolean isEmpty() {
        return columns.isEmpty();
    }

    List<Column> columns() {
        return columns;
    }

    /** Returns the parameters that tell rows apart; the lines and x come last, if asked for. */
    List<String> keys() {
        return keys;
    }

    Optional<String> x() {
        return Optional.ofNullable(x);
    }

    List<String> lines() {
        return lines;
    }

    /** Orders words before numbers, and numbers and ranges by their size. */
    static int compare(final List<String> some, final List<String> others) {
        final Comparator<String> order = Comparator
                .<String, Boolean>comparing(value -> value.contains(" "))
                .thenComparingDouble(Quantity::millis);
        return IntStream.range(0, some.size()).map(i -> order
                .thenComparing(Comparator.naturalOrder()).compare(some.get(i), others.get(i)))
                .filter(sign -> sign != 0).findFirst().orElse(0);
    }

    /** Returns sentences that name what differs besides the keys, and the essential settings. */
    public List<String> conditions() {
        return conditions(columns);
    }

    List<String> conditions(final List<Column> shown) {
        final Map<String, List<String>> byColumns =
                new LinkedHashMap<>(Map.of("", new ArrayList<>()));
        final List<Entry> entries = shown.stream().flatMap(each -> each.entries.stream()).toList();
        Stream.concat(Stream.concat(Stream.of(BENCHMARK), ESSENTIAL.stream()),
                entries.stream().flatMap(entry -> entry.values.keySet().stream()).sorted())
                .distinct().filter(name -> isWorthNaming(name, shown, entries))
                .forEach(name -> shown.stream().filter(column -> !column.own(keys).contains(name))
                        .collect(Collectors.groupingBy(column -> describe(name, column),
                                LinkedHashMap::new,
                                Collectors.mapping(Column::label, Collectors.toList())))
                        .forEach((text, labels) -> {
                            if (!text.isEmpty()) {
                                byColumns.computeIfAbsent(labels.size() == shown.size() ? ""
                                        : String.join(", ", labels), _ -> new ArrayList<>())
                                        .add(text);
                            }
                        }));
        return byColumns.entrySet().stream().filter(each -> !each.getValue().isEmpty())
                .map(each -> (each.getKey().isEmpty() ? "With " : "For " + each.getKey() + ": ")
                        + String.join(", ", each.getValue()) + ".").toList();
    }

    /** What one benchmark has and another lacks is no difference between their settings. */
    private boolean isWorthNaming(final String name, final List<Column> shown,
            final List<Entry> entries) {
        final List<String> values = entries.stream().map(entry -> entry.get(name))
                .filter(value -> !value.equals(NONE)).distinct().toList();
        final boolean isUsual = List.of("0", Network.NONE.name()).containsAll(values);
        return values.size() > 1 || name.equals(BENCHMARK) || ESSENTIAL.contains(name) && !isUsual
                || shown.stream().anyMatch(column -> column.entries.stream()
                        .map(entry -> List.of(entry.get(BENCHMARK), entry.get(name))).distinct()
                        .count() > column.count(List.of(BENCHMARK)));
    }

    private String describe(final String name, final Column column) {
        final List<Entry> having =
                column.entries.stream().filter(entry -> entry.values.containsKey(name)).toList();
        final List<String> values = having.stream().map(each -> each.get(List.of(name))).distinct()
                .sorted(Pivot::compare).map(List::getFirst).toList();
        if (values.isEmpty() || column.count(List.of(name)) == 1) {
            return values.isEmpty() ? "" : name + "=" + values.getFirst();
        }
        final boolean hasChecks = column.entries.stream().allMatch(entry -> entry.values
                .containsKey(name) != entry.get(Parameters.CHECK_INTERVAL).equals(Parameters.OFF));
        if (name.equals(Parameters.DETECTOR) && keys.contains(Parameters.CHECK_INTERVAL)
                && values.equals(List.of("election-timeout", "leader-check"))) {
            return name + "=leader-check with checks";
        }
        if (values.size() == 1 && hasChecks) {
            return name + "=" + values.getFirst() + " with checks";
        }
        final List<String> by = keys.stream().map(List::of).filter(key -> column.count(key)
                == column.count(List.of(key.getFirst(), name))).findFirst().orElse(keys);
        return values.stream().map(value -> value + " at " + having.stream()
                .filter(entry -> entry.get(name).equals(value)).map(entry -> entry.get(by))
                .distinct().sorted(Pivot::compare).map(key -> String.join("/", key))
                .collect(Collectors.joining(" or ")))
                .collect(Collectors.joining("; ", name + " by " + String.join("/", by) + " (",
                        ")"));
    }
}
