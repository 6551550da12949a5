package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.RunFolder;
import io.quorate.results.RunPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class CommitRunTest {
    private static final long MEASURE_NS = TimeUnit.MILLISECONDS.toNanos(30);

    @TempDir
    private Path directory;

    /** Answers its commands one by one, and takes so long for each. */
    private static class Steady implements Peer {
        private final Deque<Long> outstanding = new ArrayDeque<>();
        private final long eachNs;
        private long applied;

        Steady(final long eachNs) {
            this.eachNs = eachNs;
        }

        @Override
        public boolean send(final DirectBuffer command, final int offset, final int length) {
            return outstanding.add(command.getLong(offset));
        }

        @Override
        public void poll(final LongConsumer onAnswer) {
            if (!outstanding.isEmpty()) {
                final long startNs = System.nanoTime();
                while (System.nanoTime() - startNs < eachNs) {
                    Thread.onSpinWait();
                }
                applied++;
                onAnswer.accept(outstanding.remove());
            }
        }

        @Override
        public int leader() {
            return 0;
        }

        @Override
        public void kill(final int node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restart(final int node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long applied() {
            return applied;
        }

        @Override
        public void close() {
            // it has nothing open
        }
    }

    /** The rates whose latencies were recorded. */
    private List<String> recorded(final long eachNs, final double bestPerSecond,
            final Integer... rates) throws IOException {
        System.setProperty(RunFolder.PROPERTY, directory.toString());
        try (RunPart part = RunPart.ofThisJvm()) {
            final CommitRun run = new CommitRun(new Steady(eachNs), PeerKind.QUORATE_DEPLOYED, "",
                    PeerConfig.ofLoad(Durability.PAGE_CACHE, 32, 64, directory),
                    new ForkPlan(Durability.PAGE_CACHE, List.of(32), List.of(64), 0, MEASURE_NS, 0,
                            0, List.of(rates), Links.LOOPBACK), part);
            run.measureRates(32, bestPerSecond);
            run.verify();
        } finally {
            System.clearProperty(RunFolder.PROPERTY);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.map(Path::toString).filter(name -> name.endsWith(".hlog"))
                    .map(name -> name.replaceFirst(".*_rate=(\\d+).*", "$1")).sorted().toList();
        }
    }

    @Test
    void eachRateIsRecordedUpToTheBestOfTheClosedLoops() throws IOException {
        assertEquals(List.of("10", "20"), recorded(0, 25, 10, 20, 30));
    }

    @Test
    void aLoadDuringWhichANodeEndsGivesNoFigure() {
        final Peer failing = new Steady(0) {
            @Override
            public boolean isCaughtUp() {
                if (applied() > 0) {
                    throw new IllegalStateException("node 1 ended by itself");
                }
                return true;
            }

            @Override
            public boolean isOrdered() {
                return false;
            }
        };
        final CommitRun run = new CommitRun(failing, PeerKind.QUORATE_IN_PROCESS, "",
                PeerConfig.ofLoad(Durability.PAGE_CACHE, 32, 64, directory),
                new ForkPlan(Durability.PAGE_CACHE, List.of(32), List.of(64), 0, MEASURE_NS, 0, 0,
                        List.of(), Links.LOOPBACK), null);

        assertEquals("node 1 ended by itself",
                assertThrows(IllegalStateException.class, () -> run.measure(32, 64)).getMessage());
    }

    @Test
    void aRateThatIsMissedHasNoLatencies() throws IOException {
        assertEquals(List.of(), recorded(TimeUnit.MILLISECONDS.toNanos(1), 1e6, 5000, 6000));
    }
}
