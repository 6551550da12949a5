package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Idle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings files as people type and save them. */
class SettingsFileTest {
    private static final String NODE = "cluster.id = 1\nmember.1 = localhost:9001\n";
    private static final String HOME = System.getProperty("user.home");

    @TempDir
    private Path folder;

    private Path write(final byte[] bytes) {
        try {
            return Files.write(folder.resolve("node.properties"), bytes);
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }

    private NodeConfig load(final String text) {
        return NodeConfig.load(write(text.getBytes(StandardCharsets.UTF_8)));
    }

    private String directory(final String text) {
        return load(NODE + "directory = " + text).disk().directory().toString();
    }

    private String refusal(final String text) {
        return assertThrows(ConfigException.class, () -> load(text)).getMessage();
    }

    /** Makes what a member leaves in its directory. */
    private Path begun(final String name) throws IOException {
        final Path directory = Files.createDirectories(folder.resolve(name));
        Files.createFile(directory.resolve("hard-state"));
        return directory;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "/data   # the fast disk      | /data",
        "/data\t# the fast disk       | /data",
        "/data ## the fast disk       | /data",
        "/data#1                      | /data#1",
        "\"/data\"                    | /data",
        "'/data'  # the fast disk     | /data",
        "\"/disk #1/data\"            | /disk #1/data",
        "/disk \\#1/data              | /disk #1/data",
        "/my disk/data                | /my disk/data",
        "~/data                       | HOME/data",
        "${here}/data                 | HERE/data",
        "\"~/data\"                   | HOME/data",
        "${user.home}/data            | HOME/data",
        "/data/~old                   | /data/~old",
        "/data/\\$x                   | /data/$x",
        "/d\\u00e4ta                  | /d\u00e4ta",
    })
    void aPathIsReadAsItIsMeant(final String text, final String meant) {
        assertEquals(Path.of(meant.replace("HOME", HOME).replace("HERE", folder.toString())),
                Path.of(directory(text)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "/data #1                | put a space after the # of a comment, or put quotes",
        "#data                   | put a space after the # of a comment, or put quotes",
        "# our disk              | is empty",
        "/data ; our disk        | begin the comment with #",
        "/data // our disk       | begin the comment with #",
        "/data;                  | ends in ;",
        "/data,                  | ends in ,",
        "\"/data                 | has no closing quote",
        "/data\"                 | no opening quote",
        "\"/data\"/x             | after its closing quote",
        "\u201C/data\u201D       | typographic quotes",
        "~anna/data              | another user's home directory",
        "${NO_SUCH_VARIABLE}/x   | variable is unset or empty",
        "$NO_SUCH_VARIABLE/x     | variable is unset or empty",
        "${}/data                | variable is unset or empty",
        "${DATA/1                | as ${NAME}",
        "$(pwd)/data             | write the value itself",
        "%APPDATA%/x             | as ${NAME}",
        "C:\\quorate\\data       | write the backslash twice",
        "\\data                  | write the backslash twice",
        "/da\u200Bta             | U+200B",
        "file:///data            | write only the path",
    })
    void aPathThatMayMeanAnotherIsRefusedWithItsLine(final String text, final String cause) {
        final String said = refusal(NODE + "directory = " + text);
        assertTrue(said.startsWith(folder.resolve("node.properties") + ": line 3: directory"),
                said);
        assertTrue(said.contains(cause), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:\\\\quorate\\\\data", "C:/quorate/data", "data\\\\1"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX paths")
    void aPathOfWindowsIsRefusedOnOtherHosts(final String text) {
        assertTrue(refusal(NODE + "directory = " + text).contains("Windows path"));
    }

    @Test
    void wordsMayBeWrittenInCapitals() {
        final NodeConfig config = load(NODE + "directory = d\nbootstrap = TRUE\nidle = Spin\n");
        assertTrue(config.disk().isBootstrap());
        assertEquals(Idle.SPIN, config.idle());
    }

    @Test
    void aCommentBehindAnyValueIsLeftOut() {
        final NodeConfig config = load("""
                cluster.id = 7 # ours
                member.1 = localhost:9001 #here
                directory = d
                heartbeat = "10ms"   # often
                """);
        assertEquals(7, config.clusterId());
        assertEquals("localhost:9001", config.members().get(0).address());
        assertEquals(10_000_000, config.timing().heartbeatNs());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX paths")
    void aMemberInADirectoryNamedLikeTheTextIsNotPassedOver() throws IOException {
        final Path named = begun("data # our disk");
        final Path meant = folder.resolve("data");
        final String said = refusal(NODE + "directory = " + named);
        assertTrue(said.contains("line 3: ") && said.contains(named + ", which contains"), said);
        assertEquals(named.toString(), directory('"' + named.toString() + '"'));
        assertEquals(meant.toString(), directory('"' + meant.toString() + '"'));
    }

    @Test
    void aNonBreakingSpaceSeparatesWords() {
        assertEquals(Set.of(2), load(NODE + "member.id = 1\ndirectory = d\n"
                + "member.2\u00A0=\u00A0localhost:9002\u00A0observer").roles().observers());
    }

    @Test
    void aByteOrderMarkIsLeftOut() {
        assertEquals(Path.of("/d\u00e4ta"),
                load("\uFEFF" + NODE + "directory = /d\u00e4ta\n").disk().directory());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE", "UTF-32"})
    void aFileInAWiderEncodingIsRefused(final Charset charset) {
        final Path file = write((NODE + "directory = /data\n").getBytes(charset));
        assertEquals(file + ": line 1 is not UTF-8 text; save the file as UTF-8",
                assertThrows(ConfigException.class, () -> NodeConfig.load(file)).getMessage());
    }

    @Test
    void aFileMayHaveOneMebibyte() {
        final String start = NODE + "directory = d\n#";
        final String longest = start + " ".repeat((1 << 20) - start.length());
        assertEquals(1, load(longest).clusterId());
        assertTrue(refusal(longest + " ").contains("is larger than 1 MiB"));
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "k", "${", "\\"})
    void anOverlongLineIsRefusedInAShortMessage(final String filler) {
        final String said = refusal(NODE + "heartbeat = 1" + filler.repeat(400_000) + "x");
        assertTrue(said.contains("line 3: a setting must not be longer") && said.length() < 500);
    }

    @Test
    void aFileThatJavaHasStoredIsRead() throws IOException {
        final Properties settings = new Properties();
        settings.putAll(Map.of("cluster.id", "1", "member.1", "[::1]:9001", "directory",
                "/d\u00e4ta #1"));
        final ByteArrayOutputStream stored = new ByteArrayOutputStream();
        settings.store(stored, "ours");
        final NodeConfig config = NodeConfig.load(write(stored.toByteArray()));

        assertEquals("[::1]:9001", config.members().getFirst().address());
        assertEquals(Path.of("/d\u00e4ta #1"), config.disk().directory());
    }

    @Test
    void aFileInAnotherEncodingIsRefusedWithTheLine() {
        final byte[] bytes = (NODE + "directory = /d\u00e4ta\n")
                .getBytes(StandardCharsets.ISO_8859_1);
        final String said = assertThrows(ConfigException.class,
                () -> NodeConfig.load(write(bytes))).getMessage();
        assertTrue(said.contains("line 3 is not UTF-8 text; save"), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n", "\r", "\n\n", "  \n", "\u00A0\n"})
    void linesMayEndAsOnAnySystem(final String end) {
        final String text = (NODE + "directory = /data\n").replace("\n", end);
        assertEquals(Path.of("/data"), load(text).disk().directory());
        assertEquals(1, load(text).members().size());
    }

    @Test
    void aBackslashAtTheEndOfALineDoesNotSwallowTheNextSetting() {
        final String said = refusal(NODE + "directory = /data\\\nbootstrap = true\n");
        assertTrue(said.contains("line 3: directory") && said.contains("on one line"), said);
    }

    @Test
    void aWrongValueIsToldWithItsLine() {
        assertTrue(refusal(NODE + "\n# often\nheartbeat = 10").contains(
                ": line 5: heartbeat = 10 must be"));
        assertTrue(refusal(NODE + "cluster.id = 2").contains("set twice, in lines 1 and 3"));
    }

    /** A client may run on a host that lacks the variables and the disks of the member's. */
    @Test
    void aClientTakesNoNoticeOfTheDirectory() {
        final Path file = write((NODE + "directory = ${NO_SUCH_VARIABLE}/data")
                .getBytes(StandardCharsets.UTF_8));
        assertEquals(1, NodeConfig.loadCluster(file).clusterId());
    }

    /** The file that tells is named by the storage: this holds the two together. */
    @Test
    void aMemberIsFoundWhereOneHasBegun() {
        final NodeConfig config = load("""
                cluster.id = 1
                member.1 = localhost:9001
                transport = loopback
                storage = mapped
                segment = 2MiB
                bootstrap = true
                directory =\s""" + folder.resolve("data").toString().replace('\\', '/'));
        assertFalse(config.disk().holdsMember());
        RaftNode.launch(config, InlineCluster.ECHO).close();
        assertTrue(config.disk().holdsMember());
    }
}
