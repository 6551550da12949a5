package io.quorate.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeConfig;
import io.quorate.node.ReadLevel;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Json;
import io.quorate.server.cli.Printable;
import io.quorate.server.cli.StandardOutput;
import io.quorate.server.client.ClusterAccess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Random keys and values pass through every verb unchanged. Here a char stands for one byte. */
@Timeout(600)
class ArgumentsAreDataTest {
    @TempDir
    private static Path directory;
    private static Path file;
    private static RunningMember member;
    private static QuorateClient library;

    @BeforeAll
    static void start() throws IOException {
        file = Run.fileOfOneMember(directory);
        member = RunningMember.ofOneGroup(NodeConfig.load(file));
        library = new ClusterAccess(file, Duration.ofMinutes(1)).connect();
    }

    @AfterAll
    static void stop() {
        library.close();
        member.close();
    }

    @Test
    void everyVerbOfTheStoreReadsBackWhatWasWritten() throws IOException {
        for (int seed = 1; seed <= 3; seed++) {
            roundTrip(new AwkwardData(seed));
        }
    }

    @Test
    @Tag("long")
    void soTheyDoWithManySeeds() throws IOException {
        for (int seed = 4; seed <= 150; seed++) {
            roundTrip(new AwkwardData(seed));
        }
    }

    private static void roundTrip(final AwkwardData random) throws IOException {
        final String key = random.next(text -> !text.isEmpty());
        final String first = random.next();
        final String value = random.next();
        succeed("put", key, first);
        assertEquals(first, stored(key));
        assertEquals(first + "\n", succeed("get", key));
        succeed("cas", key, first, value);

        final Run mismatch = run("cas --json", key, first);
        assertEquals(List.of(key, value), keyAndValue(mismatch.out()));
        assertEquals("quorate: the value is " + Printable.line(bytes(value)) + "\n",
                mismatch.err());
        assertListed(key);
        assertWatched(key, value);

        succeed("delete", key);
        assertEquals(null, stored(key));
    }

    private static void assertListed(final String key) throws IOException {
        assertEquals(List.of(key), succeed("list", key).lines().map(AwkwardData::unquote).toList());
        final JsonNode list = json(succeed("list --json", key));
        assertEquals(key, decode(list.at("/keys/0"), list.at("/keysBase64/0")));
    }

    private static void assertWatched(final String key, final String value) throws IOException {
        final List<String> lines = succeed("watch --limit 2", key).lines().toList();
        assertEquals(2, lines.size(), lines.toString());
        assertEquals(List.of("put", key, value),
                Stream.of(lines.get(1).split(" ", 4)).skip(1).map(AwkwardData::unquote).toList());
        assertEquals(List.of(key, value),
                keyAndValue(succeed("watch --limit 2 --json", key).lines().toList().get(1)));
    }

    @Test
    void aBinaryPrefixIsWatchedAloneAndCanBeResumed() {
        final List<String> keys = List.of("p\376", "p\377");
        keys.forEach(key -> library.submit(KeyValue.put(bytes(key), bytes("v"))).join());
        final List<String> state = succeed("watch --limit 2", "p\376").lines().toList();
        library.submit(KeyValue.delete(bytes("p\377"))).join();
        library.submit(KeyValue.delete(bytes("p\376"))).join();

        assertEquals("0 state 1", state.get(0));
        final String resumed =
                succeed("watch --limit 1 --from " + state.get(1).split(" ", 2)[0], "p\376");
        assertTrue(resumed.endsWith(" delete $'p\\xfe'\n"), resumed);
    }

    @Test
    void base64CarriesZeroBytes() {
        succeed("put --base64", "AP8=", "/wAK");
        assertEquals("\377\0\n", stored("\0\377"));
        succeed("delete --base64", "AP8=");
        assertEquals(ExitCode.BAD_INPUT, run("get --base64", "not Base64").code());
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"lock", "lead"})
    void aGuardedCommandGetsItsArgumentsAndTheLocksName(final String verb) throws IOException {
        final AwkwardData random = new AwkwardData(verb.hashCode());
        final List<String> data = IntStream.range(0, 100)
                .mapToObj(i -> random.next(text -> text.matches("\\p{ASCII}*")))    // in any locale
                .toList();
        final Path seen = directory.resolve(verb);
        final String name = "-h\n@pom.xml";

        succeed(verb + " --session 1m", Stream.concat(Stream.of(name, "sh", "-c",
                "printf '%s\\0' \"$QUORATE_LOCK\" \"$@\" > \"$0\"", seen.toString()), data.stream())
                .toArray(String[]::new));

        assertEquals(name + "\0" + String.join("\0", data) + "\0",
                Files.readString(seen, StandardCharsets.ISO_8859_1));
    }

    @Test
    @Tag("ci")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void bytesThatTheJvmHasLostAreRefused() throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(
                List.of("sh", "-c", "exec \"$@\" lost \"$(printf 'a\\377')\"", "sh"));
        command.addAll(Run.command(List.of("-XX:TieredStopAtLevel=1"), "client", file.toString(),
                "put"));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C.UTF-8");

        final Process process = builder.start();
        final String said = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertEquals(ExitCode.BAD_INPUT, process.waitFor(), said);
        assertTrue(said.contains("--base64"), said);
        assertEquals(null, stored("lost"));
    }

    private static Run run(final String verbAndOptions, final String... data) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final StringWriter err = new StringWriter();
        final List<String> arguments = new ArrayList<>(List.of("client", file.toString()));
        final boolean isText = Stream.of(data).allMatch(next -> Json.isText(bytes(next)));
        arguments.addAll(List.of((verbAndOptions + (isText ? "" : " --base64") + " --timeout 1m --")
                .split(" ")));
        Stream.of(data).map(next -> isText ? AwkwardData.asArgument(next)
                : Base64.getEncoder().encodeToString(bytes(next))).forEach(arguments::add);
        final int code = Main.run(new StandardOutput(new PrintStream(out, true, UTF_8),
                () -> false), new PrintWriter(err, true), arguments.toArray(String[]::new));
        assertFalse(!verbAndOptions.equals("get") && out.toString(UTF_8).lines()
                .anyMatch(AwkwardData::hasControlCode), out.toString(UTF_8));
        return new Run(code, out.toString(ISO_8859_1), err.toString());
    }

    private static String succeed(final String verbAndOptions, final String... data) {
        final Run run = run(verbAndOptions, data);
        assertEquals(0, run.code(), verbAndOptions + List.of(data) + run);
        return run.out();
    }

    private static String stored(final String key) {
        final byte[] value = KeyValue.value(
                library.read(ReadLevel.LINEARIZABLE, KeyValue.get(bytes(key))).join().bytes());
        return value == null ? null : new String(value, ISO_8859_1);
    }

    private static List<String> keyAndValue(final String line) throws IOException {
        final JsonNode object = json(line);
        return Stream.of("key", "value")
                .map(name -> decode(object.path(name), object.path(name + "Base64"))).toList();
    }

    private static String decode(final JsonNode text, final JsonNode base64) {
        return new String(base64.isMissingNode() ? text.stringValue().getBytes(UTF_8)
                : Base64.getDecoder().decode(base64.stringValue()), ISO_8859_1);
    }

    private static JsonNode json(final String line) throws IOException {
        return new ObjectMapper().readTree(bytes(line));
    }

    private static byte[] bytes(final String data) {
        return data.getBytes(ISO_8859_1);
    }
}
