package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client with a request a millisecond, in virtual time. */
class RecoveryTimeMeterTest {
    private static final long MS = 1_000_000;

    private final List<Long> open = new ArrayList<>();           // when each was due
    private final RecoveryTimeMeter brownout =
            new RecoveryTimeMeter(timeNs -> open.stream().anyMatch(dueNs -> dueNs < timeNs));

    private long issue(final long dueMs) {
        open.add(dueMs * MS);
        return dueMs * MS;
    }

    private void commit(final long dueNs, final long atNs, final boolean isAfter) {
        open.remove(dueNs);
        brownout.onCommit(dueNs, atNs);
        if (isAfter) {
            brownout.onCommitAfter(dueNs, atNs);
        }
    }

    private void commitAfter(final long dueNs, final long atMs) {
        commit(dueNs, atMs * MS, true);
    }

    /** So many requests from that millisecond on, answered after 1 ms, every fiftieth after 3. */
    private void calm(final int count, final long fromMs) {
        brownout.start();
        for (int i = 0; i < count; i++) {
            final long dueMs = fromMs + i;
            commit(issue(dueMs), (dueMs + (i % 50 == 49 ? 3 : 1)) * MS, false);
        }
        brownout.learn();
    }

    @Test
    void itEndsWithACommitInUsualTimeWhenNoOlderRequestIsLeft() {
        calm(300, 0);                                    // p99 is 3 ms: up to 6 are usual
        brownout.onFault();
        final long first = issue(400);
        final long second = issue(470);
        final long third = issue(495);
        final long fourth = issue(496);

        commitAfter(first, 500);
        assertFalse(brownout.isOver(), "it waited for 100 ms");
        commitAfter(third, 500);
        assertFalse(brownout.isOver(), "in time, but there is an older one");
        commitAfter(second, 501);
        assertFalse(brownout.isOver(), "the last of the backlog, and late");
        commitAfter(fourth, 502);
        assertTrue(brownout.isOver());
        assertEquals(502 * MS, brownout.overNs());

        commitAfter(issue(503), 504);
        assertEquals(502 * MS, brownout.overNs(), "it ends once");
    }

    @Test
    void anOutageWithoutABacklogIsOverWithItsFirstCommit() {
        calm(300, 0);
        brownout.onFault();
        commitAfter(issue(400), 406);

        assertEquals(406 * MS, brownout.overNs());
    }

    @Test
    void twiceThe99thPercentileIsUsualAndMoreIsNot() {
        calm(300, 0);
        brownout.onFault();
        commitAfter(issue(400), 407);
        assertFalse(brownout.isOver());
    }

    @Test
    void ofFewRequestsNobodyCanSayWhatIsUsualUntilTrialsHaveMadeThemMany() {
        calm(100, 0);                                    // of which the first tells nothing
        brownout.onFault();
        commitAfter(issue(200), 200);
        assertFalse(brownout.canEnd());
        assertFalse(brownout.isOver());

        calm(50, 1000);
        assertTrue(brownout.canEnd());
        assertFalse(brownout.isOver());
    }

    @Test
    void whatWasDueInAnOutageOrBeforeALeaderWasKnownIsNotUsual() {
        calm(300, 0);
        brownout.onFault();
        for (int i = 0; i < 100; i++) {
            commitAfter(issue(400), 500);
        }
        brownout.start();
        for (int i = 0; i < 50; i++) {
            commit(issue(1000), 1100 * MS, false);    // all due before the first commit
        }
        brownout.upset();
        for (int i = 0; i < 50; i++) {
            commit(issue(1100), 1200 * MS, false);
        }
        brownout.learn();
        brownout.onFault();
        commitAfter(issue(1300), 1307);

        assertFalse(brownout.isOver(), "7 ms are not usual");
    }
}
