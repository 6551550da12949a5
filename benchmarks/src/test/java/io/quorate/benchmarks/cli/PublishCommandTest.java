package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.server.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PublishCommandTest {
    private static final Path HOME = Path.of("..");
    private static final Path PAGE = Path.of("PAGE.md");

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

    @Test
    void aRunThatLacksTheFigureOfOneSystemGivesNoRow() {
        final ReadmeTables.Row row = new ReadmeTables.Row("commits/s", "fsync",
                Map.of("window", "1"), "peer", "commits/s");
        final Map<String, String> ours = commits("quorate-deployed", "1", "21.85k");

        assertEquals(Optional.of(List.of("21.85k", "9000")),
                row.figures(List.of(commits("aeron-cluster-deployed", "1", "9000"), ours)));
        assertEquals(Optional.empty(),
                row.figures(List.of(ours, commits("aeron-cluster-deployed", "1", "ERROR"),
                        commits("aeron-cluster-deployed", "64", "9000"))));
    }

    @Test
    void aFigureAndItsRatioCarryTheirIntervals() {
        final ReadmeTables.Row row = new ReadmeTables.Row("commits/s", "fsync",
                Map.of("window", "1"), "peer", "commits/s");
        final List<Map<String, String>> printed = List.of(
                Map.of("window", "1", "peer", "quorate-deployed", "commits/s", "18.00k",
                        "95 % interval", "17.00k .. 19.06k"),
                commits("aeron-cluster-deployed", "1", "9000"),
                Map.of("window", "1", "relative to Aeron Cluster", "quorate-deployed",
                        "commits/s ratio", "2.00", "95 % interval", "1.60 .. 2.50"));

        assertEquals(Optional.of(List.of("18.0k (17.0k to 19.1k)", "9000")),
                row.figures(printed));
        assertEquals(Optional.of("2.0 (1.6 to 2.5)"), row.ratio(printed));
    }

    @Test
    void theReadmeHasNoVerdictOnABar() throws IOException {
        final String readme = Files.readString(HOME.resolve("README.md"));
        assertFalse(readme.contains("wanted") || readme.contains("Bars"), readme);
    }

    private static Map<String, String> commits(final String peer, final String window,
            final String rate) {
        return Map.of("window", window, "peer", peer, "commits/s", rate);
    }
}
