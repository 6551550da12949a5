package io.quorate.node;

import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.node.member.NodeAgent;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The time in the log goes on at the rate of a steady clock, whatever the members' wall clocks say.
 * Here sessions end after a second of silence, and there is room for four.
 */
class LogTimeTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long[] STEPS = {0, HOUR, -HOUR, DAY, -DAY};

    /** A client that speaks every 400 ms, beside others that open a session and are gone. */
    private static final class Patient {
        private final SessionClient client;
        private long seq;

        Patient(final InlineCluster cluster) {
            client = new SessionClient(cluster.lead());
            assertTrue(client.open(cluster).startsWith("COMMITTED"));
        }

        void speak(final InlineCluster cluster) {
            client.goTo(cluster.lead());
            seq++;
            assertTrue(client.call(cluster, seq, seq).startsWith("COMMITTED"),
                    () -> "a living session ended: " + client.answers);
        }
    }

    /** Clients come and go away without a word, and there is always room for the next. */
    private static void comeAndGo(final InlineCluster cluster, final Patient living) {
        for (int i = 0; i < 8; i++) {
            assertTrue(new SessionClient(cluster.lead()).open(cluster).startsWith("COMMITTED"),
                    "sessions end no more");
            living.speak(cluster);
            cluster.run(400 * MS);
            living.speak(cluster);
            cluster.run(400 * MS);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR, DAY, -DAY})
    void oneWrongReadingNeitherEndsSessionsNorKeepsThem(final long wrongByMs) {
        try (InlineCluster cluster = InlineCluster.of(3)) {
            final Patient living = new Patient(cluster);
            final int leader = cluster.id(cluster.lead());
            cluster.run(100 * MS);
            cluster.skewMs[leader - 1] = wrongByMs;
            living.speak(cluster);
            cluster.skewMs[leader - 1] = 0;
            comeAndGo(cluster, living);
        }
    }

    /** The very first stamp has nothing to go on from but the wall clock. */
    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR, DAY, -DAY})
    void aFirstReadingThatIsWrongDoesNoHarmEither(final long wrongByMs) {
        try (InlineCluster cluster = InlineCluster.of(3)) {
            final int leader = cluster.id(cluster.lead());
            cluster.skewMs[leader - 1] = wrongByMs;
            final Patient living = new Patient(cluster);
            cluster.skewMs[leader - 1] = 0;
            comeAndGo(cluster, living);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void leadersWhoseClocksDifferByDaysHandTheTimeOn(final long seed) {
        final Random random = new Random(seed);
        try (InlineCluster cluster = InlineCluster.of(3)) {
            final Patient living = new Patient(cluster);
            long timeMs = cluster.lead().sessions().nowMs();
            long atNs = cluster.nowNs();
            for (int round = 0; round < 25; round++) {
                cluster.skewMs[random.nextInt(3)] = STEPS[random.nextInt(STEPS.length)];
                if (random.nextInt(3) == 0) {
                    assertNotNull(cluster.lead().transfer(0));
                }
                cluster.run(400 * MS);
                living.speak(cluster);
                final long nextMs = cluster.lead().sessions().nowMs();
                final long passedMs = (cluster.nowNs() - atNs) / MS;
                assertTrue(nextMs >= timeMs, "time ran backwards");
                assertTrue(Math.abs(nextMs - timeMs - passedMs) <= 60 + passedMs / 20,
                        () -> "of " + passedMs + " ms the log has seen other than that");
                timeMs = nextMs;
                atNs = cluster.nowNs();
                for (final NodeAgent node : cluster.nodes) {
                    assertEquals(cluster.lead().sessions().hash(), node.sessions().hash());
                }
            }
        }
    }
}
