package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults that a run has or not, and the line that replays just this run. */
class FaultSwitchesTest {
    private static final long SEED = 3;

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(value = Fault.class, names = {"HALF_MENDED", "LONG_ROUND_TRIP", "MIXED_SETTINGS",
        "WALL_CLOCK_STEP", "LONG_ANSWER", "SLOW_RESTORE", "QUIET_HOURS", "LONG_OUTAGE"})
    void aFaultThatIsAskedForStrikesAndNoRuleBreaks(final Fault fault) {
        long struck = 0;
        for (long seed = 1; seed <= 5; seed++) {
            struck += Simulation.of(seed).nodes(3).minutes(1).with(fault).run().coverage()
                    .of(fault);
        }
        assertTrue(struck > 0, fault + " never struck");
    }

    /** One frame, delayed just before the faults end, holds up the link between the two voters. */
    @Test
    void aDelayedFrameDoesNotBlockAnOrderedLinkOnceFaultsHaveEnded() {
        assertTrue(Simulation.of(342).minutes(1)
                .with(Fault.SLOW_RESTORE, Fault.QUIET_HOURS, Fault.LONG_OUTAGE).run()
                .committed() > 0);
    }

    @Test
    void aFaultThatIsLeftOutNeverStrikes() {
        assertEquals(0, Simulation.of(SEED).minutes(1).without(Fault.MIXED_SETTINGS).run()
                .coverage().of(Fault.MIXED_SETTINGS));
        assertNotEquals(hash(Simulation.of(SEED).without(Fault.MIXED_SETTINGS)),
                hash(Simulation.of(SEED).with(Fault.MIXED_SETTINGS)));
    }

    private static long hash(final Simulation simulation) {
        return simulation.minutes(1).run().traceHash();
    }

    @Test
    void aFaultThatEveryRunHasCannotBeSwitched() {
        final Simulation simulation = Simulation.of(SEED);
        final String sent = assertThrows(IllegalArgumentException.class,
                () -> simulation.without(Fault.LOSS)).getMessage();
        assertTrue(sent.startsWith("LOSS cannot be switched on or off; these can: ["), sent);
    }

    /** Replies differ with each life of the state machine: the checkers find that at once. */
    @Test
    void theReplayOfAFailureNamesAllThatWasSet() {
        final int[] made = {0};
        final SimulationFailure failure = assertThrows(SimulationFailure.class,
                () -> Simulation.of(SEED).nodes(3).minutes(1).churn(false)
                        .stateMachine(() -> replying(++made[0])).commands(random -> new byte[8])
                        .with(Fault.MIXED_SETTINGS).without(Fault.PRIORITIES).run());
        assertTrue(failure.getMessage().contains("  replay: Simulation.of(3L).nodes(3).minutes(1)"
                + ".churn(false).stateMachine(...).commands(...).with(Fault.MIXED_SETTINGS)"
                + ".without(Fault.PRIORITIES).run()"),
                failure::getMessage);
    }

    private static io.quorate.port.StateMachine replying(final int number) {
        return (final long index, final DirectBuffer command, final int offset, final int length,
                final MutableDirectBuffer reply) -> {
            reply.putInt(0, number);
            return Integer.BYTES;
        };
    }
}
