package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BroadcastQueriesTest {
    private static final long RESPONSE_NS = 100;

    private final ScriptedChannel channel = new ScriptedChannel();
    private final MemberTable members = new MemberTable(new ClientSettings(7, Map.of(1, "", 2, ""),
            1, 1, RESPONSE_NS, 1, 20 * RESPONSE_NS, 20 * RESPONSE_NS, true), channel, 0);
    private final BroadcastQueries queries =
            new BroadcastQueries(ClientRequest.allocated(), channel, members, RESPONSE_NS);

    private Call begin(final long nowNs) {
        final Call call = new Call(CallKind.CHECK, 0, new byte[1], Long.MAX_VALUE,
                (ended, outcome, reply) -> {});
        call.answers = new TreeMap<>();
        queries.add(call);
        work(nowNs);
        return call;
    }

    private void work(final long nowNs) {
        members.nowNs = nowNs;
        queries.doWork(1);
    }

    private void answer(final int request, final long nowNs) {
        queries.onReply(Outcome.ANSWERED,
                ClientReply.allocated().correlation(channel.correlations.get(request)));
        work(nowNs);
    }

    @Test
    void itWaitsForAMemberThatIsStillConnecting() {
        channel.unconnected.add(2);
        final Call call = begin(0);
        answer(0, 1);
        assertFalse(call.isDone);

        channel.unconnected.clear();
        work(2);
        answer(1, 3);

        assertTrue(call.isDone);
        assertEquals(Set.of(1, 2), call.answers.keySet());
    }

    @Test
    void itWaitsUntilTheClientKnowsAllMembers() {
        channel.knowsMembers = false;
        final Call call = begin(0);
        answer(0, 1);
        answer(1, 2);
        assertFalse(call.isDone);

        channel.knowsMembers = true;
        work(3);

        assertTrue(call.isDone);
    }

    @Test
    void aSilentMemberTakesAQuarterOfAShortCallTimeout() {
        final Call call = begin(0);
        call.deadlineNs = RESPONSE_NS;

        answer(0, RESPONSE_NS / 4 + 1);

        assertTrue(call.isDone);
    }

    @Test
    void aMemberWhoseProcessHasEndedDelaysNothing() {
        channel.gone.add(2);
        final Call call = begin(0);

        answer(0, 1);

        assertTrue(call.isDone);
    }

    @Test
    void aSilentMemberDelaysOneQueryAndIsAwaitedAgainOnceItAnswers() {
        final Call first = begin(0);
        answer(0, 2 * RESPONSE_NS);
        assertFalse(first.isDone);
        work(2 * RESPONSE_NS + 1);
        assertTrue(first.isDone);

        final Call second = begin(300);
        answer(2, 301);
        assertTrue(second.isDone);

        final Call third = begin(400);
        answer(1, 401);
        answer(4, 402);
        assertFalse(third.isDone);
        assertEquals(Set.of(1), third.answers.keySet());
    }

    @Test
    void aSilentMemberIsAwaitedAgainOnceAnyMessageComesFromIt() {
        final Call first = begin(0);
        answer(0, 2 * RESPONSE_NS + 1);
        assertTrue(first.isDone);
        channel.messagesOfEach++;

        final Call second = begin(300);
        answer(2, 301);

        assertFalse(second.isDone);
    }
}
