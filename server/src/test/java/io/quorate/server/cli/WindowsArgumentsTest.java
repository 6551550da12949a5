package io.quorate.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The command line that {@code quorate.cmd} passes on as it was typed. */
class WindowsArgumentsTest {
    @Test
    void wildcardsAndAllCharactersStayAsTheyAre() {
        assertEquals(List.of("put", "日本", "*.p", "C:\\data\\"),
                WindowsArguments.split(" put  日本\t*.p C:\\data\\"));
    }

    @Test
    void quotesJoinWordsAndCanBeEscaped() {
        assertEquals(List.of("a b", "", "say \"x\"", "dir\\", "it\"s"),
                WindowsArguments.split("\"a b\" \"\" \"say \\\"x\\\"\" \"dir\\\\\" \"it\"\"s\""));
    }
}
