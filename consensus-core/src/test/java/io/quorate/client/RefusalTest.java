package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a client reacts to refusals and to members that are gone. */
class RefusalTest extends ScriptedClient {
    @Test
    void aMemberWhoseProcessHasEndedIsLeftAtOnceAndItsCommandsAreResent() {
        open(2);
        said();
        run();
        assertEquals(List.of(), said());
        script.gone.add(2);
        run();
        assertEquals(List.of("3: 1/1 of 17"), said());
    }

    @Test
    void aBrokenConnectionRepeatsCommandsAtTheSameMemberAndLeavesAChangeInDoubtAtOnce() {
        open(2);
        client.add(new Call(CallKind.CHANGE, 0, new byte[1], nowNs + 30_000 * MS,
                (call, outcome, reply) -> outcomes.add("change " + outcome)));
        run();
        said();

        script.disconnected.add(2);
        run();

        assertEquals(List.of("2: 1/1 of 17"), said());
        assertEquals(List.of("change INDETERMINATE"), outcomes);
    }

    @Test
    void aLeaderThatWasRestartedBeforeItWasElectedIsAskedAtOnce() {
        open(3);
        script.gone.add(2);
        script.restarted.add(2);
        reply(2, Outcome.NOT_LEADER, 2, 0);
        assertEquals("2: 1/1 of 17", said().get(3));
        run();
        assertEquals(List.of(), said(), "nor is it left again");
    }

    @Test
    void theNextLeaderIsAskedForSoonAtFirstAndThenLessOften() {
        open(3);
        said();
        script.gone.add(3);
        run();
        final List<Long> pausesUs = new ArrayList<>();
        for (int attempt = 0; attempt < 21; attempt++) {
            reply(0, Outcome.NOT_LEADER, 0, 0);
            said();
            final long refusedNs = nowNs;
            while (script.said.isEmpty()) {
                nowNs += MS / 8;
                run();
            }
            pausesUs.add((nowNs - refusedNs) / 1_000);
        }
        assertEquals(List.of(625L), pausesUs.stream().limit(16).distinct().toList());
        assertEquals(List.of(1_250L, 2_500L, 5_000L, 10_000L, 10_000L),
                pausesUs.subList(16, pausesUs.size()));
    }

    @Test
    void anOverloadedLeaderIsTriedAgainAfterDelaysThatDouble() {
        open(3);
        reply(2, Outcome.OVERLOADED, 3, 0);
        for (int pause = 20; pause <= 640; pause *= 2) {
            said();
            pass(pause - 1);
            assertEquals(List.of(), said());
            pass(1);
            assertEquals(List.of("3: 1/1 of 17"), soFar());
            reply(0, Outcome.OVERLOADED, 3, 0);
        }
        said();
        pass(640);
        reply(0, Outcome.COMMITTED, 3, 18);
        assertEquals(List.of("1 COMMITTED"), outcomes);
    }

    @Test
    void aCallRefusedForOverloadUntilItsTimeoutWasNotExecuted() {
        open(3);
        reply(2, Outcome.OVERLOADED, 3, 0);
        while (outcomes.isEmpty()) {
            said();
            pass(640);
            if (!script.correlations.isEmpty()) {
                reply(0, Outcome.OVERLOADED, 3, 0);
            }
        }
        assertEquals(List.of("1 OVERLOADED"), outcomes);
    }

    /** Sends four commands to member 3: requests 2 to 5. */
    private void openWithFour() {
        open(3);
        for (int i = 0; i < 3; i++) {
            submit();
        }
        run();
        assertEquals(List.of("3: 1/1 of 17", "3: 2/1 of 17", "3: 3/1 of 17", "3: 4/1 of 17"),
                soFar().subList(2, 6));
    }

    /** The requests after the first six. */
    private List<String> since() {
        return soFar().subList(6, script.said.size());
    }

    @Test
    void aRefusedCommandIsResentOnceWithAllThatFollowedIt() {
        openWithFour();
        reply(3, Outcome.BACK_PRESSURED, 3, 0);
        reply(2, Outcome.COMMITTED, 3, 18);
        pass(11);
        assertEquals(List.of("3: 2/2 of 17", "3: 3/2 of 17", "3: 4/2 of 17"), since());
        reply(4, Outcome.OUT_OF_SEQUENCE, 3, 0);         // late, of the first attempts
        reply(5, Outcome.OUT_OF_SEQUENCE, 3, 0);
        pass(11);
        assertEquals(3, since().size());
        for (int place = 6; place <= 8; place++) {
            reply(place, Outcome.COMMITTED, 3, 19);
        }
        assertEquals(List.of("1 COMMITTED", "2 COMMITTED", "3 COMMITTED", "4 COMMITTED"),
                outcomes);
    }

    @Test
    void afterAnOverloadOnlyAsManyAreResentAsTheLeaderHadAcceptedButAtLeastOne() {
        openWithFour();
        for (int place = 2; place <= 5; place++) {
            reply(place, Outcome.OVERLOADED, 3, 0);
        }
        pass(21);
        assertEquals(List.of("3: 1/1 of 17"), since());

        reply(6, Outcome.COMMITTED, 3, 20);
        pass(1);
        assertEquals(List.of("3: 1/1 of 17", "3: 2/2 of 17", "3: 3/2 of 17"), since());
    }

    @Test
    void aLostCommandIsResentWhenALaterOneIsOutOfSequence() {
        openWithFour();
        reply(5, Outcome.OUT_OF_SEQUENCE, 3, 0);         // and 1, 2 and 3 never arrive
        pass(11);
        assertEquals(List.of("3: 1/1 of 17", "3: 2/1 of 17", "3: 3/1 of 17", "3: 4/1 of 17"),
                since());
    }

    @Test
    void aCommandRefusedTwiceIsResentTwice() {
        openWithFour();
        reply(2, Outcome.BACK_PRESSURED, 3, 0);
        pass(11);
        reply(7, Outcome.BACK_PRESSURED, 3, 0);          // the second, for the second time
        pass(11);
        assertEquals(List.of("3: 2/1 of 17", "3: 3/1 of 17", "3: 4/1 of 17"),
                since().subList(4, since().size()));
    }

    @Test
    void withFailOnOverloadACallFailsAtOnceAndTheClientGoesOn() {
        client = connect(false);
        open(3);
        reply(2, Outcome.OVERLOADED, 3, 0);
        assertEquals(List.of("1 OVERLOADED"), outcomes);
        said();
        submit();
        run();
        assertEquals(List.of("3: 2/2 of 17"), said());
    }
}
