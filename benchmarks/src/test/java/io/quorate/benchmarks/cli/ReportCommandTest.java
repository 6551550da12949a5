package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ReportCommandTest {
    private static final String PAGE = """
            <section id="a"><svg>A</svg></section>
            <section id="b"><svg width="9">B&nbsp;ms</svg></section>
            """;

    @Test
    void theDrawingOfAChartIsADocumentOfItsOwn() throws IOException {
        assertEquals("""
                <?xml version="1.0" encoding="UTF-8"?>
                <svg width="9">B&#160;ms</svg>
                """, ReportCommand.svg(PAGE, "b"));
        assertThrows(IOException.class, () -> ReportCommand.svg(PAGE, "c"));
    }
}
