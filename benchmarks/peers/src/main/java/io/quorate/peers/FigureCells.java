package io.quorate.peers;

import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.util.List;
import java.util.Optional;

/** Formats a figure as two cells of a table: its estimate, and its 95 % interval. */
final class FigureCells {
    static final String NONE = "-";

    private FigureCells() {
    }

    /** Formats a figure divided by {@code unit}. */
    static List<String> of(final Optional<Figure> figure, final double unit) {
        return cells(figure.map(each -> each.interval().dividedBy(unit)));
    }

    /** Formats one figure divided by another. */
    static List<String> ratio(final Optional<Figure> of, final Optional<Figure> to) {
        return of.isPresent() && of.equals(to) ? List.of("1.00", NONE)
                : cells(of.flatMap(figure -> to.map(figure::over)));
    }

    private static List<String> cells(final Optional<Interval> figure) {
        return figure.map(each -> List.of(FigureFormat.estimate(each), FigureFormat.range(each)))
                .orElse(List.of(NONE, NONE));
    }
}
