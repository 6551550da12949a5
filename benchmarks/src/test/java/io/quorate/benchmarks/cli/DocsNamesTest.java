package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages that explain the design name only what is in the code. */
class DocsNamesTest {
    private static final Path HOME = Path.of("..");
    private static final List<String> PAGES =
            List.of("architecture.md", "formats.md", "testing.md");
    private static final List<String> MODULES = List.of("consensus-core", "transport-aeron",
            "transport-tcp",
            "storage-chronicle", "server", "extensions", "benchmarks");
    /** A name in code font, such as {@code SegmentPool} or {@code NodeAgent.doWork}. */
    private static final Pattern NAME = Pattern.compile("`([A-Z][a-z]+[A-Za-z]*)[.a-zA-Z]*`");
    private static final Pattern WORD = Pattern.compile("[A-Z][A-Za-z]+");

    @Test
    void thePagesOnTheDesignNameNoClassThatIsGone() throws IOException {
        final Set<String> named = new TreeSet<>();
        for (final String page : PAGES) {
            final Set<String> ofPage = words(NAME, HOME.resolve("docs/internals").resolve(page));
            assertTrue(ofPage.size() > 10, "only " + ofPage + " were found in " + page);
            named.addAll(ofPage);
        }
        for (final String module : MODULES) {
            try (Stream<Path> sources = Files.walk(HOME.resolve(module))) {
                for (final Path source : sources.filter(file -> file.toString().endsWith(".java"))
                        .toList()) {
                    named.removeAll(words(WORD, source));
                }
            }
        }
        assertEquals(Set.of(), named, "names that no source has");
    }

    private static Set<String> words(final Pattern pattern, final Path file) throws IOException {
        return pattern.matcher(Files.readString(file)).results()
                .map((final MatchResult found) -> found.group(found.groupCount()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
