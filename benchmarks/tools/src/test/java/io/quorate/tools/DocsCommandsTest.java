package io.quorate.tools;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.CommandRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import picocli.CommandLine;

/** Every command of the documentation is one that the command line understands. */
class DocsCommandsTest {
    private static final Path HOME = Path.of("../..");
    private static final Pattern COMMAND = Pattern.compile("\\./quorate ([^`#\\n]+)");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");
    /** Verbs of other modules, which have a command line of their own. */
    private static final Set<String> ELSEWHERE = Set.of("peers", "status", "members", "help");

    @TestFactory
    Stream<DynamicTest> commandsOfThePagesAreUnderstood() throws IOException {
        final List<DynamicTest> tests = new ArrayList<>();
        for (final Path page : pages()) {
            COMMAND.matcher(Files.readString(page)).results()
                    .map(found -> found.group(1).split("  |, then|\\)| [&>]", 2)[0].strip())
                    .filter(command -> !command.contains("...")).distinct()
                    .forEach(command -> tests.add(DynamicTest.dynamicTest(
                            page.getFileName() + ": " + command, () -> understand(command))));
        }
        assertTrue(tests.size() > 40, "only " + tests.size() + " commands were found");
        return tests.stream();
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(HOME.resolve("docs"))) {
            return Stream.concat(Stream.of(HOME.resolve("README.md")), docs)
                    .filter(page -> page.toString().endsWith(".md")).sorted().toList();
        }
    }

    private static void understand(final String command) {
        final List<String> words =
                WORD.matcher(command).results().map(DocsCommandsTest::text).toList();
        final String verb = words.get(0);
        if (ELSEWHERE.contains(verb) || verb.equals(verb.toUpperCase(Locale.ROOT))) {
            return;
        }
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        final CommandLine commands = Main.commandLine(nowhere, nowhere).commands(verb::equals);
        assertTrue(commands.getSubcommands().containsKey(verb), "there is no verb " + verb);
        if (words.size() > 1) {                          // a verb alone is a mention of it
            assertDoesNotThrow(() -> CommandRunner.takingArgumentsAsTyped(commands)
                    .parseArgs(words.toArray(new String[0])));
        }
    }

    private static String text(final MatchResult word) {
        return word.group(1) != null ? word.group(1)
                : word.group(2) != null ? word.group(2) : word.group(3);
    }
}
