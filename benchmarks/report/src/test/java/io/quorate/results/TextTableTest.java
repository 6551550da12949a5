package io.quorate.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TextTableTest {
    @Test
    void textIsAlignedLeftAndFiguresRightUnderARule() {
        final TextTable table = new TextTable().left("benchmark").right("p50 ms").left("verdict")
                .row("Failover", 171.4, "ok")
                .row("CommitThroughput", 9, "");
        assertEquals("""
                benchmark         p50 ms  verdict
                ----------------  ------  -------
                Failover           171.4  ok
                CommitThroughput       9
                """, table.toString());
    }

    @Test
    void missingCellsAtTheEndAreBlank() {
        final TextTable table = new TextTable().left("a").left("b").row(List.of("x"));
        assertEquals("a  b\n-  -\nx\n", table.toString());
    }

    @Test
    void whatWasPrintedCanBeReadAgain() {
        final TextTable one = new TextTable().left("peer").right("p50 us").right("p99 us")
                .row("in process", 3.4, 6.5).row("none");
        final TextTable other = new TextTable().left("bar").row("met");

        assertEquals(List.of(Map.of("peer", "in process", "p50 us", "3.4", "p99 us", "6.5"),
                Map.of("peer", "none", "p50 us", "", "p99 us", ""), Map.of("bar", "met")),
                TextTable.read("a title\n" + one + "\n" + other + "\na note\n"));
    }

    @Test
    void aRowWithTooManyCellsIsRefused() {
        final TextTable table = new TextTable().left("a");
        assertThrows(IllegalArgumentException.class, () -> table.row("x", "y"));
    }

    @Test
    void aColumnAfterTheFirstRowIsRefused() {
        final TextTable table = new TextTable().left("a").row("x");
        assertThrows(IllegalStateException.class, () -> table.right("b"));
    }
}
