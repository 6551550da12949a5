package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * Follows the steps of docs/operate/security.md on three processes, while a client checks each
 * write.
 */
@Tag("long")
@ParameterizedClass
@EnumSource(Wiring.class)
class SecurityUnderLoadTest {
    private static final int STEPS = 40;

    @Parameter
    private Wiring wiring;
    @TempDir
    private Path home;
    private KeyedProcesses cluster;
    private CheckedLoad load;

    @AfterEach
    void close() {
        if (load != null) {
            load.close();
        }
        cluster.close();
    }

    /** Goes on with a client of that file. */
    private void restartClient(final Path file) {
        final long steps = load == null ? 0 : load.end();
        if (load != null) {
            load.close();
        }
        load = new CheckedLoad(file, steps);
        load.awaitSteps(STEPS);
    }

    private void restartMembers(final String mode, final String keyEnding) {
        for (final int id : KeyedProcesses.MEMBERS) {
            cluster.start(id, mode, "member" + id + keyEnding, "keys");
            cluster.awaitGreen();
            load.awaitSteps(STEPS);
        }
    }

    private void awaitNote(final String text) {
        Eventually.until("status to say: " + text, () -> cluster.awaitGreen().err().contains(text));
    }

    @Test
    void securityIsTurnedOnAndAllKeysAreExchanged() {
        cluster = new KeyedProcesses(home, wiring, "");
        cluster.list(cluster.keygen("shop", "write"));
        cluster.startAll("off");
        restartClient(cluster.processes.clientFile());

        restartMembers("accepted", "");
        awaitNote("communicates in clear text with a client at 127.0.0.1:");
        awaitNote("security = required would cut off only those clients");
        restartClient(cluster.client("shop"));
        awaitNote("security = required would cut off nobody");
        restartMembers("required", "");

        final String next = KeyedProcesses.MEMBERS.stream().map(id -> cluster
                .keygen("member" + id + "-next", "member " + id + " --name member" + id))
                .collect(Collectors.joining()) + cluster.keygen("shop-next", "write --name shop");
        cluster.change(() -> cluster.list(next), "is in force");
        restartMembers("required", "-next");
        for (final String old : List.of("member1", "member2", "member3")) {
            cluster.change(() -> cluster.withdraw(old), "withdrawn " + old);
            load.awaitSteps(STEPS);
        }
        restartClient(cluster.client("shop-next"));
        cluster.change(() -> cluster.withdraw("shop"), "withdrawn shop");
        load.awaitSteps(STEPS);

        load.end();
        final Run status = cluster.awaitGreen();
        final String ports = status.json().get("tcpPorts").valueStream()
                .map(JsonNode::asString).collect(Collectors.joining(","));
        assertEquals("security = required on members [1, 2, 3]\n"
                + (wiring == Wiring.AERON ? "" : "clients connect to TCP " + ports + "\n"),
                status.err());
        status.json().findValues("key").forEach(key -> assertTrue(next.contains(key.asString())));
    }

    @Test
    void shardsHaveKeysAndRightsToo() {
        cluster = new KeyedProcesses(home, wiring, "shards = 3");
        cluster.list(cluster.keygen("viewer", "read"));
        cluster.startAll("required");
        cluster.awaitGreen();

        for (final String key : List.of("a", "b", "c", "d", "e", "f")) {
            cluster.run("root", "put " + key + " 1");
            final Run refused = Run.client(cluster.client("viewer"),
                    "put " + key + " 2 --timeout 2m");
            assertEquals(10, refused.code(), refused.toString());
            assertEquals("1\n", cluster.run("viewer", "get " + key).out());
        }
        final Run transfer =
                Run.client(cluster.client("viewer"), "transfer 2 --timeout 2m");
        assertEquals(10, transfer.code(), transfer.toString());
        cluster.change(() -> cluster.withdraw("viewer"), "withdrawn viewer");
        assertEquals(5, Run.client(cluster.client("viewer"), "get a --timeout 2s").code());
    }
}
