package io.quorate.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(final String typed) {
        return Main.commandLine(new PrintWriter(out, true), new PrintWriter(err, true))
                .run(typed.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gate", "publish", "endure", "history"})
    void everyVerbExplainsItself(final String verb) {
        assertEquals(0, run(verb + " --help"));

        assertTrue(out.toString().contains("quorate " + verb), out.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "gate                          | gate needs --exact",
        "publish no-such-run           | no-such-run is not a run folder: it has no run.json; na",
        "history                       | history needs --ops N and --out FILE to run, or --check ",
        "history --ops 0 --out x       | --ops must be 1 or more, not 0",
        "history --ops 1 --out x/y     | the directory of --out x/y does not exist; create it fir",
        "history --check no-such-file  | no-such-file does not exist; name a file of JSON lines",
        "endure --minutes 0            | --minutes must be 1 or more, not 0",
        "endure --storage memory       | --storage must be chronicle or mapped, not 'memory'",
        "endure --directory .          | --directory . is not empty; name an empty or new direc",
    })
    void badInputIsOneSentenceAndExitCodeTwo(final String typed, final String sentence) {
        assertEquals(2, run(typed));

        assertTrue(err.toString().startsWith("quorate: " + sentence), err.toString());
        assertEquals(1, err.toString().lines().count(), err.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "history --check none | ''",
        "history --check none --ops 5 --out x --faults none --seed 42 --transport tcp"
                + " | --faults --ops --out --seed --transport",
        "gate --exact --baseline none | ''",
        "gate --exact --baseline none --deployed --links loopback | --deployed --links"})
    void exactlyTheIgnoredOptionsGetANote(final String typed, final String ignored) {
        assertEquals(2, run(typed), err::toString);

        assertEquals(ignored, err.toString().lines()
                .filter(line -> line.matches("note: \\S+ has no effect .+"))
                .map(line -> line.split(" ", -1)[1]).sorted().collect(Collectors.joining(" ")));
    }
}
