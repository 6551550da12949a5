package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.scenario.ScenarioFinder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Most of these commands name a file that is missing, so that they end right after the notes. */
class IgnoredOptionsTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    private int run(final String typed) {
        return new Quorate(new PrintWriter(out, true), new PrintWriter(err, true))
                .run(typed.replace("DIR", directory.toString()).split(" "));
    }

    private String noted() {
        return err.toString().lines().filter(line -> line.matches("note: \\S+ has no effect .+"))
                .map(line -> line.split(" ", -1)[1]).sorted().collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "0 | scenario --list leader-lost --show --sim --repeat 2 | --repeat --show --sim SCENARIO",
        "0 | scenario --show leader-lost --seed 1 --network one-rack | --network --seed",
        "2 | scenario leader-lost --cluster DIR/none --seed 1 | --seed",
        "2 | compare DIR DIR --effect 3 --all -f 2 -p a=1 -p b=2 | --ab-forks -p",
        "2 | compare DIR DIR --md --all | --all"})
    void exactlyTheIgnoredOptionsGetANote(final int exitCode, final String typed,
            final String ignored) {
        assertEquals(exitCode, run(typed), err::toString);

        assertEquals(ignored, noted(), err::toString);
    }

    @Test
    void aScenarioFileIsShownAsItIsWithoutTheNotes() throws IOException {
        final String text = "# mine\n" + ScenarioFinder.text("leader-lost");
        Files.writeString(directory.resolve("mine.toml"), text);

        assertEquals(0, run("scenario --show DIR/mine.toml --sim"), err::toString);

        assertEquals(text, out.toString());
        assertEquals("note: --sim has no effect with --show", err.toString().strip());
    }
}
