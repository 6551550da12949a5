package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RepeatedWritesTest {
    private static final int KILLED = 1;

    @Test
    void allGroupsAreAskedAtOnceAndEachAgainUntilAnotherMemberHasCommitted() {
        final List<Iterator<Reply>> replies = List.of(
                List.of(reply(Outcome.COMMITTED, KILLED), reply(Outcome.COMMITTED, 2)).iterator(),
                List.of(reply(Outcome.COMMITTED, 2)).iterator(),
                List.of(reply(Outcome.INDETERMINATE, 2), reply(Outcome.COMMITTED, 3)).iterator());
        final List<Integer> asked = new ArrayList<>();
        final RepeatedWrites writes = new RepeatedWrites(3, KILLED, group -> {
            asked.add(group);
            return CompletableFuture.completedFuture(replies.get(group).next());
        }, CompletableFuture::join);

        new FailoverTimer(3, Duration.ofMinutes(5)).time(() -> assertEquals(List.of(), asked),
                writes);

        assertEquals(List.of(0, 1, 2, 0, 2), asked);
        assertEquals(3, writes.successorId());
    }

    private static Reply reply(final Outcome outcome, final int leaderId) {
        return Reply.of(outcome, 1, leaderId, new byte[0]);
    }
}
