package io.quorate.results.page;

import io.quorate.results.ResultsException;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonSummary;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.stats.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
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
        final List<String> sentences = IntervalAnswer.of(runs.get(0)).map(IntervalAnswer::sentences)
                .orElseGet(() -> shown.stream().map(OverviewPanel::sentence).toList());
        return Stream.concat(sentences.isEmpty()
                ? Stream.of("This run has too few observations for a median.") : sentences.stream(),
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
            lines.add("They cannot be compared: " + e.getMessage() + ".");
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
        final String note = "Lines and brackets are 95 % intervals across forks (JVMs); a single"
                + " fork has no interval. Each group has its own scale, starting at zero. Labels"
                + " omit parameters that change along with those shown; the tables list them all."
                + (shown.stream().anyMatch(OverviewPanel::hasLayouts)
                        ? " A system with several layouts is shown in its fastest one." : "")
                + (leftOut == 0 ? ""
                        : " Further groups, shown only in the charts below: " + leftOut + ".");
        return List.of(new ReportChart("overview", "drawn", "Medians side by side", note,
                ReportLabels.commands(runs),
                Map.of("svg", OverviewSvg.draw(shown), "table", table())));
    }

    private String table() {
        return shown.stream().flatMap(panel -> panel.sides().stream().map(side ->
                panel.title() + "\t" + side.name() + "\t" + panel.figure(side) + "\n"))
                .collect(Collectors.joining());
    }

    /**
     * Draws {@link OverviewPanel}s below each other: a named bar with its interval for each side.
     */
    private static final class OverviewSvg {
        private static final int WIDTH = 960;
        private static final int LINE = 20;
        private static final int BAR_LEFT = 340;
        private static final int BAR_WIDTH = 380;
        private static final Pattern NAME_LINE = Pattern.compile("\\S.{0,44}(?=\\s|$)|\\S+");
        /** How far an interval may widen a scale; beyond that it ends without a cap. */
        private static final double REACH = 1.5;

        private final StringBuilder svg = new StringBuilder();
        private int top;                                     // of what is drawn next

        private OverviewSvg() {
        }

        static String draw(final List<OverviewPanel> panels) {
            final OverviewSvg picture = new OverviewSvg();
            panels.forEach(picture::panel);
            return String.format(Locale.ROOT, "<svg xmlns='http://www.w3.org/2000/svg' width='%d'"
                    + " height='%d' viewBox='0 0 %1$d %2$d' color='#1c2330' font-size='13'"
                    + " font-family='Helvetica, Arial, sans-serif'>%n<rect class='paper'"
                    + " width='100%%' height='100%%' fill='#fff'/>%n%3$s</svg>%n",
                    WIDTH, picture.top + LINE / 2, picture.svg);
        }

        private void panel(final OverviewPanel panel) {
            top += LINE / 2;
            text(0, "font-weight='bold'", panel.title()
                    + (panel.sides().get(0).series().metric().unit().isBetter(0)
                            ? " (lower is better)" : " (higher is better)"));
            top += LINE;
            final double end = panel.sides().stream().map(OverviewPanel.Side::median)
                    .mapToDouble(at -> at.isBounded() ? Math.min(at.high(), REACH * at.estimate())
                            : at.estimate()).max().orElseThrow();
            for (int i = 0; i < panel.sides().size(); i++) {
                final OverviewPanel.Side side = panel.sides().get(i);
                bar(side.median().dividedBy(end > 0 ? end : 1), i == 0 ? 0 : PlotSvg.GREY);
                text(BAR_LEFT + BAR_WIDTH + 12, "", panel.figure(side));
                NAME_LINE.matcher(side.name()).results().map(MatchResult::group).forEach(line -> {
                    text(BAR_LEFT - 8, "text-anchor='end'", line);
                    top += LINE;
                });
            }
        }

        /** Draws a figure that is given as a share of the scale. */
        private void bar(final Interval share, final int colour) {
            svg.append(String.format(Locale.ROOT, "<rect class='curve-%d' color='%s' x='%d' y='%d'"
                    + " width='%.1f' height='14' fill='currentColor' opacity='0.55'/>%n", colour,
                    PlotSvg.COLOURS.get(colour), BAR_LEFT, top + 3, BAR_WIDTH * share.estimate()));
            if (share.isBounded()) {
                svg.append(String.format(Locale.ROOT, "<path class='interval' fill='none'"
                        + " stroke='currentColor' stroke-width='1.5' d='M%.1f,%dv8v-4H%.1f%s'/>%n",
                        BAR_LEFT + BAR_WIDTH * share.low(), top + 6,
                        BAR_LEFT + BAR_WIDTH * Math.min(1, share.high()),
                        share.high() > 1 ? "" : "v-4v8"));
            }
        }

        private void text(final int x, final String attributes, final String text) {
            svg.append(String.format(Locale.ROOT,
                    "<text x='%d' y='%d' fill='currentColor' %s>%s</text>%n", x, top + 14,
                    attributes, PlotSvg.escaped(text)));
        }
    }
}
