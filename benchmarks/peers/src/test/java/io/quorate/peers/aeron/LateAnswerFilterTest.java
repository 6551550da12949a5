package io.quorate.peers.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LateAnswerFilterTest {
    private static final int OLD_LEADER = 7;
    private static final int NEW_LEADER = -3;

    private final LateAnswerFilter filter = new LateAnswerFilter();
    private final List<Long> passed = new ArrayList<>();

    @Test
    void whatAnOldLeaderAnswersAfterItsSuccessorIsDropped() {
        answer(OLD_LEADER, 0);
        answer(NEW_LEADER, 5);
        answer(OLD_LEADER, 1);
        answer(NEW_LEADER, 6);

        assertEquals(List.of(0L, 5L, 6L), passed);
    }

    @Test
    void aLeaderThatRepeatsAnAnswerIsNotCoveredUp() {
        answer(OLD_LEADER, 0);
        answer(OLD_LEADER, 0);
        answer(NEW_LEADER, 0);

        assertEquals(List.of(0L, 0L, 0L), passed);
    }

    @Test
    void anOldLeaderThatLeadsAgainIsHeard() {
        answer(OLD_LEADER, 0);
        answer(NEW_LEADER, 1);
        answer(OLD_LEADER, 2);

        assertEquals(List.of(0L, 1L, 2L), passed);
    }

    private void answer(final int stream, final long number) {
        filter.pass(stream, number, passed::add);
    }
}
