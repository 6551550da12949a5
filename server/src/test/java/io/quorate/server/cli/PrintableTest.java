package io.quorate.server.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.server.AwkwardData;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How stored bytes are shown in lines, tables, messages and terminals. */
class PrintableTest {
    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private final StandardOutput terminal =
            new StandardOutput(new PrintStream(shown, true, UTF_8), () -> true);

    @Test
    void anyBytesArePrintedWithoutControlCodesAndCanBeReadBack() {
        final AwkwardData random = new AwkwardData(1);
        for (int i = 0; i < 3_000; i++) {
            final String data = random.next();
            final byte[] bytes = data.getBytes(ISO_8859_1);
            for (final String printed : List.of(Printable.line(bytes), Printable.field(bytes))) {
                assertFalse(AwkwardData.hasControlCode(printed), printed);
                assertEquals(data,
                        AwkwardData.unquote(new String(printed.getBytes(UTF_8), ISO_8859_1)));
            }
            assertArrayEquals(bytes, Printable.unquote(Printable.line(bytes).getBytes(UTF_8)));
            assertFalse(Printable.field(bytes).contains(" "));
            assertFalse(AwkwardData.hasControlCode(new Json().withBytes("key", bytes).toString()));
        }
    }

    @Test
    void harmlessTextStaysAsItIs() {
        for (final String text : List.of("", "Köln 💀", "C:\\new", "\"a\\nb\"", "it's $5")) {
            assertEquals(text, Printable.line(text));
        }
    }

    @Test
    void aTerminalGetsTheLinesOfAValueButNoOtherControlCodes() {
        terminal.printValue("a\n\tb".getBytes(UTF_8));
        terminal.printValue("a\033[2J".getBytes(UTF_8));

        assertEquals("a\n\tb\n$'a\\x1b[2J'\n", shown.toString(UTF_8));
    }

    @Test
    void tablesAndMessagesAreEscapedOnce() {
        new Columns("a\nb", Printable.line("a\nb")).print(terminal);
        new CommandOutput(terminal, terminal, false).note("\033 " + Printable.line("\033"));

        assertEquals("$'a\\nb'  $'a\\nb'\n\\x1b $'\\x1b'\n", shown.toString(UTF_8));
    }
}
