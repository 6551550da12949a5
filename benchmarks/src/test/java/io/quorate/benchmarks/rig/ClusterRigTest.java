package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.load.ClosedLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@Timeout(240)
class ClusterRigTest {
    private static final int COMMANDS = 5_000;
    private static final int WINDOW = 64;

    private long inDoubt;                // commands that may have been applied twice

    @ParameterizedTest
    @ValueSource(strings = {"inline", "thread-per-node"})
    void everyMemberAppliesEveryCommandOnce(final String threading) {
        try (ClusterRig rig = Rigs.launch("threading", threading,
                "election-timeout", "1s..2s")) {
            final long committed = commit(rig, COMMANDS);

            rig.verify();
            rig.members().forEach(member -> assertApplied(committed, member));
        }
    }

    @Test
    void aMemberComesBackAgainAndAgainThoughItsLogIsPurged() {
        try (ClusterRig rig = Rigs.launch("payload", "512",
                "election-timeout", "1s..2s")) {
            for (int trial = 0; trial < 2; trial++) {
                commit(rig, 150_000);
                rig.prepareRestarts(() -> {});
                final Member leader = rig.awaitLeader();
                final Member away = rig.members().get(leader.id() % 3);
                rig.await("a purged log", () -> away.lowestIndex() > 1);

                rig.crash(away);
                rig.restart(away);

                rig.verify();
            }
        }
    }

    /** Repeated, because the crash has to fall inside a call. */
    @RepeatedTest(10)
    void awaitingALeaderReturnsOneEvenIfItIsLostAtThatMoment() {
        try (ClusterRig rig = Rigs.launch()) {
            final Member first = rig.awaitLeader();
            final CompletableFuture<Void> crash = CompletableFuture.runAsync(first::crash);

            while (!crash.isDone()) {
                assertNotNull(rig.awaitLeader());
            }
            assertNotSame(first, rig.awaitLeader());
        }
    }

    private void assertApplied(final long committed, final Member member) {
        final long applied = member.history().applied();
        assertTrue(applied >= committed && applied <= committed + inDoubt, "member " + member.id()
                + " applied " + applied + " of " + committed + ", " + inDoubt + " in doubt");
    }

    @Test
    void observersApplyEveryCommandOverUdpAndAndNeverLead() {
        try (ClusterRig rig = Rigs.launch("nodes", "1", "observers", "2",
                "transport", "aeron-udp",
                "election-timeout", "1s..2s")) {
            final long committed = commit(rig, COMMANDS);

            assertEquals(1, rig.awaitLeader().id());
            assertEquals(3, rig.members().size());
            rig.verify();
            rig.members().forEach(member -> assertApplied(committed, member));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"inline", "thread-per-node"})
    void aCrashedLeaderIsReplacedAndCatchesUp(final String threading) {
        try (ClusterRig rig = Rigs.launch("threading", threading)) {
            final Member victim = rig.awaitLeader();
            final long term = victim.term();

            rig.crash(victim);
            final Member successor = rig.awaitLeader();
            assertNotSame(victim, successor);
            assertTrue(successor.term() > term);

            final long before = successor.history().applied();
            commit(rig, 100);
            rig.restart(victim);
            rig.verify();
            assertTrue(victim.history().applied() >= before + 100);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"inline", "thread-per-node"})
    void aMemberIsBroughtBackByASnapshot(final String threading) {
        try (ClusterRig rig = Rigs.launch("megabytes", "1", "threading", threading,
                "election-timeout", "1s..2s")) {
            final Member leader = rig.awaitLeader();
            final Member away = rig.members().get(leader.id() % 3);
            rig.crash(away);
            final List<Member> others =
                    rig.members().stream().filter(member -> member != away).toList();
            while (others.stream().anyMatch(one -> one.lowestIndex() <= away.lastIndex() + 1)) {
                commit(rig, COMMANDS);
                others.forEach(one -> takeSnapshot(rig, one));   // either may lead in the end
            }
            rig.restart(away);
            rig.await("a snapshot from the leader",
                    () -> away.snapshotIndex() > 0);
            commit(rig, COMMANDS);
            rig.verify();
            assertEquals(leader.history().applied(), away.history().applied());
        }
    }

    private static void takeSnapshot(final ClusterRig rig, final Member member) {
        final long before = member.snapshotIndex();
        member.node().takeSnapshot();
        rig.await("a snapshot", () -> member.snapshotIndex() > before);
    }

    @Test
    void aMemberComesBackOnTheFilesThatItLeft(@TempDir final Path parent) {
        try (ClusterRig rig = Rigs.launch("storage", "mapped", "durability", "page-cache",
                "dir", parent.toString())) {
            commit(rig, 100);
            final Member victim = rig.awaitLeader();
            final long before = victim.history().applied();

            rig.crash(victim);
            commit(rig, 100);
            rig.restart(victim);

            rig.verify();
            assertTrue(victim.history().applied() >= before + 100);
        }
    }

    @Test
    void allMembersComeBackFromAStopOnTheLogsThatTheyLeft() {
        try (ClusterRig rig = Rigs.launch()) {
            commit(rig, 100);
            rig.verify();
            rig.stopAll();
            assertTrue(rig.members().stream().noneMatch(Member::isAlive));

            rig.startAll();
            rig.verify();
            commit(rig, 100);
            rig.verify();
        }
    }

    @Test
    void oneMemberAloneLeadsItself() {
        try (ClusterRig rig = Rigs.launch("nodes", "1")) {
            assertTrue(commit(rig, 100) >= 100);
        }
    }

    @Test
    void theLogIsPurgedOfWhatAllHaveApplied() {
        try (ClusterRig rig = Rigs.launch("payload", "1024",
                "election-timeout", "1s..2s")) {
            commit(rig, 200_000);

            rig.verify();
            rig.turn();                                  // which publishes the last purge
            assertTrue(rig.members().stream().allMatch(member -> member.lowestIndex() > 1));
        }
    }

    @Test
    void itsDirectoryGoesWithIt(@TempDir final Path parent) throws IOException {
        try (ClusterRig rig = Rigs.launch("dir", parent.toString())) {
            rig.awaitLeader();
            assertFalse(children(parent).isEmpty());
        }
        assertEquals(List.of(), children(parent));
    }

    @Test
    void aDirectoryThatIsNotThereIsNamed(@TempDir final Path parent) {
        final String nowhere = parent.resolve("nowhere").toString();

        final String message = assertThrows(IllegalArgumentException.class,
                () -> Rigs.launch("dir", nowhere)).getMessage();

        assertTrue(message.startsWith("dir=" + nowhere + " is not a writable directory"), message);
    }

    /** Commits so many commands or a window more; returns how many were. */
    private long commit(final ClusterRig rig, final int commands) {
        try (MemberLoadTarget target = MemberLoadTarget.commands(rig, WINDOW)) {
            final ClosedLoop client = new ClosedLoop(target, WINDOW, rig.config().payload());
            client.complete(commands);
            client.drain();
            inDoubt += target.repeated();
            return target.completed();
        }
    }

    @Test
    void aPipeGoesOnWithTheNextLeader() {
        try (ClusterRig rig = Rigs.launch();
                MemberLoadTarget target = MemberLoadTarget.commands(rig, WINDOW)) {
            final Member first = target.member();
            final ClosedLoop client = new ClosedLoop(target, WINDOW, rig.config().payload());
            client.complete(1_000);

            rig.crash(first);
            client.complete(1_000);
            client.drain();
            rig.restart(first);
            rig.verify();

            assertNotSame(first, target.member());
            rig.requireApplied(client.offered(), target.repeated());
        }
    }

    private static List<Path> children(final Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        }
    }

    /** As when a member's thread loses its processor at the end of a duty cycle. */
    @Test
    void anElectionIsNotOverUntilTheMembersHaveRecordedIt() {
        try (ClusterRig rig = Rigs.launch()) {
            final long startNs = System.nanoTime();
            while (rig.leader() == null || rig.members().stream().anyMatch(member ->
                    member.leaderId() == 0 || member.appliedIndex() < rig.leader().lastIndex())) {
                assertTrue(System.nanoTime() - startNs < rig.timeoutNs(), rig::toString);
                rig.members().forEach(member -> member.node().doWork());
            }
            assertFalse(rig.isSettledUnder(rig.leader()));
            assertFalse(rig.isOfLaterTerm(1, 0));

            rig.members().forEach(member -> member.events.look(member.node().raft()));
            assertTrue(rig.isSettledUnder(rig.leader()));
        }
    }
}
