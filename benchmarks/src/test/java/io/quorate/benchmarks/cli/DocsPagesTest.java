package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The links of the manual lead somewhere. */
class DocsPagesTest {
    private static final Path HOME = Path.of("..");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)#?([^)]*)\\)");

    @Test
    void eachLinkLeadsToAFileAndAHeadingThatExist() throws IOException {
        final List<String> broken = new ArrayList<>();
        for (final String folder : List.of(".", "docs", "docs/authors", "consensus-core",
                "results")) {
            for (final Path page : pages(folder)) {
                for (final MatchResult link : LINK.matcher(Files.readString(page)).results()
                        .toList()) {
                    final Path target =
                            link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                    if (!Files.exists(target) || !hasAnchor(target, link.group(2))) {
                        broken.add(page.getFileName() + ": " + link.group());
                    }
                }
            }
        }
        assertEquals("", String.join("\n", broken));
    }

    private static boolean hasAnchor(final Path page, final String anchor) throws IOException {
        return anchor.isEmpty() || Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(heading -> heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip()
                        .replace(' ', '-'))
                .anyMatch(anchor::equals);
    }

    private static List<Path> pages(final String folder) throws IOException {
        try (Stream<Path> files = Files.list(HOME.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }
}
