package io.quorate.results.page;

import io.quorate.results.ResultsException;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonSummary;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.run.RecordedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a report opens with: its answer in a few sentences, and one figure. */
final class ReportOverview {
    /** Together these keep the opening to about one screen. */
    private static final int PANELS_MAX = 6;
    private static final int ROWS_MAX = 24;

    private final List<RecordedRun> runs;
    private final List<OverviewPanel> shown = new ArrayList<>();
    private final int leftOut;

    ReportOverview(final List<RecordedRun> runs) {
        this.runs = runs;
        final List<OverviewPanel> all = OverviewPanel.of(runs);
        int rows = 0;
        for (final OverviewPanel panel : all) {
            rows += panel.sides().size();
            if (shown.isEmpty() || (shown.size() < PANELS_MAX && rows <= ROWS_MAX)) {
                shown.add(panel);
            }
        }
        leftOut = all.size() - shown.size();
    }

    /** Returns the answer: the verdicts on several runs, or a sentence for each panel of one. */
    List<String> answer() {
        if (runs.size() > 1) {
            return runs.stream().skip(1).flatMap(run -> verdicts(run).stream()).toList();
        }
        return Stream.concat(shown.isEmpty()
                ? Stream.of("This run has too few observations for a median.")
                : shown.stream().map(OverviewPanel::sentence),
                RunNotes.of(runs.get(0)).stream().map(note -> "Note: " + note + ".")).toList();
    }

    private List<String> verdicts(final RecordedRun run) {
        final List<String> lines = new ArrayList<>(List.of("A is " + name(runs.get(0))
                + ", and B is " + name(run) + "."));
        try {
            final Comparison comparison =
                    Comparison.of(runs.get(0), run, Comparison.Options.DEFAULT);
            final List<String> all = ComparisonSummary.sentences(comparison).lines().toList();
            all.stream().limit(PANELS_MAX).forEach(lines::add);
            if (all.size() > PANELS_MAX) {
                lines.add("The table below has all " + all.size() + " headlines.");
            }
            comparison.caveats().forEach(note -> lines.add("Note: " + note + "."));
        } catch (final ResultsException e) {
            lines.add("They are not compared: " + e.getMessage() + ".");
        }
        return lines;
    }

    private String name(final RecordedRun run) {
        return ReportLabels.name(runs, run).strip();
    }

    /** Returns the opening figure; none if no result has a median. */
    List<ReportChart> charts() {
        if (shown.isEmpty()) {
            return List.of();
        }
        final String note = "Lines and brackets are 95 % intervals by the forks (JVMs); a single"
                + " fork has none. Each group has its own scale, from zero. Names leave out"
                + " parameters that change along with the named ones; the tables have them."
                + (shown.stream().anyMatch(OverviewPanel::hasLayouts)
                        ? " A system with several layouts is shown in its fastest." : "")
                + (leftOut == 0 ? ""
                        : " Groups that are only in the figures below: " + leftOut + ".");
        return List.of(new ReportChart("overview", "drawn", "Medians side by side", note,
                ReportLabels.commands(runs),
                Map.of("svg", OverviewSvg.draw(shown), "table", table())));
    }

    private String table() {
        return shown.stream().flatMap(panel -> panel.sides().stream().map(side ->
                panel.title() + "\t" + side.name() + "\t" + panel.figure(side) + "\n"))
                .collect(Collectors.joining());
    }
}
