package io.quorate.results.compare;

import io.quorate.results.TextTable;
import io.quorate.results.run.Series;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Observations;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints what one run observed, for a terminal.
 * <pre>
 * benchmark  metric      unit                  p50               p90  p99  max  forks x trials
 * ---------  ----------  -----  ------------------  ----------------  ---  ---  --------------
 * Failover   failover    ms       171 (166 to 177)  260 (242 to 279)    -  298          4 x 30
 * Commit     throughput  ops/s  412k (403k to 421k)                -    -    -           4 x 5
 * </pre>
 * Brackets hold 95 % intervals.
 * A dash is a quantile that the sample is too small for. Averages over iterations, such as
 * a throughput, have a median and no tail.
 */
public final class SummaryTable {
    private static final double[] TAIL = {0.9, 0.99};

    private SummaryTable() {}

    /** Formats the series as a table, in the given order. */
    public static String render(final List<Series> all) {
        return of(all).toString();
    }

    /** Returns a table with a row for each series, in the given order. */
    public static TextTable of(final List<Series> all) {
        return of(all, all);
    }

    /** Returns a table of some series, named by the parameters that vary among all. */
    static TextTable of(final List<Series> some, final List<Series> all) {
        final boolean keyed = some.stream().anyMatch(series -> !key(series, all).isEmpty());
        final TextTable table = new TextTable().left("benchmark");
        if (keyed) {
            table.left("parameters");
        }
        table.left("metric").left("unit").right("p50").right("p90").right("p99").right("max")
                .right("forks x trials");
        for (final Series series : some) {
            final List<String> cells = new ArrayList<>();
            cells.add(series.title());
            if (keyed) {
                cells.add(key(series, all));
            }
            cells.addAll(figures(series));
            table.row(cells);
        }
        return table;
    }

    private static String key(final Series series, final List<Series> all) {
        return Series.text(series.params(Series.varying(series.benchmark(), all)));
    }

    private static List<String> figures(final Series series) {
        final Observations observations = series.observations();
        final boolean hasTail = !series.metric().isAverage();
        final DisplayUnit scale = DisplayUnit.of(series.metric().unit(),
                observations.quantile(0.5));
        final List<String> cells = new ArrayList<>();
        cells.add(series.metric().name());
        cells.add(scale.symbol());
        cells.add(series.figure(0.5).map(scale::format).orElse("-"));
        for (final double q : TAIL) {
            cells.add(hasTail ? series.figure(q).map(scale::format).orElse("-") : "-");
        }
        cells.add(hasTail ? scale.format(Interval.unbounded(observations.max())) : "-");
        cells.add(size(observations.forks(), observations.n()));
        return cells;
    }

    /** Formats the number of forks and the observations per fork, such as {@code 8 x 25}. */
    static String size(final int forks, final long n) {
        return forks + " x " + Math.round((double) n / forks);
    }
}
