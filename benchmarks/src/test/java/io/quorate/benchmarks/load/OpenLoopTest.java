package io.quorate.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenLoopTest {
    private static final long MS = 1_000_000;

    private final List<Long> sent = new ArrayList<>();
    private boolean hasRoom = true;
    private final OpenLoop loop = new OpenLoop(number -> hasRoom && sent.add(number));

    @Test
    void whatFindsNoRoomWaitsAndKeepsTheTimeAtWhichItWasDue() {
        loop.start(10 * MS, 1000);
        hasRoom = false;
        assertEquals(3, loop.step(12 * MS));

        hasRoom = true;
        loop.stop();
        loop.step(50 * MS);

        assertEquals(List.of(0L, 1L, 2L), sent);
        assertEquals(11 * MS, loop.dueNs(1));
        assertEquals(3, loop.unanswered());
    }

    @Test
    void anotherRateBeginsWithTheNextRequestAndLeavesEarlierOnesAlone() {
        loop.start(0, 1000);
        loop.step(MS);
        loop.rate(100);
        loop.step(25 * MS);

        assertEquals(List.of(0L, MS, 2 * MS, 12 * MS, 22 * MS),
                loop.requests().mapToObj(loop::dueNs).toList());
    }

    @Test
    void anOutageEndsWithTheFirstCommitOfARequestThatWasDueAfterItsBeginning() {
        loop.start(0, 1000);
        loop.step(3 * MS);
        loop.onAnswer(0, Outcome.COMMITTED, 5 * MS);
        loop.onAnswer(2, Outcome.INDETERMINATE, 6 * MS);
        assertEquals(-1, loop.firstCommitAfterNs(2 * MS, any -> true));

        loop.onAnswer(3, Outcome.COMMITTED, 9 * MS);

        assertEquals(7 * MS, loop.firstCommitAfterNs(2 * MS, any -> true));
        assertEquals(1, loop.unanswered());
    }
}
