package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that packages form no cycle, and the names of files. */
class StructureTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern TYPE = Pattern.compile("io\\.quorate(\\.[a-z]+)*\\.[A-Z]\\w*");
    private static final int PATH_LENGTH_MAX = 150;
    private static final Pattern REFUSED_BY_WINDOWS = Pattern.compile(
            "(?i)[<>:\"|?*\\\\]|[. ](/|$)|(^|/)(con|prn|aux|nul|com\\d|lpt\\d)([./]|$)");
    private static final String IGNORED_BY_GIT = "results/runs|(.*/)?(target|data|\\.git|\\.idea)";

    static List<String> modules() throws IOException {
        try (Stream<Path> folders = Files.find(ROOT, 2,
                (path, attributes) -> Files.isDirectory(path.resolve("src/main/java/io")))) {
            return folders.map(folder -> ROOT.relativize(folder).toString().replace('\\', '/'))
                    .sorted().toList();
        }
    }

    /** Maven itself allows no cycle between modules. */
    @ParameterizedTest
    @MethodSource("modules")
    void thePackagesOfAModuleFormNoCycle(final String module) throws IOException {
        final Map<String, String> sources = sourcesOf(module);
        final Map<String, Set<String>> uses = new TreeMap<>();
        sources.forEach((type, source) -> {
            final String from = packageOf(type);
            TYPE.matcher(source).results().map(MatchResult::group).filter(sources::containsKey)
                    .map(StructureTest::packageOf)
                    .filter(to -> !to.equals(from) && !isFacadeOf(from, to))
                    .forEach(uses.computeIfAbsent(from, none -> new TreeSet<>())::add);
        });

        // Only a cycle is left once all packages are gone that use nothing or are used by nothing.
        for (int round = uses.size(); round > 0; round--) {
            uses.values().forEach(used -> used.retainAll(uses.keySet()));
            uses.values().removeIf(Set::isEmpty);
            uses.keySet().retainAll(uses.values().stream().flatMap(Set::stream).toList());
        }

        assertEquals(Map.of(), uses, "packages in a cycle, with those that they use");
    }

    /**
     * The API has {@code RaftNode}, which starts a member, in one package with values such as
     * {@code Outcome}, which the member needs. {@code Simulation} and {@code Fault} are alike.
     */
    private static boolean isFacadeOf(final String api, final String machinery) {
        return api.matches("io.quorate.(node|sim)")
                && machinery.startsWith(api.replace("quorate.", "quorate.internal.") + ".");
    }

    @Test
    void theCheckerKnowsNothingOfWhatItChecks() throws IOException {
        assertEquals(List.of(), sourcesOf("extensions/simulator").entrySet().stream()
                .filter(source -> source.getKey().startsWith("io.quorate.check."))
                .flatMap(source -> source.getValue().lines())
                .filter(line -> line.matches("import (?!(static )?(java|io.quorate.check)).*"))
                .toList());
    }

    /** Git for Windows allows 259 characters with the clone's own folder, and ignores case. */
    @Test
    void everyPathFitsIntoACloneOnWindows() {
        final Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

        assertEquals(List.of(), pathsIn("")
                .filter(path -> path.length() > PATH_LENGTH_MAX || !seen.add(path)
                        || REFUSED_BY_WINDOWS.matcher(path).find())
                .toList(), "give these files shorter, plainer or more distinct names");
    }

    private static Stream<String> pathsIn(final String folder) {
        return Stream.of(ROOT.resolve(folder).toFile().list()).map(name -> folder + name)
                .filter(path -> !path.matches(IGNORED_BY_GIT))
                .flatMap(path -> Files.isDirectory(ROOT.resolve(path)) ? pathsIn(path + "/")
                        : Stream.of(path));
    }

    private static String packageOf(final String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    /** Returns the main sources by the names of their types, without the lines of comments. */
    private static Map<String, String> sourcesOf(final String module) throws IOException {
        final Path java = ROOT.resolve(module).resolve("src/main/java");
        final Map<String, String> sources = new TreeMap<>();
        try (Stream<Path> files = Files.walk(java)) {
            for (final Path file : files.filter(path -> path.toString().matches(".*[A-Z]\\w*.java"))
                    .toList()) {
                sources.put(java.relativize(file).toString().replace(".java", "")
                        .replace(File.separatorChar, '.'),
                        Files.readString(file).replaceAll("(?m)^ */?\\*.*", ""));
            }
        }
        return sources;
    }
}
