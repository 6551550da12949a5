package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.load.ClosedLoop;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@Timeout(120)
class DelayedLinkTest {
    private static final int ROUND_TRIP_MS = 20;
    private static final int WINDOW = 64;

    @ParameterizedTest
    @ValueSource(strings = {"loopback", "aeron-udp"})
    void aCommitTakesARoundTripAndAWindowSharesIt(final String transport) {
        final RigConfig config = Rigs.config("transport", transport,
                "round-trip", ROUND_TRIP_MS + "ms",
                "election-timeout", "1s..2s");
        try (ClusterRig rig = ClusterRig.launch(config);
                MemberLoadTarget target = MemberLoadTarget.commands(rig, WINDOW)) {
            final ClosedLoop client = new ClosedLoop(target, WINDOW, config.payload());
            final long fromNs = System.nanoTime();
            client.complete(10 * WINDOW);
            client.drain();
            final long tookNs = System.nanoTime() - fromNs;

            assertTrue(client.latencyNs().getMinValue()
                    >= 0.99 * TimeUnit.MILLISECONDS.toNanos(ROUND_TRIP_MS),
                    "a commit took " + client.latencyNs().getMinValue() + " ns");
            assertTrue(tookNs < 10 * WINDOW * TimeUnit.MILLISECONDS.toNanos(ROUND_TRIP_MS),
                    "all of them took " + tookNs + " ns, as if each had waited for the one before");
            rig.verify();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"loopback", "aeron-udp", "tcp"})
    void aDistantClientAddsItsOwnRoundTrip(final String transport) {
        final RigConfig config = Rigs.config("transport", transport,
                "network", "n:a@b:" + ROUND_TRIP_MS + "/1/1:0/0/0",
                "election-timeout", "300ms..600ms");
        try (ClusterRig rig = ClusterRig.launch(config)) {
            rig.awaitLeader();
            try (NetworkLoadTarget target = new NetworkLoadTarget(rig, WINDOW)) {
                final ClosedLoop client = new ClosedLoop(target, WINDOW, config.payload());

                client.complete(3 * WINDOW);
                client.drain();

                assertTrue(client.latencyNs().getMinValue()
                        >= 0.99 * TimeUnit.MILLISECONDS.toNanos(ROUND_TRIP_MS),
                        "a commit took " + client.latencyNs().getMinValue() + " ns");
                rig.verify();
                rig.requireApplied(client.offered(), 0);
            }
        }
    }
}
