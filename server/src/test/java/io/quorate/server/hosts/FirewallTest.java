package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A firewall begins to stop TCP between members, while UDP passes. */
@Tag("long")
class FirewallTest {
    private static final String SETTINGS =
            Members.onDisk(".", "mapped", "page-cache") + Members.LONG_TIMEOUTS;

    @TempDir
    Path directory;

    private static void filter(final Sandbox host, final String rule) {
        host.assume("nft 'add table inet test; add chain inet test input"
                + " { type filter hook input priority 0; }; add rule inet test input " + rule
                + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reject", "reject with tcp reset"})
    void aMemberThatRestartsBehindItLeadsSteadilyAndTheOthersWarn(final String verdict) {
        try (Sandbox host = new Sandbox(directory, "nft")) {
            final Members members = new Members(host, 3, SETTINGS).startAll();
            final int restarted = members.leader();
            filter(host, "tcp flags == syn " + verdict);
            members.assertThatLinksNoticeAKilledLeader();
            members.start(restarted);
            members.awaitLog(restarted, "follower of member", 1);

            members.client("transfer " + restarted);
            members.await("the transfer", () -> members.leader() == restarted);

            members.assertSteadyFor(Duration.ofSeconds(10));
            members.awaitLog(restarted % 3 + 1, "member " + restarted + " is alive, but TCP", 1);
            assertEquals("ok", members.client("put key value"));
        }
    }

    /** Nobody answers the keepalive probes, as if the hosts at the other ends had vanished. */
    @Test
    void linksThatFallSilentEndAtBothSidesWithoutAnElection() {
        try (Sandbox host = new Sandbox(directory, "nft")) {
            final Members members = new Members(host, 3, SETTINGS).startAll();
            final int term = members.term();
            filter(host, "meta l4proto tcp reject");

            members.await("all links to end",
                    () -> host.run("ss -Ht state established").isEmpty());

            members.assertSteadyFor(Duration.ofSeconds(3));
            assertEquals(term, members.term(), members::logs);
            host.run("nft delete table inet test");
            members.awaitLinks();
            members.assertThatLinksNoticeAKilledLeader();
        }
    }
}
