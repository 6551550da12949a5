package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code quorate client} and three members that run in this process, over UDP. They wait long
 * before they suspect their leader, so that a busy host causes no election.
 */
@Timeout(120)
class ClientCommandTest {
    private static final int MEMBERS = NearbyCluster.MEMBERS;

    /** For the tests after which the same three members are there. */
    private static NearbyCluster shared;

    @TempDir
    static Path sharedDirectory;

    private NearbyCluster cluster;
    private Path file;
    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    @BeforeAll
    static void launch() throws IOException {
        shared = new NearbyCluster(sharedDirectory);
    }

    @BeforeEach
    void useShared() {
        cluster = shared;
        file = cluster.file();
    }

    /** For a test that ends members. */
    private void launchOwn() throws IOException {
        cluster = new NearbyCluster(directory);
        file = cluster.file();
    }

    @AfterEach
    void closeOwn() {
        if (cluster != shared) {
            cluster.close();
        }
    }

    @AfterAll
    static void close() {
        shared.close();
    }

    /** What is printed, and the exit code before it. */
    private String client(final String words) {
        out = new StringWriter();
        err = new StringWriter();
        final List<String> all = new ArrayList<>(List.of("client", file.toString()));
        all.addAll(List.of(words.split(" ")));
        final int code = Main.run(new PrintWriter(out, true), new PrintWriter(err, true),
                all.toArray(String[]::new));
        return code + " " + out.toString().strip() + err.toString().strip();
    }

    @Test
    void whatIsPutIsGotAtAnyLevelAndReplacedOnlyByWhoKnowsIt() {
        assertEquals("4 quorate: there is no such key", client("get first"));
        assertEquals("0 ok", client("put first hello"));
        assertEquals("0 hello", client("get first"));
        assertEquals("0 hello", client("get first --level lease"));
        assertEquals("0 ok", client("cas first hello goodbye"));
        assertEquals("7 quorate: the value is goodbye", client("cas first hello goodbye"));
        assertEquals("7 quorate: the value is goodbye", client("cas first other"));
        assertEquals("0 ok", client("cas second value"));
        assertEquals("0 ok", client("delete first"));
        assertEquals("4 quorate: there is no such key", client("get first"));
    }

    @Test
    void statusTellsOfEachMemberByItselfAndOfWhoDoesNotAnswer() throws IOException {
        launchOwn();
        client("put key value");
        final String status = client("status --timeout 1m");
        final List<String> lines = out.toString().lines().toList();
        assertEquals(MEMBERS + 1, lines.size(), status);
        assertTrue(lines.get(0)
                .matches("member +address +role +term +leader +first .* version +last-term"),
                status);
        assertEquals(1, lines.stream().filter(line -> line.matches("\\d +\\S+ +leader .*"))
                .count(), status);
        for (int id = 1; id <= MEMBERS; id++) {
            assertTrue(lines.get(id).startsWith(id + "       " + cluster.address(id)), status);
        }
        cluster.node(3).close();
        assertTrue(client("status --timeout 1s").startsWith("6 "), out.toString());
        assertTrue(out.toString().lines().toList().get(3).endsWith("unreachable"), out.toString());
    }

    @Test
    void leadershipIsTransferredToTheNamedMember() {
        client("put key value");
        final int heir = cluster.node(1).leaderId() % MEMBERS + 1;
        assertEquals("0 handed over to member " + heir,
                client("transfer " + heir + " --timeout 1m"));
        assertEquals("0 member " + heir + " is already the leader", client("transfer " + heir));
        assertTrue(client("transfer 77").startsWith("1 quorate: REFUSED: leadership was not"),
                err.toString());
    }

    @Test
    void membersComeGoAndChangeTheirRoles() {
        client("put key value");
        cluster.launchAnother();
        assertTrue(client("members add 4 " + cluster.address(4) + " observer")
                .contains("4       observer  1         " + cluster.address(4)), out + "" + err);
        assertTrue(client("members promote 4").contains("4       voter"), out + "" + err);
        assertTrue(client("members demote 4").contains("4       observer"), out + "" + err);
        assertTrue(client("members remove 4").startsWith("0 "), out + "" + err);
        assertEquals(MEMBERS + 1, client("members").lines().count(), out.toString());
        assertTrue(client("members add 5 here").startsWith("1 quorate: REFUSED: member.5 = here"
                + " must be host:port"), err.toString());
        assertTrue(client("members remove 4").matches("(?s)0 .*nothing was changed.*"),
                out + "" + err);
        assertTrue(client("members add 2 " + cluster.address(2)).startsWith("0 "), out + "" + err);
        assertTrue(client("members add 2 " + cluster.address(4))
                .startsWith("2 quorate: member 2 already exists"), err.toString());
        assertTrue(client("members promote 9").startsWith("2 quorate: there is no member 9"),
                err.toString());
    }

    @Test
    void aSnapshotIsTakenByWhomIsAskedOrByAll() {
        client("put key value");
        assertTrue(client("snapshot 2").startsWith("0 member 2: snapshot of entry "),
                out + "" + err);
        assertEquals(MEMBERS, client("snapshot").lines().count(), out + "" + err);
    }

    @Test
    void withoutAMajorityNothingIsPutAndTheReasonIsGiven() throws IOException {
        launchOwn();
        client("put key value");
        cluster.node(1).close();
        cluster.node(2).close();
        final String said = client("put key value --timeout 2s");
        assertTrue(said.startsWith("5 quorate: "), said);
        assertEquals(1, said.lines().count(), said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "get                        | Missing required parameter: 'KEY'",
        "get key --level newest     | --level newest is not a read level; use linearizable, lease",
        "put key                    | Missing required parameter: 'VALUE'",
        "get key --timeout soon     | 'soon' is not a duration, as it must be a whole number",
        "get key --timeout 0s       | --timeout 0s leaves no time for an answer; use at least 1s",
        "snapshot 9                 | member 9 is not listed in the file; choose",
        "members add 4 here learner | 'learner' is not a valid role; use observer, or omit it",
        "frobnicate                 | Unmatched argument",
    })
    void whatIsTypedWrongIsToldInOneSentence(final String words, final String sentence) {
        final String said = client(words);
        assertTrue(said.startsWith("2 quorate: " + sentence), said);
        assertEquals(1, said.lines().count(), said);
    }

    @Test
    void aFileThatNamesNoClusterIsRefusedByNameAndRemedy() throws IOException {
        file = Files.writeString(directory.resolve("empty.properties"), "");
        assertTrue(client("status").startsWith("2 quorate: " + file + ": "), err.toString());
        file = directory.resolve("none.properties");
        assertTrue(client("status").contains("does not exist"), err.toString());
    }

    @Test
    @Tag("ci")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void aFullDiskFailsAReadButNotAChangeThatWasMade() throws Exception {
        assertEquals(0, exitCodeOnFullDisk("client", file.toString(), "put", "full", "value"));
        assertEquals(1, exitCodeOnFullDisk("client", file.toString(), "get", "full", "--json"));
        assertEquals("0 ok", client("delete full"));
    }

    private static int exitCodeOnFullDisk(final String... words) throws Exception {
        final Process verb = new ProcessBuilder(Run.command(List.of(), words))
                .redirectOutput(new File("/dev/full")).start();
        assertTrue(verb.errorReader().lines().anyMatch(line -> line.contains("its disk full")));
        return verb.waitFor();
    }
}
