package io.quorate.internal.node.addresses;

import static io.quorate.internal.node.addresses.AddressedCluster.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.node.addresses.AddressedCluster.Host;
import io.quorate.node.ChangeAnswer;
import io.quorate.raft.Refusal;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A copy of member 3 runs at c:9 beside the original, while member 1 leads. */
class ClonedMemberTest {
    private static final String[] FILE = {"a:1", "b:1", "c:1"};
    private static final String[] CLONES_FILE = {"a:1", "b:1", "c:9"};

    private final AddressedCluster cluster = new AddressedCluster(FILE);
    private Host clone;

    @BeforeEach
    void cloneMember3() {
        cluster.elect("a:1");
        clone = cluster.start(3, cluster.copyOf(cluster.at("c:1").disk), CLONES_FILE);
        cluster.run(10 * TIMEOUT_MAX);
    }

    @Test
    void theOthersElectALeaderAndNothingIsSentToTheClone() {
        cluster.stop("a:1");
        assertTrue(List.of("b:1", "c:1").contains(cluster.awaitLeader().address));
        assertEquals(0, clone.received);
        assertEquals(List.of(FILE), cluster.recorded());
    }

    @Test
    void logAndExplanationNameBothProcessesAndTheCommand() {
        final String shown = "two processes claim to be member 3: one answers at c:1, and another"
                + " process with the same identity, a clone or an old copy, listens at c:9 and is"
                + " ignored; stop it, or permanently stop the first process and run:"
                + " members move 3 c:9";
        for (final Host other : List.of(cluster.at("a:1"), cluster.at("b:1"))) {
            assertEquals(List.of("sees that " + shown), other.warnings);
            assertTrue(other.node.explain().toString().contains(shown));
        }
        assertTrue(clone.node.explain().toString()
                .contains("no other member reaches this member at c:9"));
    }

    @Test
    void theWarningEndsWithTheClone() {
        cluster.stop("c:9");
        cluster.run(3 * TIMEOUT_MAX);
        assertEquals(List.of(), cluster.at("a:1").node.explain().findings());
    }

    @Test
    void aMoveToTheCloneIsRefusedNamingBothUntilTheOriginalHasStopped() {
        final ChangeAnswer refused = cluster.change(change -> change.move(3, "c:9"));
        assertEquals(Refusal.STILL_AT_OLD_ADDRESS, refused.code());
        assertTrue(refused.remedy().startsWith("cannot move member 3 to c:9, because a process with"
                + " its identity still answers at c:1"), refused.remedy());
        assertEquals(List.of(FILE), cluster.recorded());

        cluster.stop("c:1");
        assertTrue(cluster.change(change -> change.move(3, "c:9")).isDone());
        cluster.awaitAgreement();
    }

    @Test
    void aLeaderIsNotMovedToItsClone() {
        cluster.elect("c:1");
        assertEquals(Refusal.STILL_AT_OLD_ADDRESS,
                cluster.change(change -> change.move(3, "c:9")).code());
    }

    @Test
    void aLeaderWhoseFileNamesTheCloneNeitherRecordsNorAcceptsTheMove() {
        cluster.elect("b:1");
        cluster.start(1, cluster.stop("a:1"), CLONES_FILE);
        cluster.run(2 * TIMEOUT_MAX);
        cluster.elect("a:1");
        cluster.run(20 * TIMEOUT_MAX);
        assertEquals(List.of(FILE), cluster.recorded());
        assertEquals(Refusal.STILL_AT_OLD_ADDRESS,
                cluster.change(change -> change.move(3, "c:9")).code());
    }

    @Test
    void aRestartOfTheOriginalIsNotTakenForAClone() {
        cluster.stop("c:9");
        cluster.run(3 * TIMEOUT_MAX);
        cluster.at("a:1").warnings.clear();
        cluster.start(3, cluster.stop("c:1"), FILE);
        cluster.awaitAgreement();
        cluster.run(10 * TIMEOUT_MAX);
        assertEquals(List.of(), cluster.at("a:1").warnings);
    }
}
