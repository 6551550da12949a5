package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.Main;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members and clients on hosts of their own, whose names and addresses are not what they were. */
@Tag("long")
@Timeout(400)
class ChangingNetworkTest {
    private static final String SETTINGS = "heartbeat = 100ms\nelection-timeout = 1s..2s\n";
    private static final int CLIENTS_HOST = 4;

    @TempDir
    Path directory;

    private static void awaitWrites(final Sandbox router, final Process writer) {
        final long before = router.read("write.out").lines().count();
        Sandbox.await(() -> "writes\n" + router.read("write.out"), () -> !writer.isAlive()
                || router.read("write.out").lines().skip(before).filter("written"::equals)
                        .count() > 10);
        assertTrue(writer.isAlive(), () -> router.read("write.out"));
    }

    private static void awaitGreen(final Sandbox router, final Members members) {
        final AtomicReference<String> status = new AtomicReference<>();
        Sandbox.await(() -> "three healthy members\n" + status + "\n" + members.logs(), () -> {
            status.set(router.attempt(Network.on(1) + " " + Sandbox.java(Main.class)
                    + " client 1.properties status --timeout 10s").text());
            return status.get().lines().filter(line -> line.matches(".*healthy +green.*"))
                    .count() == 3;
        });
    }

    @Test
    void aClientWhoseHostGetsAnotherAddressIsAnsweredAgainWithinSeconds() {
        try (Sandbox router = new Sandbox(directory)) {
            final Network network = new Network(router, CLIENTS_HOST);
            network.startMembers(SETTINGS);
            final Process writer = Caller.start(router, CLIENTS_HOST, "write");
            awaitWrites(router, writer);

            network.move(CLIENTS_HOST);
            final long startNs = System.nanoTime();
            awaitWrites(router, writer);

            assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(20));
        }
    }

    @Test
    void aRunningMemberWhoseNameGetsAnotherAddressListensThere() {
        try (Sandbox router = new Sandbox(directory)) {
            final Network network = new Network(router, 3);
            final Members members = network.startMembers(SETTINGS);

            network.move(3);
            members.ids().forEach(host ->
                    network.names(host, "10.0.1.2 h1\n10.0.2.2 h2\n10.0.3.3 h3\n"));

            members.awaitLog(3, "now resolves to 10.0.3.3:" + Network.PORT, 1);
            awaitGreen(router, members);
        }
    }

    @Test
    void membersWhoseOwnNamesMeanLoopbackServeTheirPeersAndClientsOfTheirHost() {
        try (Sandbox router = new Sandbox(directory)) {
            final Network network = new Network(router, 3);
            network.names(1, "127.0.1.1 h1\n10.0.2.2 h2\n10.0.3.2 h3\n");
            network.names(2, "10.0.1.2 h1\n127.0.1.1 h2\n10.0.3.2 h3\n");
            network.names(3, "10.0.1.2 h1\n10.0.2.2 h2\n127.0.1.1 h3\n");
            final Members members = network.startMembers(SETTINGS);

            awaitGreen(router, members);
            assertEquals("ok", members.client("put key value"));
            members.await("the links to member 2", () -> router.run(Network.on(2)
                    + " ss -Ht state established src 10.0.2.2:" + Network.PORT).lines()
                    .count() == 2);
        }
    }

    /** As kube-proxy before 1.32 does at each restart, to members behind Services. */
    @Test
    void membersBehindAddressTranslationComeTogetherAfterItHasForgottenItsFlows() {
        try (Sandbox router = new Sandbox(directory, "nft", "conntrack")) {
            final Network network = new Network(router, 3);
            router.assume("nft 'add table ip services; add chain ip services into"
                    + " { type nat hook prerouting priority -100; }'");
            for (int host = 1; host <= 3; host++) {
                router.assume("nft add rule ip services into ip daddr 10.96.0." + host
                        + " dnat to 10.0." + host + ".2");
                network.names(host, "10.96.0.1 h1\n10.96.0.2 h2\n10.96.0.3 h3\n"
                        .replace("10.96.0." + host, "10.0." + host + ".2"));
            }
            final Members members = network.startMembers(SETTINGS);

            for (int round = 0; round < 3; round++) {    // who speaks first decides what breaks
                awaitGreen(router, members);
                router.attempt("for to in 1 2 3; do conntrack -D -p udp -d 10.96.0.$to; done");
                final long startNs = System.nanoTime();
                members.await("the old connections to time out",
                        () -> System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(3));
            }
            awaitGreen(router, members);
        }
    }

    /** As systemd-logind does when the last session of the members' user ends. */
    @Test
    void membersWhoseSharedMemoryIsRemovedAcceptNewConnections() {
        try (Sandbox host = new Sandbox(directory)) {
            final Members members = new Members(host, 3,
                    SETTINGS + Members.onDisk(".", "mapped", "page-cache")).startAll();

            host.run("rm -rf /dev/shm/quorate-aeron-*");

            members.ids().forEach(id -> members.awaitLog(id, "RemoveIPC", 1));
            members.kill(3);
            members.start(3);
            members.kill(2);
            assertEquals("ok", members.client("put key value"));
        }
    }
}
