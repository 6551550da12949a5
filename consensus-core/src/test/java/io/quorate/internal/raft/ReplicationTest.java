package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication of entries: probing, the in-flight window, and lost messages. */
class ReplicationTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastCommonEntryIsFoundWithAtMostOneProbeForEachTerm(final boolean isJoined) {
        final SplittableRandom random = new SplittableRandom(11);
        for (int round = 0; round < 20_000; round++) {
            final long[] common = terms(random, 0, 1);
            final long base = common.length == 0 ? 1 : common[common.length - 1];
            final TestMember leader = new TestMember(1, 2, with(common, terms(random, base, 1)));
            final TestMember follower = new TestMember(2, 2, with(common, terms(random, base, 2)));
            if (isJoined) {
                leader.log.join();
                follower.log.join();
            }
            leader.votes.in(base + 99, 0);
            leader.open();
            follower.votes.in(base + 99, 0);
            follower.open();
            final int probes = probes(leader.becomeLeader(), follower);
            final long distinct = leader.log.terms().stream().distinct().count();
            assertTrue(probes <= distinct + 1, probes + " probes for " + leader.log.terms());
            assertEquals(leader.log.terms(), follower.log.terms());
        }
    }

    private static int probes(final TestMember leader, final TestMember follower) {
        int rejections = 0;
        leader.cycle(HEARTBEAT);
        for (int i = 0; i < 100 && !leader.log.terms().equals(follower.log.terms()); i++) {
            leader.outbox.take().forEach(follower::receive);
            for (final Outbox.SentMessage letter : follower.cycle().outbox.take()) {
                rejections += letter.toString().contains("rejected") ? 1 : 0;
                leader.receive(letter);
            }
            leader.cycle();
        }
        return rejections;
    }

    /** Terms after {@code base}, either odd or even, so that two logs share none of them. */
    private static long[] terms(final SplittableRandom random, final long base, final int parity) {
        return random.longs(random.nextInt(8), 0, 6).sorted().map(t -> base + parity + 2 * t)
                .toArray();
    }

    private static long[] with(final long[] head, final long[] tail) {
        return LongStream.concat(LongStream.of(head), LongStream.of(tail)).toArray();
    }

    @Test
    void noMoreThanTheWindowIsInFlightUntilAReplyArrives() {
        final TestMember leader = streaming();
        for (int i = 0; i < 10; i++) {
            leader.propose();
            leader.cycle();
        }
        assertEquals(4, entriesSent(leader));
        leader.onAppendReply(2, 1, leader.raft().commitIndex() + 2);
        assertEquals(1, entriesSent(leader.cycle()),
                "all waiting entries in as few messages as possible");
    }

    @Test
    void aLostWindowIsSentAgainFromThePeersLastEntry() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        final TestMember follower = new TestMember(2, 3);
        exchange(leader.cycle(HEARTBEAT), follower);
        for (int i = 0; i < 4; i++) {
            leader.propose();
            leader.cycle();
        }
        leader.sent();
        final List<String> said = new ArrayList<>();
        for (int beat = 0; beat < 4; beat++) {
            for (final Outbox.SentMessage message : toFollower(leader.cycle(HEARTBEAT))) {
                said.add(message.toString());
                follower.receive(message);
            }
            follower.cycle().outbox.take().forEach(leader::receive);
        }
        assertTrue(said.stream().anyMatch(words -> words
                .startsWith("to 2 append term=1 prev=1/1 entries=[1, 1, 1, 1")), said::toString);
    }

    /** Old entries must not delay the new ones, which clients wait for. */
    @Test
    void aPeerThatIsBehindGetsOldEntriesAtALimitedRate() {
        final TestMember leader = foundBehind(3, 200);
        assertEquals(2, entriesSent(leader.cycle(), 3), "a cycle without new entries");

        final TestMember busy = foundBehind(3, 200);
        final List<Integer> sent = new ArrayList<>();
        for (int i = 0; i < 15; i++) {
            busy.propose();
            sent.add(entriesSent(busy.cycle(), 3));
        }
        assertEquals(List.of(1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0), sent,
                "a message has 26 entries here");
    }

    /** A leader that has just learned that a member lacks that many committed entries. */
    private static TestMember foundBehind(final int id, final int lacking) {
        final TestMember leader = new TestMember(1, 3, LongStream.generate(() -> 1).limit(lacking)
                .toArray()).becomeLeader();
        final TestMember other = new TestMember(id, 3);
        leader.onAppendReply(2, leader.raft().term(), leader.raft().lastIndex());
        assertEquals(leader.raft().lastIndex(), leader.raft().commitIndex());
        while (other.raft().lastIndex() == 0) {
            leader.cycle(HEARTBEAT).outbox.take().stream().filter(letter -> letter.to() == id)
                    .forEach(other::receive);
            other.cycle().outbox.take().forEach(leader::receive);
        }
        return leader;
    }

    @Test
    void entriesThatAFollowerLostInACrashAreSentAgain() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
        final TestMember follower = cluster.member(3);
        follower.log.stallDisk(true);
        cluster.member(1).propose();
        cluster.member(1).cycle();
        cluster.run(2 * HEARTBEAT);
        final long lastIndex = cluster.member(1).raft().lastIndex();
        assertEquals(lastIndex, follower.raft().lastIndex());
        follower.restart();
        assertEquals(lastIndex - 1, follower.raft().lastIndex());
        cluster.run(4 * HEARTBEAT);
        assertEquals(lastIndex, follower.raft().lastIndex());
    }

    @Test
    void aGapCausesOneProbeAndNotAWindowForEachRejection() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        final TestMember follower = new TestMember(2, 3);
        exchange(leader.cycle(HEARTBEAT), follower);
        for (int i = 0; i < 4; i++) {
            leader.propose();
            leader.cycle();
        }
        final List<Outbox.SentMessage> stream = toFollower(leader);
        stream.subList(1, 4).forEach(letter -> {
            follower.receive(letter);
            follower.cycle();
        });
        int sent = 0;
        for (final Outbox.SentMessage refusal : follower.outbox.take()) {
            leader.receive(refusal);
            sent += entriesSent(leader.cycle());
        }
        assertEquals(1, sent);
    }

    private static void exchange(final TestMember leader, final TestMember follower) {
        for (int i = 0; i < 3; i++) {
            toFollower(leader).forEach(follower::receive);
            follower.cycle().outbox.take().forEach(leader::receive);
            leader.cycle();
        }
    }

    private static List<Outbox.SentMessage> toFollower(final TestMember leader) {
        return leader.outbox.take().stream().filter(letter -> letter.to() == 2).toList();
    }

    @Test
    void aFollowerWithoutRoomIgnoresEntriesUntilTheyAreSentAgain() {
        final TestMember follower = new TestMember(1, 3);
        follower.log.fill(true);
        follower.onAppendEntries(2, 1, 0, 0, 0, 1);
        assertEquals(0, follower.raft().lastIndex());
        follower.log.fill(false);
        assertEquals(List.of("to 2 reply term=1 match=1"),
                follower.onAppendEntries(2, 1, 0, 0, 0, 1));
    }

    @Test
    void aLeaderRefusesCommandsBeyondItsLimitUntilTheNextCommit() {
        final TestMember leader = streaming();
        long index = 0;
        for (int i = 0; i < 16; i++) {
            index = leader.propose();
            assertTrue(index > 0);
        }
        assertEquals(Raft.BACK_PRESSURED, leader.propose());
        leader.cycle().onAppendReply(2, 1, index);
        assertEquals(index + 1, leader.propose());
    }

    @Test
    void aFollowerAcceptsNoCommands() {
        assertEquals(Raft.NOT_LEADER, new TestMember(1, 3).propose());
    }

    @Test
    void anOldShorterMessageAfterANewerOneRemovesNothing() {
        final TestMember follower = new TestMember(1, 3);
        follower.onAppendEntries(2, 1, 0, 0, 0, 1, 1, 1);
        assertEquals(List.of("to 2 reply term=1 match=3"),
                follower.onAppendEntries(2, 1, 0, 0, 0, 1));
        assertEquals(3, follower.raft().lastIndex());
    }

    @Test
    void aReplyAboutEntriesThatWereNeverSentIsIgnored() {
        final TestMember leader = streaming();
        leader.onAppendReply(2, 1, 99).onAppendReply(3, 1, 99);
        assertEquals(1, leader.raft().commitIndex());
    }

    @Test
    void anIdleFollowerLearnsOfACommitWithinOneHeartbeat() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
        final long index = cluster.member(1).propose();
        cluster.member(1).cycle();
        cluster.settle().run(HEARTBEAT + TestMember.MS);
        cluster.members.forEach(m -> assertEquals(index, m.raft().commitIndex()));
    }

    @Test
    void allLogsAreEqualInTheEndWhateverLinksFail() {
        final SplittableRandom random = new SplittableRandom(3);
        final TestCluster cluster = TestCluster.of(5).elect(1);
        for (int round = 0; round < 60; round++) {
            cluster.isolate(1 + random.nextInt(5));
            cluster.isolate(1 + random.nextInt(5));
            cluster.members.forEach(member -> member.propose(1 + random.nextInt(4)));
            cluster.run(random.nextInt(400) * TestMember.MS);
            cluster.heal();
            cluster.run(random.nextInt(600) * TestMember.MS);
        }
        cluster.run(20 * TestMember.TIMEOUT_MAX);
        assertEquals(1, cluster.leaders().size());
        cluster.members.forEach(m -> assertEquals(cluster.member(1).log.terms(), m.log.terms()));
    }

    /** A leader whose two followers have its whole log. */
    private static TestMember streaming() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        leader.onAppendReply(2, 1, 1).onAppendReply(3, 1, 1).sent();
        return leader;
    }

    private static int entriesSent(final TestMember leader) {
        return entriesSent(leader, 2);
    }

    private static int entriesSent(final TestMember leader, final int to) {
        return (int) leader.outbox.take().stream().filter(letter -> letter.to() == to
                && letter.type() == MessageType.APPEND_ENTRIES
                && !letter.toString().contains("entries=[] ")).count();
    }

    /** Found by the simulator: an entry that was neither reported nor sent again. */
    @Test
    void aFollowerThatSuspectedItsLeaderInVainStillAgreesWithItsLog() {
        final TestMember follower = new TestMember(1, 3);
        follower.onAppendEntries(2, 1, 0, 0, 0, 1, 1);
        follower.timeOut().sent();
        assertEquals(List.of("to 2 reply term=1 match=2"), follower.onAppendEntries(2, 1, 0, 0, 0));
    }
}
