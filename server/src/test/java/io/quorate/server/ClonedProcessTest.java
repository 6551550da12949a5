package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees and may do while a clone of member 3 runs beside three processes. */
@Tag("long")
@Timeout(400)
class ClonedProcessTest {
    @TempDir
    private Path home;

    @Test
    void aCloneIsShownDoesNoHarmAndTakesOverOnlyOnceTheOriginalHasStopped() throws IOException {
        try (OperatedCluster cluster = new OperatedCluster(home)) {
            for (int id = 1; id <= 3; id++) {
                cluster.listAtNewPort(id);
            }
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "bootstrap = true");
            }
            cluster.client("put city Paris");
            cluster.client("transfer 1");
            cluster.awaitGreen();
            final String clone = cluster.startClone(3);
            final String move = "members move 3 " + clone;
            Eventually.until("status to name both processes", () -> cluster.attempt("status")
                    .matches("(?s).*two processes claim to be member 3: one answers at "
                            + cluster.address(3) + ".* run: " + move + ".*"));

            final String refusal = cluster.attempt(move);
            assertTrue(refusal.startsWith("1\n")
                    && refusal.contains("cannot move member 3 to " + clone)
                    && refusal.contains("still answers at " + cluster.address(3)), refusal);

            cluster.kill(1);
            cluster.client("put city Rome");
            cluster.start(1);
            cluster.awaitAnswer(1);
            cluster.stop(3);
            cluster.client(move);
            cluster.stop(2);
            cluster.client("put country Italy");         // by member 1 and the former clone
            assertTrue(cluster.attempt("get city").contains("Rome"), cluster.logs());
        }
    }
}
