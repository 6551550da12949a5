package io.quorate.studies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StudiesTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(final String typed) {
        return Main.quorate(new PrintWriter(out, true), new PrintWriter(err, true))
                .run(typed.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"paper", "selftest", "detectors"})
    void everyStudyExplainsItself(final String verb) {
        assertEquals(0, run(verb + " --help"));

        assertTrue(out.toString().contains("quorate " + verb), out.toString());
    }

    /** Picocli takes every text as a format, and prints a warning for a single percent sign. */
    @Test
    void noVerbsHelpComesWithAWarning() {
        final PrintStream original = System.err;
        final ByteArrayOutputStream warnings = new ByteArrayOutputStream();
        System.setErr(new PrintStream(warnings, true, StandardCharsets.UTF_8));
        try {
            Stream.of("paper", "selftest", "detectors", "quick", "tune", "sweep", "run", "compare",
                    "experiment", "report", "publish", "gate", "scenario", "endure", "history")
                    .forEach(verb -> assertEquals(0, run(verb + " --help")));
        } finally {
            System.setErr(original);
        }

        assertEquals("", warnings.toString(StandardCharsets.UTF_8));
    }

    @Test
    void realElectionsIgnoreTheNumberOfSimulatedOnes() {
        assertEquals(2, run("paper thesis-open --question clock-drift --real --elections 200"));

        assertTrue(err.toString().startsWith("note: --elections has no effect with --real"),
                err.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "paper raft-16c                | there is no paper raft-16c; did you mean raft-16",
        "paper raft-16b --elections 9  | --elections must be 100 or more, because tail percentiles",
    })
    void badInputIsOneSentenceAndExitCodeTwo(final String typed, final String sentence) {
        assertEquals(2, run(typed));

        assertTrue(err.toString().startsWith("quorate: " + sentence), err.toString());
        assertEquals(1, err.toString().lines().count(), err.toString());
    }
}
