package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PublishCommandTest {
    private static final Path HOME = Path.of("..");
    private static final Path PAGE = Path.of("PAGE.md");
    private static final Pattern QUOTED =
            Pattern.compile("(?m)^- (.*)\\(docs/RESULTS\\.md#([^)]+)\\)\\.$");
    private static final Pattern FIGURE = Pattern.compile("\\d+\\.\\d+[kM]?|\\d+ %");

    @Test
    void figuresGoBetweenTheirMarksAndNowhereElse() {
        final String begin = "<!-- figures of results/recorded, by quorate publish -->";
        final String end = "<!-- end of figures -->";
        assertEquals("a\n" + begin + "\n\nnew\n" + end + "\nb", PublishCommand.withFigures(PAGE,
                "a\n" + begin + "\nold\n" + end + "\nb", "new"));
        assertThrows(BadInputException.class,
                () -> PublishCommand.withFigures(PAGE, "a", "new"));
    }

    @Test
    void thePagesShowWhatIsRecorded() throws IOException {
        for (final Map.Entry<Path, String> page : PublishCommand.pages(HOME).entrySet()) {
            assertEquals(page.getValue(), Files.readString(page.getKey()),
                    page.getKey() + " is out of date: run ./quorate publish");
        }
    }

    /** Those below the README's table, which are typed. */
    @Test
    void aFigureThatTheReadmeQuotesStandsInTheRunThatItNames() throws IOException {
        final String readme = Files.readString(HOME.resolve("README.md"));
        final List<String> runs = List.of(
                Files.readString(HOME.resolve("docs").resolve("RESULTS.md")).split("(?m)^## "));
        final List<MatchResult> quotes = QUOTED.matcher(readme).results().toList();
        assertFalse(quotes.isEmpty());
        for (final MatchResult quote : quotes) {
            final String run = runs.stream().filter(each -> each.toLowerCase(Locale.ROOT)
                    .startsWith(quote.group(2) + "\n")).findFirst().orElseThrow(() ->
                            new AssertionError("no such run: " + quote.group(2)));
            FIGURE.matcher(quote.group(1)).results().map(MatchResult::group).forEach(figure ->
                    assertTrue(Pattern.compile("(?<![\\d.])" + figure + "(?![\\d.])").matcher(run)
                    .find(), figure + " is not in " + quote.group(2)));
        }
    }

    @Test
    void aRunThatLacksAFigureIsNotTheHeadline() {
        final List<Map<String, String>> printed = ReadmeTables.DEPLOYED.stream()
                .flatMap(peer -> Stream.of(commits(peer, "1"), commits(peer, "1024"),
                        failover(peer, "common"), failover(peer, "lowest")))
                .toList();

        assertTrue(ReadmeTables.table(printed, ReadmeTables.DEPLOYED).isPresent());
        assertFalse(ReadmeTables.table(printed.subList(1, printed.size()), ReadmeTables.DEPLOYED)
                .isPresent());
    }

    @Test
    void theReadmeHasNoVerdictOnABar() throws IOException {
        final String readme = Files.readString(HOME.resolve("README.md"));
        assertFalse(readme.contains("wanted") || readme.contains("Bars"), readme);
    }

    private static Map<String, String> commits(final String peer, final String window) {
        return Map.of("payload", "32", "window", window, "peer", peer, "commits/s", "21.85k",
                "p50 us", "38.49", "p99 us", "85.06");
    }

    private static Map<String, String> failover(final String peer, final String setting) {
        return Map.of("failover", peer, "setting", setting, "p50 ms", "15.68");
    }
}
