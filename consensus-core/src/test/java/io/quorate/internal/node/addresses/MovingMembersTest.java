package io.quorate.internal.node.addresses;

import static io.quorate.internal.node.addresses.AddressedCluster.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.node.addresses.AddressedCluster.Host;
import io.quorate.node.ChangeAnswer;
import io.quorate.port.Storage;
import io.quorate.raft.MemberRole;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Members are found at the address in a file or in the log, whichever is right. */
class MovingMembersTest {
    private static final String[] OLD = {"a:1", "b:1", "c:1"};
    private static final String[] NEW = {"a:2", "b:2", "c:2"};

    private final AddressedCluster cluster = new AddressedCluster(OLD);

    private void assertDone(final ChangeAnswer answer) {
        assertTrue(answer.isDone(), answer.toString());
    }

    /** Moves a member whose own file alone gets the new address. */
    private void move(final int id, final String[] file) {
        final Storage disk = cluster.stop(file[id - 1]);
        file[id - 1] = NEW[id - 1];
        cluster.start(id, disk, file);
        assertDone(cluster.change(change -> change.move(id, NEW[id - 1])));
        cluster.awaitAgreement();
    }

    @Test
    void aNewcomerCatchesUpThroughEntriesThatNameOldAddresses() {
        for (int i = 0; i < 300; i++) {
            cluster.awaitLeader().node.raft().propose(EntryType.COMMAND,
                    new UnsafeBuffer(new byte[64]), 0, 64);
        }
        final String[] file = OLD.clone();
        for (int id = 1; id <= 3; id++) {
            move(id, file);
        }
        final Host newcomer = cluster.join(4, "a:2", "b:2", "c:2", "d:1");
        cluster.run(10 * TIMEOUT_MAX);           // nobody answers it until it is added
        assertDone(cluster.change(change -> change.add(4, MemberRole.VOTER, "d:1")));
        cluster.awaitAgreement();
        assertEquals(Set.of(NEW), newcomer.tried);
    }

    @Test
    void allMembersMoveAtOnceAndTheNextLeaderRecordsTheirAddresses() {
        final List<Storage> disks = List.of(OLD).stream().map(cluster::stop).toList();
        for (int id = 1; id <= 3; id++) {
            cluster.start(id, disks.get(id - 1), NEW);
        }
        cluster.runUntil(() -> cluster.leader() != null && cluster.leader().node.membership()
                .configuration().member(cluster.leader().id).address().endsWith(":2"));
        cluster.run(2 * TIMEOUT_MAX);
        assertEquals(List.of(NEW), cluster.recorded());
    }

    @Test
    void membersWhoseFilesAreAllOutOfDateFindEachOtherByTheLog() {
        final List<Storage> disks = List.of(OLD).stream().map(cluster::stop).toList();
        cluster.start(1, disks.get(0), "a:1", "gone:2", "gone:3");
        cluster.start(2, disks.get(1), "gone:1", "b:1", "gone:3");
        cluster.start(3, disks.get(2), "gone:1", "gone:2", "c:1");
        cluster.awaitAgreement();
        cluster.run(10 * TIMEOUT_MAX);
        assertEquals(List.of(OLD), cluster.recorded());
    }

    @Test
    void aMemberThatMissedTheMoveOfItsLeaderLearnsItFromTheLeadersLog() {
        cluster.join(4, "a:1", "b:1", "c:1", "d:1");
        assertDone(cluster.change(change -> change.add(4, MemberRole.OBSERVER, "d:1")));
        cluster.awaitAgreement();
        final Storage away = cluster.stop("d:1");
        move(1, OLD.clone());
        cluster.elect("a:2");
        cluster.start(4, away, "a:1", "b:1", "c:1", "d:1");
        cluster.awaitAgreement();
        assertEquals("a:2", cluster.at("d:1").node.raft().configuration().member(1).address());
    }

    @Test
    void anotherStorageAtTheAddressInTheFileIsPassedOver() {
        move(3, OLD.clone());
        cluster.join(3, OLD);
        cluster.start(1, cluster.stop("a:1"), OLD);
        cluster.stop("b:1");
        final Host leader = cluster.awaitLeader();
        cluster.runUntil(() -> cluster.at("c:2").node.raft().commitIndex()
                == leader.node.raft().lastIndex());
        assertEquals(List.of("a:1", "b:1", "c:2"), cluster.recorded());
    }

    @Test
    void whatOnlyTheMemberItselfSaysMovesNothingAndIsShownWithTheCommand() {
        cluster.elect("a:1");
        final Host moved = cluster.start(3, cluster.stop("c:1"), "a:1", "b:1", "c:2");
        cluster.run(20 * TIMEOUT_MAX);
        assertEquals(List.of(OLD), cluster.recorded());
        assertEquals(0, moved.received);
        final String shown = "member 3 does not answer at c:1, and a process with its identity says"
                + " that it listens at c:2; if the member has moved there, run: members move 3 c:2";
        assertEquals(List.of("sees that " + shown), cluster.at("a:1").warnings);
        assertTrue(cluster.at("a:1").node.explain().toString().contains(shown));
        assertEquals(1, moved.warnings.size());
        assertTrue(moved.warnings.get(0).endsWith("run: members move 3 c:2"));

        assertDone(cluster.change(change -> change.move(3, "c:2")));
        cluster.awaitAgreement();
        cluster.run(2 * TIMEOUT_MAX);
        assertEquals(List.of(), cluster.at("a:1").node.explain().findings());
    }

    @Test
    void aMemberThatMovesWithItsOwnFileAloneIsNoMajority() {
        final List<Storage> disks = List.of(OLD).stream().map(cluster::stop).toList();
        cluster.start(1, disks.get(0), OLD);
        cluster.start(3, disks.get(2), "a:1", "b:1", "c:2");
        cluster.run(20 * TIMEOUT_MAX);
        assertNull(cluster.leader());
    }

    @Test
    void aMemberOfAnOldBuildIsFoundAtEitherAddressAndMovedByTheCommandAlone() {
        cluster.start(1, cluster.stop("a:1"), "a:1", "gone:2", "c:2");
        cluster.startAsOldBuild(2, "b:1", cluster.stop("b:1"));
        cluster.startAsOldBuild(3, "c:2", cluster.stop("c:1"));
        cluster.run(10 * TIMEOUT_MAX);
        cluster.elect("a:1");
        cluster.run(10 * TIMEOUT_MAX);
        cluster.awaitAgreement();
        assertEquals(List.of(OLD), cluster.recorded());
        assertDone(cluster.change(change -> change.move(3, "c:2")));
        assertEquals(List.of(), cluster.at("a:1").warnings);
    }

    @Test
    void anOnlyMemberRecordsItsNewAddressButNoWildcard() {
        final AddressedCluster alone = new AddressedCluster("a:1");
        alone.start(1, alone.stop("a:1"), "a:2");
        alone.run(5 * TIMEOUT_MAX);
        assertEquals(List.of("a:2"), alone.recorded());
        alone.start(1, alone.stop("a:2"), "0.0.0.0:2");
        alone.run(5 * TIMEOUT_MAX);
        assertEquals(List.of("a:2"), alone.recorded());
    }

    @Test
    void followersOfASettledClusterSendOnlyRepliesToHeartbeatsAndChecksums() {
        cluster.elect("a:1");
        final Host follower = cluster.start(2, cluster.stop("b:1"), "a:1", "b:1", "c:1", "gone:4");
        cluster.run(5 * TIMEOUT_MAX);
        final int surplus = follower.sent - follower.received;
        final int received = follower.received;
        cluster.run(10 * TIMEOUT_MAX);
        assertEquals(200 + 4, follower.received - received,
                "a heartbeat every 10 ms, and each peer's checksums every second");
        assertEquals(surplus, follower.sent - follower.received);
    }
}
