package io.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Quorate;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.config.SettingsFile;
import io.quorate.kv.KeyValue;
import io.quorate.node.ProcessReport;
import io.quorate.server.cli.RedactedSettings;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a script gets from {@code quorate client}: JSON, exit codes, and no words among values. */
@Timeout(180)
class ScriptedClientTest {
    private static NearbyCluster cluster;

    @TempDir
    private static Path directory;

    @BeforeAll
    static void launch() throws IOException {
        cluster = new NearbyCluster(directory);
        Eventually.until("a green cluster",
                () -> client("status --json").out().contains("\"health\":\"green\""));
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static Run client(final String words) {
        return Run.client(cluster.file(), words + " --timeout 1m");
    }

    private static void assertAnswer(final int code, final String json, final Run run) {
        assertEquals(code + " " + json.replace('\'', '"'), run.code() + " " + run.out().strip());
    }

    private static List<String> fields(final JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).toList();
    }

    private static Path withSecret() throws IOException {
        return Files.writeString(directory.resolve("secret.properties"),
                "transport.own.secret-key = hunter2\n");
    }

    @Test
    void theStoreAnswersInJsonAndTellsFailuresApart() {
        assertAnswer(4, "{'ok':false,'error':'no-such-key','message':'there is no such key',"
                + "'key':'city'}", client("get city --json"));
        assertAnswer(0, "{'ok':true,'key':'city'}", client("put city \"Köln\"\t --json"));
        assertEquals("\"Köln\"\t", client("get city --json").json().get("value").asString());
        client("put city Rome");
        assertAnswer(7, "{'ok':false,'error':'mismatch','message':'the value is Rome',"
                + "'key':'city','value':'Rome'}", client("cas city Oslo Bern --json"));
        assertAnswer(0, "{'ok':true,'key':'city'}", client("delete city --json"));
        assertEquals("bad-input",
                client("get city --level any --json").json().get("error").asString());
    }

    @Test
    void aValueThatIsNoTextIsGivenInBase64Too() {
        try (QuorateClient writer = RemoteCluster.connect(cluster.known().client(),
                cluster.known().members())) {
            writer.submit(KeyValue.put("raw".getBytes(UTF_8), new byte[] {-1, 0})).join();
        }
        assertEquals("/wA=", client("get raw --json").json().get("valueBase64").asString());
    }

    @Test
    void aMissingKeyPrintsNothingAndHasItsOwnCode() {
        assertEquals(new Run(4, "", "quorate: there is no such key\n"), client("get none"));
    }

    @Test
    void statusHasTheSameFieldsAsEverAndEachMembersVersion() {
        final JsonNode status = client("status --json").json();
        final JsonNode member = status.at("/members/0");

        assertEquals(List.of("ok", "shards", "members", "requiredCutsOffNobody", "tcpPorts"),
                fields(status));
        assertEquals(List.of("shard", "health", "leader", "mostComplete", "recover"),
                fields(status.at("/shards/0")));
        assertEquals(List.of("id", "address", "up", "version", "security", "shards"),
                fields(member));
        assertEquals("shard role membership term leader first last durable commit applied snapshot"
                + " keys bytes health cluster upgrade loading format newestFormat lastTerm",
                String.join(" ", fields(member.at("/shards/0"))));
        assertEquals(cluster.node(1).leaderId(), status.at("/shards/0/leader").asInt());
        assertEquals(Quorate.version(), member.get("version").asString());
        assertEquals("quorate " + Quorate.version() + "\n", Run.of("--version").out());
    }

    @Test
    void theOtherVerbsAnswerInJson() {
        final int leader = cluster.node(1).leaderId();

        assertAnswer(0, "{'ok':true,'shards':[{'shard':0,'transferred':false}]}",
                client("transfer " + leader + " --json"));
        assertAnswer(0, "{'ok':true}", client("upgrade --json"));
        assertEquals(List.of("member", "shard", "entry"),
                fields(client("snapshot 2 --json").json().at("/snapshots/0")));
        final JsonNode members = client("members remove 9 --json").json();
        assertEquals(List.of("ok", "changed", "members"), fields(members));
        assertEquals(List.of("id", "role", "becomes", "priority", "address"),
                fields(members.at("/members/2")));
        assertEquals(List.of("member", "shard", "node", "cluster", "findings"),
                fields(client("explain --json").json().at("/explanations/2")));
        assertEquals(leader,
                client("counters 3 --json").json().at("/counters/0/values/leader").asInt());
    }

    @Test
    void eachCounterHasAnIdentifierBesideItsLabel() {
        final JsonNode member = client("counters 1 --json").json().at("/counters/0");
        final JsonNode byName = member.get("byName");

        assertEquals(member.get("values").valueStream().toList(), byName.valueStream().toList());
        assertEquals(member.at("/values/state: limit, bytes"), byName.get("stateLimit"));
        fields(byName).forEach(name -> assertTrue(name.matches("[a-z][A-Za-z0-9]*"), name));
    }

    @Test
    void anAddressWithAnInvisibleCharacterIsRefused() {
        for (final String invisible : List.of("\n", " ", "\033", "\u200B")) {
            for (final List<String> change : List.of(List.of("add", "4"), List.of("move", "3"))) {
                final String said = Run.transcript(cluster.file(), " ", "members", change.get(0),
                        change.get(1), invisible + cluster.address(4));
                assertTrue(said.startsWith("2 ") && said.contains("invisible character"), said);
            }
        }
    }

    @Test
    void countersStandSideBySide() {
        final String leader = " +" + cluster.node(1).leaderId();
        final String table = client("counters").out();

        assertTrue(table.matches("(?s)counter +member 1 +member 2 +member 3\n.*\nleader"
                + leader.repeat(3) + "\n.*"), table);
    }

    @Test
    void aReportHasEachMemberThatAnswersAndNoSecret() throws IOException {
        final Path zip = directory.resolve("report.zip");
        ProcessReport.keepLogLine("x".repeat(20_000));
        ProcessReport.keepLogLine("the newest line");

        assertEquals(0, client("report " + zip).code());

        try (ZipFile report = new ZipFile(zip.toFile())) {
            assertTrue(read(report, "status.txt").contains(Quorate.version()));
            assertTrue(read(report, "explain.txt").contains("member 3, "));
            assertTrue(read(report, "counters.txt").contains("commitIndex"));
            assertTrue(read(report, "member-2/platform.txt").contains("processors"));
            assertEquals("the newest line\n", read(report, "member-2/log.txt"));
        }
        assertTrue(RedactedSettings.of(SettingsFile.read(withSecret()))
                .endsWith("secret-key = (left out)\n"));
        assertEquals(2, client("report " + cluster.file()).code());
    }

    private static String read(final ZipFile zip, final String name) throws IOException {
        return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), UTF_8);
    }

    @Test
    void aMemberThatIsDownAndAClusterWithoutALeaderHaveCodesOfTheirOwn() throws IOException {
        final Path absent = Files.writeString(directory.resolve("absent.properties"),
                "cluster.id = 1\nmember.4 = " + cluster.address(4));

        assertEquals(6, Run.client(absent, "explain --timeout 1s").code());
        assertEquals(5, Run.client(absent, "get key --timeout 1s").code());
    }
}
