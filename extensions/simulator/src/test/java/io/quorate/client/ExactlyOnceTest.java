package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.sim.Rehearsal;
import io.quorate.wire.ClientRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The client and three members in virtual time. Connections refuse commands, replies are lost,
 * leaders die, and the client is suspended until its sessions end.
 */
@Tag("ci")
class ExactlyOnceTest {
    private static final long MS = 1_000_000;
    private static final int SEEDS = 30;
    private static final int MEMBERS = 3;

    private static final class Trial extends InMemoryChannel {
        private final SplittableRandom random;
        private final Map<Integer, Long> executed = new TreeMap<>();     // index, by command
        private final Map<Integer, Outcome> answered = new HashMap<>();
        private final Set<Outcome> seen;
        private final Rehearsal cluster;
        private final QuorateClient client;
        private long refusesUntilNs;
        private long repliesLostUntilNs;
        private int down;                            // a member's id; 0 if all are up
        private int submitted;

        Trial(final int seed, final Set<Outcome> seen) {
            this.seen = seen;
            random = new SplittableRandom(seed);
            final NodeConfigBuilder config = NodeConfig.builder().cluster(1).self(1)
                    .bootstrap(true).directory(Path.of("unused"))
                    .set("session.timeout", "2s").set("max-command", "1KiB");
            final ClientBuilder builder = QuorateClient.builder(1).window(8)
                    .callTimeout(Duration.ofSeconds(10 + random.nextInt(60)))
                    .deadTimeout(Duration.ofSeconds(2), Duration.ofSeconds(10));
            for (int id = 1; id <= MEMBERS; id++) {
                config.member(id, "127.0.0.1:" + id);
                builder.member(id, "");
            }
            cluster = new Rehearsal(seed, config.build(), () -> (index, command, at, length,
                    reply) -> {
                execute(command.getInt(at), index);
                return 0;
            }, "ExactlyOnceTest, seed " + seed);
            client = builder.connect(this, cluster::nowNs);
        }

        /** Each incarnation of each member reports its commands. */
        private void execute(final int number, final long index) {
            final Long before = executed.putIfAbsent(number, index);
            assertTrue(before == null || before == index, () -> "command " + number
                    + " was executed as entry " + before + " and again as entry " + index);
        }

        void run() {
            cluster.passUntil(3_000 * MS);
            for (int turn = 0; turn < 40; turn++) {
                trouble();
                for (int i = random.nextInt(6); i > 0; i--) {
                    submit(++submitted);
                }
                talk(random.nextInt(600));
                if (random.nextInt(4) == 0) {        // the client is suspended
                    cluster.passUntil(cluster.nowNs() + random.nextInt(4_000) * MS);
                }
            }
            restart();
            talk(75_000);
            assertEquals(submitted, answered.size());
            answered.forEach(this::requireTrue);
            long last = 0;
            for (final long index : executed.values()) {
                assertTrue(index > last, "commands were not executed in the order of submission");
                last = index;
            }
        }

        private void requireTrue(final int number, final Outcome outcome) {
            seen.add(outcome);
            if (outcome != Outcome.INDETERMINATE) {
                assertEquals(outcome == Outcome.COMMITTED, executed.containsKey(number),
                        "command " + number + " was answered as " + outcome);
            }
        }

        private void trouble() {
            final long untilNs = cluster.nowNs() + random.nextInt(1_500) * MS;
            switch (random.nextInt(6)) {
                case 0 -> refusesUntilNs = untilNs;
                case 1 -> repliesLostUntilNs = untilNs;
                case 2 -> {
                    restart();
                    down = (int) Math.max(1, cluster.counters(1).get(NodeCounter.LEADER));
                    cluster.crash(down, random.nextBoolean());
                }
                case 3 -> restart();
                default -> {
                }
            }
        }

        private void restart() {
            if (down != 0) {
                cluster.start(down);
                down = 0;
            }
        }

        private void submit(final int number) {
            client.submit(new byte[] {(byte) number, (byte) (number >> 8), 0, 0},
                    reply -> answered.put(number, reply.outcome()));
        }

        private void talk(final int ms) {
            for (int i = 0; i < ms && (i < 600 || answered.size() < submitted); i++) {
                client.doWork();
                cluster.passUntil(cluster.nowNs() + MS);
            }
        }

        @Override
        public boolean send(final int member, final ClientRequest request,
                final DirectBuffer body, final int offset, final int length) {
            final boolean isRefused = cluster.nowNs() < refusesUntilNs && random.nextInt(3) > 0;
            return !isRefused && cluster.way().send(member, request, body, offset, length);
        }

        @Override
        public int poll(final ReplyHandler handler) {
            return cluster.way().poll(
                    cluster.nowNs() < repliesLostUntilNs ? reply -> {} : handler);
        }

        @Override
        public void close() {
            cluster.way().close();
        }
    }

    @Test
    void noCommandIsExecutedTwiceAndEachReplyIsCorrect() {
        final Set<Outcome> seen = EnumSet.noneOf(Outcome.class);
        for (int seed = 1; seed <= SEEDS; seed++) {
            new Trial(seed, seen).run();
        }
        assertTrue(seen.contains(Outcome.COMMITTED) && seen.contains(Outcome.INDETERMINATE),
                "the runs had only " + seen);
    }
}
