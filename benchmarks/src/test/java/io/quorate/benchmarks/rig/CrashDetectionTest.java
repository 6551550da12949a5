package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of a rig miss a crashed leader by their links, where they have any. */
@Tag("ci")
@Timeout(120)
class CrashDetectionTest {
    @ParameterizedTest
    @ValueSource(strings = {"inline", "thread-per-node"})
    void anyMemberThatCrashesAsLeaderIsReplacedBeforeATimeout(final String threading) {
        try (ClusterRig rig = launch("tcp", threading, 5_000)) {
            for (int crash = 1; crash <= 3; crash++) {
                final Member victim = rig.awaitLeader();

                final long crashedNs = System.nanoTime();
                rig.crash(victim);
                final Member successor = rig.awaitLeader();

                final long tookMs =
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - crashedNs);
                assertNotSame(victim, successor);
                assertTrue(tookMs < 4_500, "crash " + crash + " was over after " + tookMs
                        + " ms, and a timeout takes 5 s or longer");
                rig.restart(victim);
            }
            rig.verify();
        }
    }

    @Test
    void withoutLinksNobodyIsSuspectedBeforeTheTimeout() {
        try (ClusterRig rig = launch("none", "thread-per-node", 1_000)) {
            final Member victim = rig.awaitLeader();
            final long crashedNs = System.nanoTime();

            rig.crash(victim);
            rig.awaitLeader();

            final List<ElectionEvent> events = rig.eventsSince(crashedNs).stream()
                    .filter(event -> event.member() != victim.id()).toList();
            final long heardNs = first(events, ElectionEvent.Kind.LAST_HEARD);
            final long tookMs = TimeUnit.NANOSECONDS.toMillis(
                    first(events, ElectionEvent.Kind.SUSPECTS) - heardNs);
            assertTrue(tookMs >= 1_000, "somebody stood after " + tookMs + " ms: " + events);
        }
    }

    private static long first(final List<ElectionEvent> events, final ElectionEvent.Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).findFirst().orElseThrow()
                .atNs();
    }

    private static ClusterRig launch(final String link, final String threading,
            final int timeoutMs) {
        return Rigs.electAtOnce(Rigs.launch("transport", "aeron-udp", "detector.link", link,
                "threading", threading,
                "election-timeout", timeoutMs + "ms.." + 2 * timeoutMs + "ms"));
    }
}
