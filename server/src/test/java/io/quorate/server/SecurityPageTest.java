package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests that back the promises of docs/operate/security.md exist. */
class SecurityPageTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern TEST = Pattern.compile("`(\\w+)#(\\w+)`");
    private static final List<String> MODULES =
            List.of("consensus-core", "transport-aeron", "transport-tcp", "server", "benchmarks");

    private static String page() throws IOException {
        return Files.readString(ROOT.resolve("docs/operate/security.md"));
    }

    @Test
    void eachPromiseNamesATestThatExists() throws IOException {
        final Map<String, Path> sources = new HashMap<>();
        for (final String module : MODULES) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module))) {
                files.forEach(file -> sources.put(file.getFileName().toString(), file));
            }
        }
        final List<String> rows = page().lines()
                .dropWhile(line -> !line.equals("## What is protected")).skip(1)
                .takeWhile(line -> !line.startsWith("#")).filter(line -> line.startsWith("- "))
                .toList();

        assertTrue(rows.size() >= 10, "the list has " + rows.size() + " items");
        for (final String row : rows) {
            final List<MatchResult> named = TEST.matcher(row).results().toList();
            assertFalse(named.isEmpty(), row);
            for (final MatchResult test : named) {
                final Path source = sources.get(test.group(1) + ".java");
                assertTrue(source != null
                        && Files.readString(source).contains("void " + test.group(2) + "("), row);
            }
        }
    }
}
