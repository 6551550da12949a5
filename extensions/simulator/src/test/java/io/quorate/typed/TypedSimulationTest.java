package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.sim.Simulation;
import io.quorate.sim.SimulationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulator runs the handlers of a typed state machine, or says why it cannot. */
class TypedSimulationTest {
    record Next() implements Command<Long> {
    }

    record Opaque() implements Command<String> {
    }

    private static final class Careless extends TypedStateMachine {
        Careless(final AtomicLong shared) {
            super(Codec.records());
            onCommand(Next.class, next -> shared.incrementAndGet());
            onCommand(Opaque.class, opaque -> "half a pair: \uD83D");
        }
    }

    private final AtomicLong shared = new AtomicLong();
    private final Simulation careless =
            Simulation.of(1).nodes(3).minutes(1).stateMachine(() -> new Careless(shared));

    private static void assertFails(final String words, final Simulation simulation) {
        final String message = assertThrows(SimulationFailure.class, simulation::run).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    @Tag("ci")
    void aDeterministicOnePassesWithTimersSizesAndSnapshots() {
        for (int seed = 1; seed <= Integer.getInteger("typed.seeds", 3); seed++) {
            final List<Mailbox> lives = new ArrayList<>();
            Simulation.of(seed).minutes(1).stateMachine(() -> {
                lives.add(new Mailbox(500));
                return lives.getLast();
            }).commands(Codec.records(), random -> new Mailbox.Post(random.nextInt(3))).run();

            assertTrue(lives.stream().anyMatch(mailbox -> mailbox.posts > 0));
        }
    }

    @Test
    void aHandlerThatRepliesDifferentlyOnTwoMembersIsNamed() {
        assertFails("not deterministic", careless.commands(Codec.records(), random -> new Next()));
    }

    @Test
    void aRunInWhichNoCommandReachesAHandlerFails() {
        assertFails("no command reached a handler", careless.commands(random -> new byte[8]));
    }

    @Test
    void aCommandWithoutAHandlerAndAReplyThatCannotBeEncodedAreNamed() {
        assertFails("no handler for Post",
                careless.commands(Codec.records(), random -> new Mailbox.Post(1)));
        assertFails("reply cannot be encoded",
                careless.commands(Codec.records(), random -> new Opaque()));
    }
}
