package io.quorate.peers.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.peers.PeersCommand;
import io.quorate.peers.locks.CompetingLockOwnerMain.Turn;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The comparison of locks. */
class LocksCommandTest {
    @Test
    void aHandoverIsFromOneOwnersUnlockToTheOthersLock() {
        assertEquals(List.of(3L, 5L), LockMeasurementRun.handoversNs(
                List.of(new Turn(0, 10), new Turn(45, 50)),
                List.of(new Turn(13, 20), new Turn(22, 40))));
    }

    @Test
    void twoOwnersAtOnceGiveNoFigure() {
        assertThrows(IllegalStateException.class,
                () -> LockMeasurementRun.handoversNs(List.of(new Turn(0, 10)),
                        List.of(new Turn(9, 20))));
    }

    @Test
    void anOptionOfPeersIsSaidToHaveNoEffect() {
        final StringWriter said = new StringWriter();

        new CommandLine(new PeersCommand()).setErr(new PrintWriter(said, true))
                .execute("--durability", "fsync", "locks", "--seconds", "0");

        assertTrue(said.toString().startsWith("note: --durability has no effect before"),
                said.toString());
    }

    @Test
    @Tag("long")
    void eachSystemGetsARowOfFigures() {
        final StringWriter printed = new StringWriter();

        final int code = new CommandLine(new LocksCommand()).setOut(new PrintWriter(printed))
                .execute("--seconds", "2", "--kills", "1", "--clients", "2");

        assertEquals(0, code);
        for (final String system : List.of("quorate", "curator")) {
            assertTrue(printed.toString().lines().anyMatch(
                    row -> row.matches(" *" + system + " +\\S+( +\\d+\\.\\d+){5} %")),
                    printed.toString());
        }
    }
}
