package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverTimerTest {
    private static final long FAULT_NS = 1000;

    private record Commit(int group, long issuedNs, long answeredNs, boolean isOfNewLeader) {
    }

    private long nowNs = FAULT_NS;

    @Test
    void theTimeRunsFromBeforeTheFaultUntilTheAnswerHoweverLateThatIsReported() {
        final FailoverTimer timer = timer(1);

        assertEquals(70, timer.time(() -> nowNs += 20, commits(new Commit(0, 1030, 1070, true))));
        assertEquals(FAULT_NS, timer.faultNs());
        assertEquals(1070, timer.recoveredNs());
    }

    @Test
    void neitherTheOldLeadersAnswerNorThatToAnOlderRequestEndsAFailover() {
        assertEquals(90, timer(1).time(() -> {}, commits(new Commit(0, 1001, 1002, false),
                new Commit(0, 999, 1080, true), new Commit(0, 1000, 1090, true))));
    }

    @Test
    void theFirstCommitOfTheSlowestGroupEndsAFailoverOfSeveral() {
        assertEquals(80, timer(3).time(() -> {}, commits(new Commit(1, 1001, 1050, true),
                new Commit(1, 1001, 1099, true), new Commit(0, 1001, 1080, true),
                new Commit(2, 1001, 1060, true))));
    }

    @Test
    void commitsBeforeTheFaultAndAfterTheEndChangeNothing() {
        final FailoverTimer timer = timer(1);
        timer.onCommit(0, 900, 910, true);
        assertFalse(timer.hasRecovered());

        timer.time(() -> {}, commits(new Commit(0, 1001, 1070, true)));
        timer.onCommit(0, 1002, 1200, true);
        assertTrue(timer.hasRecovered());
        assertEquals(1070, timer.recoveredNs());
    }

    @Test
    void aFailoverThatDoesNotEndIsAnErrorAndNotATime() {
        final String message = assertThrows(IllegalStateException.class,
                () -> timer(3).time(() -> {}, timer -> {
                    nowNs += 1_000_000_000;
                    timer.onCommit(1, FAULT_NS, nowNs, true);
                })).getMessage();

        assertTrue(message.startsWith("no new leader has committed a request within 5 s of the"
                + " fault in 2 of 3 groups; "), message);
    }

    @Test
    void aTimerIsNotUsedForASecondFailover() {
        final FailoverTimer timer = timer(1);
        timer.time(() -> {}, commits(new Commit(0, 1001, 1070, true)));

        assertThrows(IllegalStateException.class, () -> timer.time(() -> {}, commits()));
    }

    private FailoverTimer timer(final int groups) {
        return new FailoverTimer(groups, Duration.ofSeconds(5), () -> nowNs);
    }

    /** Reports one commit in each turn, each 100 ns after its answer. */
    private FailoverTimer.Load commits(final Commit... all) {
        final Iterator<Commit> commits = List.of(all).iterator();
        return timer -> {
            final Commit next = commits.next();
            nowNs = next.answeredNs + 100;
            timer.onCommit(next.group, next.issuedNs, next.answeredNs, next.isOfNewLeader);
        };
    }
}
