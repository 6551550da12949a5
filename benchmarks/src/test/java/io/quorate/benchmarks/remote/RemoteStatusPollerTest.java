package io.quorate.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeCounter;
import io.quorate.server.NearbyCluster;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Polls a member that is a round trip of 300 ms away. */
class RemoteStatusPollerTest {
    private static final int MEMBER = 2;
    private static final long ROUND_TRIP_MS = 300;
    private static final long EVERY_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long DEADLINE_NS = TimeUnit.MINUTES.toNanos(1);

    private NearbyCluster members;
    private RemoteStatusPoller poller;

    @BeforeEach
    void launch(@TempDir final Path directory) throws IOException {
        members = new NearbyCluster(directory);
        final RemoteCluster distant = RemoteCluster.of(Files.writeString(
                directory.resolve("distant.properties"), Files.readString(members.file()) + """
                        transport = delayed-aeron-udp
                        transport.network = distant:there@here:%d/0/0:0/0/0
                        """.formatted(ROUND_TRIP_MS)));
        poller = new RemoteStatusPoller(distant, distant.members().get(MEMBER - 1));
    }

    @AfterEach
    void close() {
        poller.close();
        members.close();
    }

    @Test
    void aDistantMemberIsHeardUntilItStops() {
        pollUntil("a status", poller::isHeard);
        assertEquals(members.node(MEMBER).counters().get(NodeCounter.TERM),
                poller.counter(NodeCounter.TERM));

        members.node(MEMBER).close();

        pollUntil("silence", () -> !poller.isHeard());
        assertEquals(0, poller.counter(NodeCounter.TERM));
    }

    @Test
    void answersThatAreUnderWayDoNotBringBackAForgottenMember() {
        pollUntil("a status", poller::isHeard);
        final long forgottenNs = System.nanoTime();
        poller.forget();
        assertFalse(poller.isHeard());

        pollUntil("a new status", poller::isHeard);

        final long afterMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - forgottenNs);
        assertTrue(afterMs >= ROUND_TRIP_MS, "heard after only " + afterMs + " ms");
    }

    private void pollUntil(final String what, final BooleanSupplier condition) {
        final long beganNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - beganNs < DEADLINE_NS, "waited in vain for " + what);
            poller.turn(EVERY_NS);
            LockSupport.parkNanos(EVERY_NS);
        }
    }
}
