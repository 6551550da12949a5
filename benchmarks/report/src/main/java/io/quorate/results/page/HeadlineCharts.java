package io.quorate.results.page;

import io.quorate.results.compare.DisplayUnit;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A bar chart for each headline: its medians with their intervals, by run and parameters. */
final class HeadlineCharts {
    private final List<RecordedRun> runs;

    HeadlineCharts(final List<RecordedRun> runs) {
        this.runs = runs;
    }

    List<ReportChart> all() {
        final Map<String, List<Map<String, Object>>> bars = new LinkedHashMap<>();
        final Map<String, DisplayUnit> scales = new LinkedHashMap<>();
        for (final RecordedRun run : runs) {
            for (final Series series : run.series()) {
                if (series.metric().isAverage() || series.metric().quantiles().size() > 1) {
                    final String title = series.title() + " " + series.metric().name();
                    final DisplayUnit scale = scales.computeIfAbsent(title, first -> DisplayUnit.of(
                            series.metric().unit(), series.observations().quantile(0.5)));
                    bars.computeIfAbsent(title, first -> new ArrayList<>())
                            .add(bar(run, series, scale));
                }
            }
        }
        final List<ReportChart> charts = new ArrayList<>();
        bars.forEach((title, of) -> charts.add(new ReportChart(
                "headline-" + title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"),
                "headline", title + ": medians",
                "Lines are 95 % intervals by the forks; a single fork has none.",
                ReportLabels.commands(runs),
                Map.of("bars", of, "unit", scales.get(title).symbol()))));
        return charts;
    }

    private Map<String, Object> bar(final RecordedRun run, final Series series,
            final DisplayUnit scale) {
        final Map<String, Object> bar = new LinkedHashMap<>();
        final String name = (ReportLabels.name(runs, run)
                + ReportLabels.varying(run, series.benchmark(), series.params())).strip();
        bar.put("name", name.isEmpty() ? run.info().name() : name);
        final Interval median = series.figure(0.5)
                .orElse(Interval.unbounded(series.observations().quantile(0.5)))
                .dividedBy(scale.size());
        bar.put("value", ReportLabels.round(median.estimate()));
        bar.put("text", FigureFormat.of(median));
        bar.put("forks", series.observations().forks());
        if (median.isBounded() && median.low() < median.high()) {
            bar.put("low", ReportLabels.round(median.low()));
            bar.put("high", ReportLabels.round(median.high()));
        }
        return bar;
    }
}
