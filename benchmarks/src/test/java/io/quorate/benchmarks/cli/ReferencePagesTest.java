package io.quorate.benchmarks.cli;

import static io.quorate.benchmarks.cli.GeneratedTables.code;
import static io.quorate.benchmarks.cli.GeneratedTables.comments;
import static io.quorate.benchmarks.cli.GeneratedTables.table;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.internal.node.config.Setting;
import io.quorate.internal.node.config.Settings;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import io.quorate.server.Http;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.monitoring.MonitoringServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generates the tables of docs/reference from the code, and fails if a page has other ones. It is
 * in this module because only this one sees settings, parameters, metrics and exit codes alike.
 */
class ReferencePagesTest {
    private static final Path PAGES = Path.of("../docs/reference");
    private static final Path SERVER = Path.of("../server/src/main/java/io/quorate/server");
    private static final Path AERON_OPTIONS = Path.of("../transport-aeron/src/main/java",
            "io/quorate/internal/aeron/driver/AeronOptions.java");
    private static final Path PRESETS = Path.of("src/main/resources/io/quorate/benchmarks/presets");
    private static final int NAMED_BENCHMARKS_MAX = 3;

    /** A marker names the keys of its table; {@code check.*} stands for all with that prefix. */
    @Test
    void theSettingsAreThoseOfTheCodeAndEachHasOneRow() throws IOException {
        final List<Setting<?>> shown = new ArrayList<>();
        final String aeronKey = "private static final String \\w+ = \"(aeron\\.[\\w.-]+)\"";
        final Map<String, String> aeron = comments(AERON_OPTIONS, aeronKey);
        assertEquals(Pattern.compile(aeronKey).matcher(Files.readString(AERON_OPTIONS)).results()
                .count(), aeron.size(), "each key of " + AERON_OPTIONS + " needs Javadoc");

        GeneratedTables.check(PAGES.resolve("settings.md"), Map.of(
                "settings", keys -> {
                    final List<Setting<?>> rows =
                            keys.stream().flatMap(ReferencePagesTest::settingsOf).toList();
                    shown.addAll(rows);
                    return table("Key | Range | Default | Description",
                            rows.stream().map(ReferencePagesTest::settingRow));
                },
                "aeron-settings", none -> table("Key | Description", aeron.keySet().stream()
                        .map(key -> List.of(code("transport." + key), aeron.get(key))))));

        assertEquals(List.of(), Settings.ALL.stream()
                .filter(setting -> shown.stream().filter(setting::equals).count() != 1)
                .map(Setting::key).toList(), "name each of these in one marker of settings.md");
    }

    private static List<String> settingRow(final Setting<?> setting) {
        return List.of(code(setting.key()), setting.range(), code(setting.defaultText()),
                setting.meaning());
    }

    private static Stream<Setting<?>> settingsOf(final String key) {
        final List<Setting<?>> found = Settings.ALL.stream().filter(setting ->
                setting.key().matches(key.replace(".", "\\.").replace("*", ".*"))).toList();
        assertTrue(!found.isEmpty(), "a marker of settings.md names " + key + ", which is gone");
        return found.stream();
    }

    @Test
    void theParametersAndPresetsAreThoseOfTheCode() throws IOException {
        final Map<String, String> meanings = meaningsOfParameters();

        GeneratedTables.check(PAGES.resolve("parameters-and-run-files.md"), Map.of(
                "parameters", none -> table("Parameter | Meaning | Benchmarks",
                        BenchmarkCatalogue.paramNames().stream()
                                .filter(name -> MemberSettings.keyOf(name).isEmpty())
                                .map(name -> parameterRow(name, meanings.get(name)))),
                "presets", names ->
                        table("Preset | Heartbeat | Election timeout | What it stands for",
                        names.stream().map(ReferencePagesTest::presetRow))));
    }

    /**
     * Returns the Javadoc of each {@code @Param} field. If several fields of one name have any, the
     * outermost package counts, and in it the first class by name.
     */
    private static Map<String, String> meaningsOfParameters() throws IOException {
        final Map<String, String> meanings = new HashMap<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (final Path file : files.filter(Files::isRegularFile).sorted(Comparator
                    .comparingInt(Path::getNameCount).thenComparing(Path::toString)).toList()) {
                comments(file, "@Param\\([^;]*\\s(\\w+);").forEach((field, text) -> meanings
                        .putIfAbsent(JmhParamsConverter.nameOf("", field), text));
            }
        }
        return meanings;
    }

    private static List<String> parameterRow(final String name, final String meaning) {
        assertNotNull(meaning, "say in the Javadoc of a @Param field what " + name + " means");
        final List<String> benchmarks = BenchmarkCatalogue.matching(List.of(), List.of()).stream()
                .filter(each -> BenchmarkCatalogue.defaults(each).containsKey(name))
                .map(each -> BenchmarkCatalogue.shortName(each).replaceFirst("\\..*", ""))
                .distinct().sorted().toList();
        return List.of(code(name), meaning,
                benchmarks.size() > NAMED_BENCHMARKS_MAX ? "many" : String.join(", ", benchmarks));
    }

    private static List<String> presetRow(final String name) {
        try {
            final String file = Files.readString(PRESETS.resolve(name + ".toml"));
            return List.of(code(name), found("heartbeat = \"(.*)\"", file),
                    found("election-timeout = \"(.*)\"", file), found("(?m)^# (.*)", file));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String found(final String regex, final String text) {
        final String all = Pattern.compile(regex).matcher(text).results()
                .map(match -> match.group(1)).collect(Collectors.joining(" "));
        assertTrue(!all.isEmpty(), regex + " is not in " + text);
        return all;
    }

    @Test
    void theMetricsAndExitCodesAreThoseOfTheCode(@TempDir final Path directory) throws IOException {
        final NodeConfig config = NodeConfig.builder()
                .cluster(ThreadLocalRandom.current().nextLong(1, 1L << 42)).self(1).member(1, "")
                .member(2, "").transport("loopback").bootstrap(true).directory(directory)
                .storage("mapped", Durability.PAGE_CACHE).set("segment", "2MiB")
                .threading(Threading.INLINE).build();
        final int port = FreePorts.find(1).get(0);
        try (RaftNode node = RaftNode.launch(config, new KeyValueStore());
                MonitoringServer server = new MonitoringServer("127.0.0.1:" + port)) {
            server.watch(config, List.of(node));
            final String scraped = Http.get(port, "/metrics").body();
            final Predicate<String> isOfAnyMember = name -> node.metrics().list().stream()
                    .anyMatch(metric -> name.matches(metric.name().replace('.', '_')
                            + "(_" + metric.unit() + ")?(_total)?"));
            final String exitCodes = exitCodes();
            final String clientExitCodes = clientExitCodes();

            GeneratedTables.check(PAGES.resolve("metrics-and-exit-codes.md"), Map.of(
                    "metrics", none -> metrics(scraped, isOfAnyMember),
                    "server-metrics", none -> metrics(scraped, isOfAnyMember.negate()),
                    "exit-codes", none -> exitCodes,
                    "client-exit-codes", none -> clientExitCodes));
        }
    }

    private static String metrics(final String scraped, final Predicate<String> isWanted) {
        final List<List<String>> rows = Pattern.compile("# TYPE (\\w+) (\\w+)\n# HELP \\w+ (.*)")
                .matcher(scraped).results().filter(family -> isWanted.test(family.group(1)))
                .map(family -> List.of(code(family.group(1).replaceFirst("^quorate_", "")),
                        family.group(2), family.group(3) + labels(family.group(1), scraped)))
                .toList();
        assertTrue(rows.size() > 5, scraped);
        return table("Metric | Type | Meaning", rows.stream());
    }

    /** Describes a metric's own labels. A single value is only an example, and is left out. */
    private static String labels(final String metric, final String scraped) {
        final Map<String, List<String>> values = new LinkedHashMap<>();
        scraped.lines().filter(line -> line.startsWith(metric + "{"))
                .flatMap(line -> Pattern.compile("(\\w+)=\"([^\"]*)\"").matcher(line).results())
                .forEach(label -> values.computeIfAbsent(label.group(1), key -> new ArrayList<>())
                        .add(code(label.group(2))));
        values.keySet().removeAll(List.of("group", "member"));
        return values.entrySet().stream().map(label -> label.getValue().size() == 1
                ? " It has the label " + code(label.getKey()) + "."
                : " The label " + code(label.getKey()) + " is one of "
                        + String.join(", ", label.getValue()) + ".")
                .collect(Collectors.joining());
    }

    private static String exitCodes() throws IOException {
        final Map<String, String> meanings = comments(SERVER.resolve("cli/ExitCode.java"),
                "public static final int \\w+ = (\\d+);");
        assertEquals(ExitCode.class.getFields().length, meanings.size(), "each code needs Javadoc");
        return table("Code | Meaning",
                meanings.keySet().stream().map(number -> List.of(number, meanings.get(number))));
    }

    private static String clientExitCodes() throws IOException {
        final Map<String, String> meanings =
                comments(SERVER.resolve("cli/CommandFailureCode.java"), "([A-Z_]+)\\(");
        assertEquals(CommandFailureCode.values().length, meanings.size(), "each needs Javadoc");
        return table("Code | `error` in JSON | Meaning", Stream.of(CommandFailureCode.values())
                .map(failure -> List.of(Integer.toString(failure.exitCode()),
                        code(ParameterLabels.of(failure)), meanings.get(failure.name()))));
    }
}
