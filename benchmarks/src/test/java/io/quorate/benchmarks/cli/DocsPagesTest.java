package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The links of the manual lead somewhere, in the repository and in the server's archive. */
class DocsPagesTest {
    private static final Path HOME = Path.of("..");
    /** A link or a picture in Markdown or HTML: its file, and its anchor. */
    private static final Pattern LINK = Pattern.compile(
            "(?:]\\(|\\b(?:href|src|srcset)=\")(?!https?:)([^)\"#]*)#?([^)\"]*)[)\"]");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern PAGE_NAME = Pattern.compile("\\bdocs/[\\w/-]+\\.md");
    private static final Pattern PAGE_AND_HEADING =
            Pattern.compile("(" + PAGE_NAME + ")#?([\\w-]*)");

    @Test
    void eachLinkLeadsToAFileAndAHeadingThatExist() throws IOException {
        final List<Path> pages = new ArrayList<>(pages("docs", Integer.MAX_VALUE));
        for (final String folder : List.of(".", "consensus-core", "results")) {
            pages.addAll(pages(folder, 1));
        }

        assertEquals("", brokenLinks(pages, UnaryOperator.identity()));
    }

    @Test
    void eachLinkInTheArchiveLeadsToAFileOfTheArchive() throws Exception {
        final Map<Path, Path> sources = ServerArchiveFiles.sources(HOME.resolve("server"));
        final List<Path> pages = sources.keySet().stream().filter(DocsPagesTest::isPage).toList();

        assertTrue(pages.containsAll(List.of(Path.of("README.md"), Path.of("docs/concepts.md"))));
        assertEquals("", brokenLinks(pages, sources::get));
    }

    @Test
    void eachPageThatTheArchiveNamesIsInItOrIsSaidToBeInTheRepository() throws Exception {
        final Map<Path, Path> sources = ServerArchiveFiles.sources(HOME.resolve("server"));
        final List<String> missing = new ArrayList<>();
        for (final Path source : sources.values()) {
            for (final String line : Files.readAllLines(source)) {
                PAGE_NAME.matcher(line).results().map(MatchResult::group)
                        .filter(page -> !sources.containsKey(Path.of(page)))
                        .filter(page -> !line.contains("source repository")
                                || !Files.exists(HOME.resolve(page)))
                        .forEach(page -> missing.add(source + ": " + page));
            }
        }

        assertEquals("", String.join("\n", missing));
    }

    @Test
    void eachPageThatAMessageOrACommentNamesExistsWithItsHeading() throws IOException {
        final List<String> missing = new ArrayList<>();
        for (final Path source : sources()) {
            for (final MatchResult name : PAGE_AND_HEADING
                    .matcher(Files.readString(source, StandardCharsets.ISO_8859_1)).results()
                    .toList()) {
                final Path page = HOME.resolve(name.group(1));
                if (!Files.exists(page) || !hasAnchor(page, name.group(2))) {
                    missing.add(source + ": " + name.group());
                }
            }
        }

        assertEquals("", String.join("\n", missing));
    }

    /** Returns the project's own files, without what builds and runs have written. */
    private static List<Path> sources() throws IOException {
        final List<Path> sources = new ArrayList<>();
        Files.walkFileTree(HOME, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path folder,
                    final BasicFileAttributes attributes) {
                return folder.getFileName().toString().matches("target|data|\\.git|runs|recorded")
                        ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes of) {
                if (of.isRegularFile() && !file.toString().endsWith(".zip")) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }

    @Test
    void aMissingFileOrHeadingIsFound(@TempDir final Path folder) throws IOException {
        final Path page = Files.writeString(folder.resolve("A.md"), """
                # It's `here`
                <a id="marked"></a> [a](#its-here) [b](A.md#marked) [c](https://example.org)
                [d](B.md) [e](#comment) <img src="f.png">
                ```
                # comment
                ```
                """);

        assertEquals(page + ": ](B.md)\n" + page + ": ](#comment)\n" + page + ": src=\"f.png\"",
                brokenLinks(List.of(page), UnaryOperator.identity()));
    }

    /** @param sourceOf finds the file that a path means; returns null if there is none */
    private static String brokenLinks(final List<Path> pages, final UnaryOperator<Path> sourceOf)
            throws IOException {
        final List<String> broken = new ArrayList<>();
        for (final Path page : pages) {
            for (final MatchResult link : LINK.matcher(prose(sourceOf.apply(page))).results()
                    .toList()) {
                final Path target = sourceOf.apply(link.group(1).isEmpty() ? page
                        : page.resolveSibling(link.group(1)).normalize());
                if (target == null || !Files.exists(target) || !hasAnchor(target, link.group(2))) {
                    broken.add(page + ": " + link.group());
                }
            }
        }
        return String.join("\n", broken);
    }

    private static boolean hasAnchor(final Path page, final String anchor) throws IOException {
        return anchor.isEmpty() || prose(page).lines()
                .anyMatch(line -> line.contains("<a id=\"" + anchor + "\">")
                        || line.startsWith("#") && anchorOf(line).equals(anchor));
    }

    private static String anchorOf(final String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip()
                .replace(' ', '-');
    }

    /** The page without its blocks of code, in which nothing is a link or a heading. */
    private static String prose(final Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<Path> pages(final String folder, final int depth) throws IOException {
        try (Stream<Path> files = Files.walk(HOME.resolve(folder), depth)) {
            return files.filter(DocsPagesTest::isPage).toList();
        }
    }

    private static boolean isPage(final Path file) {
        return file.toString().endsWith(".md");
    }
}
