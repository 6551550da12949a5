package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An election that gets in the way of a transfer does not end it. */
class TransferRetriesTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final String LOST = "REFUSED: LOST: member 3 leads in term 3 (0 is none)";
    private static final String ABORTED = "REFUSED: ABORTED";
    private static final String REFUSED = "REFUSED: leadership was not transferred: ";
    private static final String DONE = "";

    private final Deque<String> answers = new ArrayDeque<>();

    private void ask() {
        final String answer = answers.remove();
        if (!answer.equals(DONE)) {
            throw new IllegalStateException(answer);
        }
    }

    @Test
    void theMemberThatWasElectedMeanwhileIsAskedToHandOver() {
        answers.addAll(List.of(LOST, LOST, DONE));
        new TransferRetries(LONG, this::ask, () -> false).run();
        assertEquals(0, answers.size());
    }

    @Test
    void aMemberThatLeadsAfterAllIsNotAskedToHandOver() {
        answers.addAll(List.of(LOST, ABORTED));
        new TransferRetries(LONG, this::ask, () -> true).run();
        assertEquals(1, answers.size());
    }

    @Test
    void aTransferThatItsLeaderAbortedIsNotRepeated() {
        answers.addAll(List.of(LOST, ABORTED, DONE));
        final var attempts = new TransferRetries(LONG, this::ask, () -> false);
        assertEquals(ABORTED,
                assertThrows(IllegalStateException.class, attempts::run).getMessage());
    }

    @Test
    void aMemberThatLeadsAlreadyIsNoRefusal() {
        answers.add(REFUSED + "NO_SUCCESSOR");
        assertFalse(new TransferRetries(LONG, this::ask, () -> true).run());
    }

    @Test
    void aMemberThatIsNoVoterIsRefusedAtOnce() {
        answers.addAll(List.of(REFUSED + "NO_SUCCESSOR", DONE));
        final var attempts = new TransferRetries(LONG, this::ask, () -> false);
        assertThrows(IllegalStateException.class, attempts::run);
    }

    @Test
    void anotherTransferAndAChangeOfMembersAreWaitedFor() {
        answers.addAll(List.of(REFUSED + "TRANSFER_IN_FLIGHT", REFUSED + "CHANGE_IN_FLIGHT", DONE));
        assertTrue(new TransferRetries(LONG, this::ask, () -> false).run());
    }

    @Test
    void theLastAnswerIsToldWhenTheTimeIsUp() {
        answers.addAll(List.of(LOST, DONE));
        final var attempts = new TransferRetries(Duration.ZERO, this::ask, () -> false);
        assertEquals(LOST, assertThrows(IllegalStateException.class, attempts::run).getMessage());
    }
}
