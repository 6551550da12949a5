package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks or renews the tables of a page that are made from the code. Such a table stands between
 * {@code <!-- generated: NAME ARGUMENT... -->} and {@code <!-- end -->}.
 */
final class GeneratedTables {
    private static final String RENEW = "mvn -q test -pl benchmarks -am -Dtest=ReferencePagesTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dquorate.record=true";
    private static final Pattern TABLE =
            Pattern.compile("(?s)(<!-- generated: (\\S+) ([^>]*)-->\n).*?(<!-- end -->)");
    /** A Javadoc comment, up to the declaration that follows it. */
    private static final Pattern JAVADOC = Pattern.compile("(?s)/\\*\\*(.*?)\\*/\\s*");

    private GeneratedTables() {
    }

    /**
     * Fails if a table of the page is stale or missing. With {@code -Dquorate.record=true}, it
     * first renews the tables.
     *
     * @param tables for each name in a marker, makes the table from the marker's arguments
     */
    static void check(final Path page, final Map<String, Function<List<String>, String>> tables)
            throws IOException {
        final String text = Files.readString(page);
        final Set<String> marked = TABLE.matcher(text).results().map(found -> found.group(2))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(new TreeSet<>(tables.keySet()), marked, "the markers of " + page);

        final String fresh = TABLE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                found.group(1) + "\n" + tables.get(found.group(2))
                        .apply(List.of(found.group(3).strip().split("\\s+", -1))) + "\n"
                        + found.group(4)));
        if (Boolean.getBoolean("quorate.record")) {
            Files.writeString(page, fresh);
        } else if (!fresh.equals(text)) {
            throw new AssertionError(page + " is stale; renew it with: " + RENEW);
        }
    }

    /** Returns a table in Markdown, whose {@code heading} has the form {@code A | B}. */
    static String table(final String heading, final Stream<List<String>> rows) {
        return "| " + heading + " |\n|" + "---|".repeat(heading.split("\\|", -1).length) + "\n"
                + rows.map(cells -> cells.stream().map(cell -> cell.replace("|", "\\|"))
                        .collect(Collectors.joining(" | ", "| ", " |\n")))
                        .collect(Collectors.joining());
    }

    static String code(final String text) {
        return text == null ? "" : "`" + text + "`";
    }

    /**
     * Returns the Javadoc of some declarations in a source file, as Markdown and in their order.
     *
     * @param declaration a regular expression that matches from the start of a declaration; its
     *                    first group becomes the key
     */
    static Map<String, String> comments(final Path source, final String declaration)
            throws IOException {
        final String text = Files.readString(source);
        final Matcher declared = Pattern.compile(declaration).matcher(text);
        final Map<String, String> comments = new LinkedHashMap<>();
        JAVADOC.matcher(text).results().forEach(found -> {
            if (declared.region(found.end(), text.length()).lookingAt()) {
                comments.put(declared.group(1), found.group(1).replaceAll("\\s*\n\\s*\\*?", "")
                        .replaceAll("\\{@(?:code|link) ([^}]*)}", "`$1`").strip());
            }
        });
        return comments;
    }
}
