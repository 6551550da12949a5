package io.quorate.results.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.Json;
import io.quorate.results.host.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual names everything that a run's folder holds. */
class RunFilesPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/parameters-and-run-files.md");

    private final String page = read(PAGE);

    @TempDir
    private Path results;

    @Test
    void everyColumnIsDocumented() {
        TrialCsvFormat.columns().forEach(this::assertDocumented);
    }

    @Test
    void everyKeyOfARunIsDocumented() {
        final RunFolder run = new Runs(results).start("quick");
        run.finish();
        Json.tree(run.path().resolve("run.json")).propertyNames().forEach(this::assertDocumented);
    }

    @Test
    void everySectionOfAnEnvironmentIsDocumented() {
        Environment.capture(results, Map.of()).sections().keySet().forEach(this::assertDocumented);
    }

    @Test
    void everyFileIsDocumented() throws IOException {
        final RunFolder run = new Runs(results).start("quick");
        new Runs(results).failovers(run, Map.of(), 1, 1, 40);
        run.finish();
        try (Stream<Path> files = Files.list(run.path())) {
            files.filter(Files::isRegularFile)
                    .forEach(file -> assertDocumented(file.getFileName().toString()));
        }
    }

    private void assertDocumented(final String name) {
        assertTrue(page.contains("`" + name + "`"), name + " is not in " + PAGE);
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
