package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Batches that span many datagrams, over links on which the kernel refuses or spoils them. */
@Tag("long")
@Timeout(300)
class UnusualLinksTest {
    private static final int HOSTS = 4;
    private static final int VALUES = 2_000;

    @TempDir
    Path directory;

    /** Each script runs on the router once for every host, whose number replaces {@code %d}. */
    static Stream<Arguments> links() {
        return Stream.of(
                Arguments.of("a device with an MTU of 1,280", "ip -n h%d link set eth0 mtu 1280"),
                Arguments.of("a router with an MTU of 1,280",
                        "ip route change 10.0.%d.0/24 dev to%<d mtu lock 1280"),
                Arguments.of("a device without checksum offload",
                        "ip netns exec h%d ethtool -K eth0 tx off"),
                Arguments.of("a device that coalesces plain datagrams",
                        "ip netns exec h%d ethtool -K eth0 tx-udp-segmentation off gro on"
                                + " && ethtool -K to%<d tso off tx-udp-segmentation off"),
                Arguments.of("a link that loses one datagram in a hundred",
                        "ip netns exec h%d ethtool -K eth0 tx-udp-segmentation off"
                                + " && ip netns exec h%<d nft 'add table ip t; add chain ip t c"
                                + " { type filter hook prerouting priority 0; }; add rule ip t c"
                                + " meta l4proto udp numgen random mod 100 == 0 drop'"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("links")
    void eachValueIsReadBackAsWrittenAndNoErrorIsLogged(final String name, final String script) {
        try (Sandbox router = new Sandbox(directory, "ethtool", "nft")) {
            final Network network = new Network(router, HOSTS);
            for (int host = 1; host <= HOSTS; host++) {
                router.assume(String.format(Locale.ROOT, script, host));
            }
            final Members members = network.startMembers("election-timeout = 3s..4s\n");

            assertEquals(0, Caller.start(router, HOSTS, "check " + VALUES).onExit().join()
                    .exitValue(), () -> router.read("check.out") + members.logs());

            for (final int id : members.ids()) {
                assertEquals(0, Caller.start(router, HOSTS, "await " + id + " " + VALUES).onExit()
                        .join().exitValue(), () -> router.read("await.out"));
            }
            // A router's report that a datagram was too long fails a later send, offload or not.
            assertEquals(List.of(), members.logs().lines()
                    .filter(line -> line.contains("media driver")
                            && !(name.contains("router") && line.contains("Message too long")))
                    .toList());
        }
    }
}
