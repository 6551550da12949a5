package io.quorate.tools.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.host.Environment;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPlan;
import io.quorate.server.cli.BadInputException;
import io.quorate.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishCommandTest {
    private static final Path HOME = Path.of("../..");
    private static final Path PAGE = Path.of("PAGE.md");
    private static final String BEGIN = "<!-- figures: summary, by quorate publish -->";
    private static final String END = "<!-- end of figures -->";

    @Test
    void figuresGoBetweenTheirMarksAndNowhereElse() {
        final String filled = summary().fill("a\n" + BEGIN + "\nold\n" + END + "\nb");

        assertTrue(filled.startsWith("a\n" + BEGIN + "\n\n|"), filled);
        assertTrue(filled.endsWith("|\n\n" + END + "\nb") && !filled.contains("old"), filled);
    }

    @ParameterizedTest
    @CsvSource({"summary, '', has no line", "commits, " + END + ", names no run for them"})
    void aMarkWithoutAnEndOrWithoutARunIsRefused(final String name, final String end,
            final String reason) {
        final String said = assertThrows(BadInputException.class,
                () -> summary().fill(BEGIN.replace("summary", name) + end)).getMessage();

        assertTrue(said.contains(reason), said);
    }

    @Test
    @Tag("ci")
    void thePagesShowWhatIsRecordedAndNothingElseIsRecorded() throws IOException {
        final PublishedRuns shown = PublishedRuns.read(HOME);
        for (final Map.Entry<Path, String> page : PublishCommand.pages(HOME, shown).entrySet()) {
            assertEquals(page.getValue(), Files.readString(page.getKey()),
                    page.getKey() + " is out of date: run ./quorate publish");
        }
        try (Stream<Path> recorded = Files.list(HOME.resolve(PublishCommand.RECORDED))) {
            assertEquals(shown.all().stream().map(RecordedRun::path).sorted().toList(),
                    recorded.sorted().toList(), "delete the runs that no page shows");
        }
    }

    @Test
    void aPageKeepsItsLineEndings() {
        final String filled = summary().fill("title\r\n" + BEGIN.strip() + END.strip());

        assertEquals(filled.replaceAll("\r?\n", "\r\n"), filled);
    }

    @ParameterizedTest
    @Tag("ci")
    @CsvSource({"./RUN, names the same run as an earlier line", "'', which is no recorded run"})
    void aSecondNameForARunOrAnEmptyOneIsRefused(final String second, final String reason,
            @TempDir final Path home) throws IOException {
        final RunFolder run = newRun(home, "good");
        run.finish();
        final Path name = run.path().getFileName();
        Files.move(run.path(),
                Files.createDirectories(home.resolve(PublishCommand.RECORDED)).resolve(name));
        Files.writeString(home.resolve(PublishedRuns.FILE),
                ("a = 'RUN'\nb = '" + second + "'\n").replace("RUN", name.toString()));

        final String said =
                assertThrows(BadInputException.class, () -> PublishedRuns.read(home)).getMessage();
        assertTrue(said.contains(reason), said);
    }

    @Test
    @Tag("ci")
    void everyRowOfTheReadmeHasARun() {
        assertEquals(List.of(), Headline.without(PublishedRuns.read(HOME).all()));
        assertEquals(6, Headline.without(List.of()).size());
    }

    @Test
    @Tag("ci")
    void allPublishedRunsAreOfOneCommit() {
        final List<String> commits = PublishedRuns.read(HOME).commits();

        assertEquals(1, commits.size(), "repeat the runs of all but one of " + commits);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "500;   Aeron Cluster | 1000 (1000 to 1000) | 5.45 (4.19 to 7.09) times as fast | etcd",
        "5000;  etcd | 5000 (5000 to 5000) | not clearly different | Aeron Cluster",
        "21800; etcd | 21.8k (21.8k to 21.8k) | 4.00 (3.07 to 5.21) times as slow"
                + " | Aeron Cluster",
    })
    void aRowHasTheBestOtherSystemOfTheLeastFavourableRunAndShowsALossLikeAWin(final int ofEtcd,
            final String theirs, @TempDir final Path results) throws IOException {
        final PageFigures page = summary(run(results, 100, 100), run(results, 1000, ofEtcd),
                run(results, 200, 200));

        assertEquals(List.of(" | 5450 (4190 to 7090) | " + theirs + " |"),
                page.fill(BEGIN + END).lines().filter(line -> line.startsWith("| [commits"))
                        .map(line -> line.replaceFirst(".*?\\]\\(.*?\\)", "")).toList());
    }

    @Test
    @Tag("ci")
    void aTableOfCommitsBeginsWithQuorateAndShowsTheOtherWorkBesideEachSystem(
            @TempDir final Path results) throws IOException {
        final String table = summary(run(results, 100, 100))
                .fill(BEGIN.replace("summary", "run 0") + END);

        assertTrue(table.contains(": |\n| Quorate | 5450 (4190 to 7090) | 1 | - | 12 |"), table);
    }

    private static PageFigures summary(final RecordedRun... runs) {
        final Map<String, RecordedRun> byName = new LinkedHashMap<>();
        Stream.of(runs).forEach(run -> byName.put("run " + byName.size(), run));
        return new PageFigures(new PublishedRuns(byName), PAGE);
    }

    private static RecordedRun run(final Path results, final int ofAeron, final int ofEtcd)
            throws IOException {
        final RunFolder run = RunFolder.create(results, new RunPlan("peers", List.of("peers"),
                Map.of("durability", "fsync", "links", "hosts",
                        "peers", "aeron-cluster-deployed,quorate-deployed,etcd"), 42, List.of()),
                new Environment(Map.of()));
        Files.writeString(run.jmhFile(0), List.of(
                commits("quorate-deployed", 32, "[4900], [5449], [6059]"),
                commits("aeron-cluster-deployed", 32, "[%d], [%<d], [%<d]".formatted(ofAeron)),
                commits("etcd", 32, "[%d], [%<d], [%<d]".formatted(ofEtcd)),
                commits("quorate-deployed", 1024, "[900], [900], [900]")).toString());
        run.finish();
        return RecordedRun.open(run.path());
    }

    @Test
    @Tag("ci")
    void nothingIsCopiedUnlessAllRunsCanBePublished(@TempDir final Path home) throws IOException {
        final RunFolder good = newRun(home, "good");
        good.finish();
        final RunFolder published = newRun(home, "published");
        published.finish();
        final Path recorded = home.resolve(PublishCommand.RECORDED);
        Files.createDirectories(recorded.resolve(published.path().getFileName()));

        Map.of(newRun(home, "unfinished"), "is INCOMPLETE", published, "already exists",
                good, "is named twice").forEach((second, reason) -> {
                    final String said = refusal(home, good, second);
                    assertTrue(said.contains(reason), said);
                    assertFalse(Files.exists(recorded.resolve(good.path().getFileName())), reason);
                });
    }

    private static RunFolder newRun(final Path home, final String name) {
        return RunFolder.create(home.resolve("results"),
                new RunPlan(name, List.of("run"), Map.of(), 42, List.of()),
                Environment.capture(home));
    }

    private static String refusal(final Path home, final RunFolder first, final RunFolder second) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        System.setProperty("quorate.home", home.toString());
        try {
            assertEquals(2, Main.commandLine(out, out).run("publish", first.path().toString(),
                    second.path().toString()), said::toString);
        } finally {
            System.clearProperty("quorate.home");
        }
        return said.toString();
    }

    @Test
    void theReadmeHasNoVerdictOnABar() throws IOException {
        final String readme = Files.readString(HOME.resolve("README.md"));
        assertFalse(readme.contains("wanted") || readme.contains("Bars"), readme);
    }

    /** A result as b527f619 wrote it. */
    private static String commits(final String peer, final int payload, final String forks) {
        return """
                {"benchmark": "io.quorate.peers.Commits", "mode": "thrpt",
                 "params": {"peer": "%s", "payload": "%d", "window": "1024"},
                 "primaryMetric": {"scoreUnit": "ops/s", "rawData": [%s]},
                 "secondaryMetrics": {"noise.others": {"score": 0.12}}}
                """.formatted(peer, payload, forks);
    }
}
