package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** With which parameters benchmarks run when nobody says. */
class RunCommandTest {
    @Test
    void theExamplesOfTheReadmeAndOfTheHelpAreNotRefused() throws IOException {
        final StringWriter pages = new StringWriter();
        final PrintWriter out = new PrintWriter(pages, true);
        out.println(Files.readString(Path.of("../README.md")));
        final CommandLine commands = new Quorate(out, out).commands("run"::equals);
        commands.usage(out);
        commands.getSubcommands().get("run").usage(out);
        final List<String> examples = Pattern.compile("quorate run (\\w+( [\\w.-]+=[\\w,.-]+)+)")
                .matcher(pages.toString()).results().map(found -> found.group(1)).toList();

        assertTrue(examples.size() >= 2, examples.toString());
        for (final String example : examples) {
            assertFalse(Planned.by("run " + example).cases().isEmpty());
        }
    }
}
