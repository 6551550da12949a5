package io.quorate.results.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.ResultsException;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Figure;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.RunView;
import io.quorate.results.stats.Interval;
import io.quorate.results.view.PivotTables.Format;
import java.io.StringReader;
import java.util.List;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

class PivotTest {
    /** A failover of that many ms, with an interval of 2 % to either side. */
    private static Figure failover(final String params, final double millis) {
        return new Figure("Failover", new TreeMap<>(Parameters.parse(params)), "failover",
                Figure.MEDIAN, BenchmarkMetric.Unit.NANOS,
                new Interval(1e6 * millis, 0.98e6 * millis, 1.02e6 * millis), 5, 50);
    }

    private static final List<Figure> GRID = List.of(
            failover("nodes=3 check.interval=off heartbeat=10ms", 364),
            failover("nodes=3 check.interval=50ms heartbeat=10ms", 363),
            failover("nodes=3 check.interval=5ms heartbeat=10ms", 40),
            failover("nodes=5 check.interval=off heartbeat=10ms", 370),
            failover("nodes=5 check.interval=5ms heartbeat=10ms", 41));

    private static Pivot pivot(final List<Figure> figures, final String x, final String... lines) {
        return new Pivot(figures, new RunView(x, List.of(lines), List.of(), List.of()));
    }

    @Test
    void linesBecomeColumnsOfOnePrecisionAndRowsAreInTheOrderOfTheirSize() {
        assertEquals("""
                check.interval  failover (ms), nodes=3  failover (ms), nodes=5
                --------------  ----------------------  ----------------------
                off             364.0 (356.7 to 371.3)  370.0 (362.6 to 377.4)
                5ms                40.0 (39.2 to 40.8)     41.0 (40.2 to 41.8)
                50ms            363.0 (355.7 to 370.3)

                Medians unless named otherwise, with 95 % intervals across 5 forks.
                With benchmark=Failover, heartbeat=10ms.
                """, new PivotTables(pivot(GRID, "check.interval", "nodes")).render(Format.TEXT));
    }

    @Test
    void latexAndCsvHaveTheSameFigures() {
        final PivotTables tables = new PivotTables(pivot(GRID, "check.interval", "nodes"));

        assertTrue(tables.render(Format.LATEX).contains("95 \\% intervals"));
        assertTrue(tables.render(Format.LATEX).contains("off & 364.0 (356.7--371.3) & 370"));
        assertEquals("off,364,356.72,371.28,370,362.6,377.4",
                tables.render(Format.CSV).lines().toList().get(1));
    }

    @Test
    void aSecondParameterThatChangesIsNamedInTheTableAndInThePicture() {
        final Pivot pivot = pivot(List.of(failover("heartbeat=10ms election-timeout=50ms", 62),
                failover("heartbeat=25ms election-timeout=50ms", 63),
                failover("heartbeat=60ms election-timeout=180ms", 196)), "heartbeat");

        assertEquals(List.of("election-timeout", "heartbeat"), pivot.keys());
        assertTrue(new PivotPlots(pivot).together().getFirst().svg(1).contains("timeout=180ms"));
    }

    @Test
    void aParameterThatOnlyFollowsAnotherIsNamedBelow() {
        final Pivot pivot = pivot(List.of(failover("heartbeat=10ms election-timeout=50ms", 62),
                failover("heartbeat=60ms election-timeout=300ms", 296)), null);

        assertEquals(List.of("heartbeat"), pivot.keys());
        assertEquals(List.of("With benchmark=Failover, election-timeout by heartbeat (50ms at 10ms;"
                + " 300ms at 60ms)."), pivot.conditions());
    }

    @Test
    void aPictureIsWellFormedAndAColumnWideWhateverItsText() throws Exception {
        final String svg = new PivotPlots(pivot(List.of(failover("a=<&> n=1", 1),
                failover("a=\"b n=2", 2)), "n", "a")).byMetric().getFirst().svg(1);

        assertEquals("85mm", DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(new InputSource(new StringReader(svg))).getDocumentElement()
                .getAttribute("width"));
    }

    @Test
    void anUnknownAxisIsRefusedWithThoseThatVary() {
        assertEquals("these figures have no parameter node; those that vary are: nodes,"
                + " check.interval",
                assertThrows(ResultsException.class, () -> pivot(GRID, "node")).getMessage());
    }
}
