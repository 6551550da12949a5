package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.Rigs;
import io.quorate.results.run.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("ci")
@Timeout(240)
class TrialStartWaiterTest {
    private static final long MS = 1_000_000;

    /** Whether a seed draws a wait of more than 900 ms, and then one of less than 100. */
    private static boolean drawsLongThenShort(final FaultSchedule schedule, final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        return schedule.drawWaitNs(random) > 900 * MS && schedule.drawWaitNs(random) < 100 * MS;
    }

    @Test
    void aChangeOfLeaderDuringTheWatchIsCountedAndTheNextTrialBeginsAtZero() {
        try (ClusterRig rig =
                Rigs.launch("election-timeout", "2s..2500ms")) {
            final Member first = rig.awaitLeader();
            final List<Future<?>> transfers = new ArrayList<>();
            final TrialStartWaiter waiter = new TrialStartWaiter(rig, 1);
            final int[] turns = {0};
            waiter.watchFor(1000 * MS);

            waiter.await(() -> {
                if (++turns[0] == 100) {
                    transfers.add(first.node().transfer(0));
                }
            });
            assertTrue(transfers.get(0).isDone());
            assertEquals(1, waiter.counts().get(Measure.NEEDLESS_ELECTIONS));
            assertTrue(waiter.counts().get(Measure.WATCHED_NS) >= 1000 * MS);

            waiter.watchFor(0);
            waiter.await(() -> {});
            assertEquals(0, waiter.counts().get(Measure.NEEDLESS_ELECTIONS));
        }
    }

    @Test
    void aNeedlessElectionDoesNotReplaceALongWaitByAShortOne() {
        try (ClusterRig rig = Rigs.launch("heartbeat", "10ms")) {
            final long seed = LongStream.range(0, 10_000).filter(each ->
                    drawsLongThenShort(FaultSchedule.of(10 * MS).and(1000 * MS), each))
                    .findFirst().orElseThrow();
            rig.prepareRestarts(() -> {});
            rig.awaitHealthy(() -> {});
            final Member first = rig.awaitLeader();
            final List<Future<?>> transfers = new ArrayList<>();
            final long startNs = System.nanoTime();

            new TrialStartWaiter(rig, 1, seed).await(() -> {
                if (transfers.isEmpty() && System.nanoTime() - startNs > 200 * MS) {
                    transfers.add(first.node().transfer(0));
                }
            });

            assertTrue(System.nanoTime() - startNs > 900 * MS);
        }
    }
}
