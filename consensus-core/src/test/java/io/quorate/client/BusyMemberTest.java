package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.calls.CallKind;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client waits for a member that is busy, and takes answers that come late. */
class BusyMemberTest extends ScriptedClient {
    private void read() {
        client.add(new Call(CallKind.READ, ReadLevel.LINEARIZABLE.code(), new byte[1],
                nowNs + 30_000 * MS, (call, outcome, reply) -> outcomes.add("read " + outcome)));
        run();
    }

    private void notice(final long correlation, final int leader, final long index) {
        script.correlations.add(correlation);
        reply(script.correlations.size() - 1, Outcome.ANSWERED, leader, index);
        script.correlations.remove(script.correlations.size() - 1);
    }

    private void busyFor(final int seconds, final int leader, final long query) {
        for (int ms = 0; ms < seconds * 1_000; ms += 100) {
            notice(LeaderNotice.BUSY, leader, query);
            pass(100);
        }
    }

    @Test
    void itStaysWithABusyLeaderUntilTheCallTimesOut() {
        open(2);
        said();

        busyFor(19, 2, 0);
        assertEquals(List.of(), said());

        busyFor(12, 2, 0);
        assertEquals(List.of("1 INDETERMINATE"), outcomes);
    }

    @Test
    void aRunningQueryIsNotSentToTheNextLeader() {
        read();
        final long query = script.correlations.get(0);
        busyFor(1, 1, query);

        notice(LeaderNotice.CORRELATION, 2, 5);
        busyFor(5, 0, query);
        reply(0, Outcome.ANSWERED, 2, 1);

        assertEquals(List.of("1: kind 3"), said());
        assertEquals(List.of("read ANSWERED"), outcomes);
    }

    @Test
    void aQueryThatOutlastsTheCallTimeoutFailsAsAQueryAndNotForWantOfALeader() {
        read();

        busyFor(31, 1, script.correlations.get(0));

        assertEquals(List.of("read REFUSED"), outcomes);
    }

    @Test
    void aQueryIsSentAgainWhenItsMemberNoLongerSaysThatItRuns() {
        read();
        busyFor(1, 1, script.correlations.get(0));

        pass(1_001);

        assertEquals(2, said().size());
    }

    @Test
    void theLateAnswerOfAMemberThatWasLeftEndsTheReadOnce() {
        read();
        pass(1_001);

        reply(0, Outcome.ANSWERED, 1, 1);
        assertEquals(List.of("read ANSWERED"), outcomes);

        reply(1, Outcome.ANSWERED, 1, 1);
        assertEquals(List.of("read ANSWERED"), outcomes);
        assertEquals(0, client.unanswered());
    }

    @Test
    void repliesThatNobodyAwaitsAnyMoreAreProgressAsNewerOnesQueueBehindThem() {
        read();

        for (int i = 0; i < 10; i++) {
            notice((1L << 62) + 1_000 + i, 1, 1);
            pass(500);
        }

        assertEquals(1, said().size());
    }
}
