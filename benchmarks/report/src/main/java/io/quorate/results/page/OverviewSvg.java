package io.quorate.results.page;

import io.quorate.results.stats.Interval;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Draws {@link OverviewPanel}s below each other: a named bar with its interval for each side. */
final class OverviewSvg {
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
                "<text x='%d' y='%d' fill='currentColor' %s>%s</text>%n", x, top + 14, attributes,
                PlotSvg.escaped(text)));
    }
}
