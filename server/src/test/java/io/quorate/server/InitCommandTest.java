package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.Coordinator;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import io.quorate.security.SecurityMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code quorate init}, and the first start of the cluster that it describes. */
@Timeout(240)
class InitCommandTest {
    private final List<RaftNode> nodes = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        nodes.forEach(RaftNode::close);
    }

    private Run init(final String folder, final String words) {
        return Run.of(Stream.concat(Stream.of("init", "--into", home.resolve(folder).toString()),
                Stream.of(words.split(" "))).toArray(String[]::new));
    }

    private NodeConfig member(final String folder) {
        return NodeConfig.load(home.resolve(folder, "member.properties"));
    }

    @Test
    void aMembersFolderIsSafeAndWorksWhereverItIsCopied() throws IOException {
        assertEquals(0, init("a", "alpha:9001 beta:9001 gamma:9001").code());
        assertEquals(0, init("b", "alpha:9001 beta:9001 gamma:9001").code());
        Files.move(home.resolve("a/member-2"), home.resolve("a # $place"));

        final NodeConfig config = member("a # $place");

        assertEquals(2, config.memberId());
        assertEquals(home.resolve("a # $place/data"), config.disk().directory());
        assertEquals(Durability.FSYNC, config.disk().durability());
        assertFalse(config.disk().isBootstrap());
        assertEquals(SecurityMode.REQUIRED, config.keyring().clients());
        assertEquals(config.keyring().own().publicKey(),
                config.keyring().list().ofMember(2).getFirst().key());
        assertEquals(config.clusterId(), member("a/member-1").clusterId());
        assertNotEquals(config.clusterId(), member("b/member-1").clusterId());
    }

    @Test
    void anExistingFolderIsLeftAlone() throws IOException {
        init("a", "alpha:9001");
        final String keys = Files.readString(home.resolve("a/client/keys"));

        assertEquals(2, init("a", "alpha:9001").code());
        assertEquals(keys, Files.readString(home.resolve("a/client/keys")));
    }

    @Test
    void aBackslashIsWrittenTwice() throws IOException {
        assertEquals(0, init("a", "alpha:9001 --set directory=D:\\users\\new").code());

        assertTrue(Files.readAllLines(home.resolve("a/member-1/member.properties"))
                .contains("directory = D:\\\\users\\\\new"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alpha beta                       | member.1 = alpha must be host:port
            a:9001 a:9001                    | is also the address of another member
            a:9001 a:10001                   | serves its clients at a:10001
            a:65000                          | is not a valid port
            a:9001 --set hartbeat=1s         | did you mean heartbeat?
            a:9001 --set metrics.address=a   | must be host:port
            a:9001,b:9001                    | host:port
            0.0.0.0:9001                     | cannot reach member 1
            a:9001 localhost:9001            | cannot reach member 2
            a:1 a:2 --set metrics.address=a:3 | cannot share a metrics.address
            a:9001 --set bootstrap=true      | run "found" once
            a:9001 --set member.id=2         | init writes it
            """)
    void aMistakeIsNamedAndNothingIsWritten(final String words, final String reason) {
        final Run run = init("a", words);

        assertEquals(2, run.code());
        assertTrue(run.err().contains(reason), run.err());
        assertFalse(Files.exists(home.resolve("a")));
    }

    @Test
    @Tag("ci")
    void aClusterFromInitIsFoundedOnceAndServesOnlyItsKeys() throws IOException {
        init("a", FreePorts.find(3).stream().map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(" ")) + " --set segment=1MiB");
        final Path client = home.resolve("a/client/client.properties");
        for (int id = 1; id <= 3; id++) {
            nodes.add(RaftNode.launch(member("a/member-" + id), Coordinator.create()));
        }
        Eventually.until("the advice to found", () -> nodes.getFirst().explain().toString()
                .contains("run \"quorate client FILE found\""));

        assertEquals("founded\n", Run.client(client, "found --timeout 2m").out());
        assertEquals("ok\n", Run.client(client, "put greeting hello --timeout 1m").out());
        assertEquals(1, Run.client(client, "found").code());
        final Path stranger = Files.write(home.resolve("stranger.properties"),
                Files.readAllLines(client).stream().filter(line -> !line.startsWith("security"))
                        .toList());
        assertEquals("", Run.client(stranger, "get greeting --timeout 1s").out());
    }
}
