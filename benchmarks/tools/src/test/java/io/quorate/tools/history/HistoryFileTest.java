package io.quorate.tools.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.check.KeyValueCall;
import io.quorate.check.Operation;
import io.quorate.server.cli.BadInputException;
import io.quorate.tools.history.HistoryLine.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryFileTest {
    private static final List<HistoryLine> LINES = List.of(
            line(1, KeyValueCall.put(7).answered(0), 10, 20, Outcome.OK),
            line(2, KeyValueCall.get().answered(7), 15, 25, Outcome.OK),
            line(3, KeyValueCall.get().answered(KeyValueCall.ABSENT), 1, 5, Outcome.OK),
            line(1, KeyValueCall.cas(7, 8).answered(1), 30, 40, Outcome.OK),
            line(2, KeyValueCall.cas(KeyValueCall.ABSENT, 9), 31, 44, Outcome.FAIL),
            line(3, KeyValueCall.put(10), 50, Operation.NEVER, Outcome.UNKNOWN));

    @TempDir
    Path directory;

    private static HistoryLine line(final int client, final KeyValueCall call, final long callNs,
            final long returnNs, final Outcome outcome) {
        return new HistoryLine(new Operation<>(client, "k1", call, callNs, returnNs), outcome);
    }

    @Test
    void aLineIsOneJsonObjectWithAllFieldsInTheirOrder() {
        assertEquals("{\"client\":1,\"op\":\"cas\",\"key\":\"k1\",\"value\":8,\"expect\":7,"
                + "\"result\":true,\"call\":30,\"return\":40,\"outcome\":\"ok\"}",
                HistoryFile.json(LINES.get(3)));
        assertEquals("{\"client\":3,\"op\":\"put\",\"key\":\"k1\",\"value\":10,\"expect\":null,"
                + "\"result\":null,\"call\":50,\"return\":null,\"outcome\":\"unknown\"}",
                HistoryFile.json(LINES.get(5)));
    }

    @Test
    void whatIsWrittenIsReadAgain() throws IOException {
        final Path file = directory.resolve("history.jsonl");
        HistoryFile.write(file, LINES);
        final List<HistoryLine> read = HistoryFile.read(file);
        assertEquals(LINES.stream().map(HistoryFile::json).toList(),
                read.stream().map(HistoryFile::json).toList());
        assertEquals(LINES.get(1).operation(), read.get(1).operation());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {
        "{\"client\":1                                | is not a JSON object: ",
        "{\"op\":\"move\"}                            | has op 'move', which is not one of [get, p",
        "{\"op\":\"get\",\"outcome\":\"lost\"}        | has outcome 'lost', which is not one of [o",
        "{\"op\":\"get\",\"outcome\":\"fail\"}        | needs a whole number in the field client",
        "{\"op\":\"get\",\"outcome\":\"fail\",\"client\":18446744073709551615} | needs a whole",
        "{\"op\":\"get\",\"outcome\":\"ok\",\"return\":null} | has outcome ok but no return time",
    })
    void aLineThatIsNoneIsNamedWithWhatIsWrong(final String text, final String sentence)
            throws IOException {
        final Path file = Files.writeString(directory.resolve("bad.jsonl"),
                HistoryFile.json(LINES.get(0)) + "\n" + text + "\n");
        final String said = assertThrows(BadInputException.class, () -> HistoryFile.read(file))
                .getMessage();
        assertTrue(said.startsWith(file + ", line 2 " + sentence), said);
    }
}
