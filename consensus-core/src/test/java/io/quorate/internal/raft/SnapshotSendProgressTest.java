package io.quorate.internal.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.InstallSnapshot;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member gets a snapshot, as it lacks entries that its leader no longer has (§7). */
class SnapshotSendProgressTest {
    private static final int BYTES = 50_000;
    private static final long[] TEN = {1, 1, 1, 1, 1, 2, 2, 2, 2, 2};

    private final TestMember leader = new TestMember(1, 3, TEN);
    private final TestMember other = new TestMember(2, 3, TEN);
    private TestMember lagging = new TestMember(3, 3);
    private Predicate<Outbox.SentMessage> isLost = letter -> false;
    private final List<Outbox.SentMessage> pieces = new ArrayList<>();

    /** Members 1 and 2 have a snapshot up to entry 8 and no entries; member 1 leads in term 3. */
    private void leadOverAPurgedLog() {
        leader.snapshot(8, 2, BYTES, true);
        other.snapshot(8, 2, BYTES, true);
        leader.open();
        other.open();
        leader.becomeLeader();
    }

    private List<TestMember> members() {
        return List.of(leader, other, lagging);
    }

    /** Runs the members for that many milliseconds and delivers their messages in order. */
    private void run(final int ms) {
        for (int i = 0; i < ms; i++) {
            members().forEach(member -> member.cycle(TestMember.MS));
            deliver();
        }
    }

    private void deliver() {
        for (final TestMember member : members()) {
            for (final Outbox.SentMessage letter : member.outbox.take()) {
                if (letter.type() == MessageType.INSTALL_SNAPSHOT) {
                    pieces.add(letter);
                }
                if (!isLost.test(letter)) {
                    members().get(letter.to() - 1).receive(letter);
                }
            }
        }
    }

    private void assertInstalled() {
        assertEquals(9, lagging.log.firstIndex());
        assertEquals(2, lagging.log.termBeforeFirst());
        assertEquals(leader.raft().lastIndex(), lagging.raft().lastIndex());
        assertEquals(leader.raft().commitIndex(), lagging.raft().commitIndex());
        assertEquals(8, lagging.snapshots.newest().lastIndex());
        assertEquals(leader.snapshots.newest().digest(), lagging.snapshots.newest().digest());
        assertEquals(leader.raft().configuration(), lagging.raft().configuration());
        assertEquals(leader.raft().configurationIndex(), lagging.raft().configurationIndex());
        assertEquals(leader.raft().lastIndex(), leader.raft().compaction().matchedByAll());
    }

    private static boolean isPiece(final Outbox.SentMessage letter) {
        return letter.type() == MessageType.INSTALL_SNAPSHOT;
    }

    private long bytesSent() {
        return pieces.stream()
                .mapToLong(letter -> letter.read(new InstallSnapshot()).bodyLength()).sum();
    }

    @Test
    void aMemberWithAnEmptyLogGetsASnapshotAndThenEntries() {
        leadOverAPurgedLog();
        run(100);
        assertInstalled();
        leader.propose();
        run(30);
        assertInstalled();
        assertEquals(leader.snapshots.newest().length(), bytesSent(), "each byte is sent once");
        assertEquals(Long.MAX_VALUE, leader.raft().compaction().lowestIndexInTransfer());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void aMemberWhoseLogConflictsWithTheSnapshotGetsItToo(final int shared) {
        final long[] terms = new long[shared + 4];
        java.util.Arrays.fill(terms, 1);
        lagging = new TestMember(3, 3, terms);
        leadOverAPurgedLog();
        run(150);
        assertInstalled();
    }

    /** While the log's next segment is not ready, the member goes on without waiting. */
    @Test
    void aSnapshotIsInstalledOnceTheLogCanBeReplacedWithoutWaiting() {
        leadOverAPurgedLog();
        lagging.log.fill(true);
        run(100);
        assertEquals(8, lagging.snapshots.newest().lastIndex());
        assertEquals(1, lagging.log.firstIndex(), "not installed yet");
        assertEquals(leader.raft().term(), lagging.raft().term());
        lagging.log.fill(false);
        run(100);
        assertInstalled();
    }

    @Test
    void aMemberThatHoldsTheSnapshotsLastEntryKeepsItsLog() {
        lagging = new TestMember(3, 3, TEN);
        leadOverAPurgedLog();
        run(100);
        assertEquals(1, lagging.log.firstIndex());
        assertNull(lagging.snapshots.newest());
        assertEquals(0, bytesSent());
    }

    @Test
    void anUnneededSnapshotCommitsExactlyTheEntriesThatItCovers() {
        leadOverAPurgedLog();
        isLost = letter -> isPiece(letter);
        run(20);
        lagging = new TestMember(3, 3, TEN);
        lagging.onAppendEntries(1, 3, 10, 2, 0, 3, 3);
        assertEquals(0, lagging.raft().commitIndex());
        lagging.receive(pieces.get(0));
        assertEquals(8, lagging.raft().commitIndex());
        assertEquals(12, lagging.raft().lastIndex());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void chunksMayBeLostRepeatedOrReordered(final long seed) {
        final Random random = new Random(seed);
        final List<Outbox.SentMessage> onTheWay = new ArrayList<>();
        leadOverAPurgedLog();
        for (int i = 0; i < 5_000 && lagging.raft().commitIndex() < 9; i++) {
            members().forEach(member -> member.cycle(TestMember.MS / 10));
            members().forEach(member -> onTheWay.addAll(member.outbox.take()));
            for (int n = onTheWay.size() / 2; n > 0; n--) {
                final Outbox.SentMessage letter = onTheWay.get(random.nextInt(onTheWay.size()));
                if (random.nextInt(10) > 0) {
                    onTheWay.remove(letter);           // or it would arrive again
                }
                if (random.nextInt(5) > 0) {
                    members().get(letter.to() - 1).receive(letter);
                }
            }
        }
        run(200);
        assertInstalled();
    }

    @Test
    void aTransferContinuesWhereTheLinkFailed() {
        leadOverAPurgedLog();
        isLost = letter -> isPiece(letter) && pieces.size() > 3 && pieces.size() < 12;
        run(300);
        assertInstalled();
        assertTrue(bytesSent() < 3 * leader.snapshots.newest().length(), "" + bytesSent());
    }

    @Test
    void aNewLeaderContinuesTheTransferOfTheSameSnapshot() {
        leadOverAPurgedLog();
        isLost = letter -> isPiece(letter) && pieces.size() > 3;
        run(40);
        assertTrue(lagging.raft().compaction().isReceiving());
        // It loses its leadership, and nobody hears of that.
        isLost = letter -> letter.to() == 1 || letter.read().type() == MessageType.TIMEOUT_NOW;
        run(100);
        pieces.clear();
        other.timeOut();
        isLost = letter -> false;
        run(300);
        assertEquals(2, lagging.raft().leaderId());
        assertEquals(9, lagging.log.firstIndex());
        assertTrue(pieces.stream().map(letter -> letter.read(new InstallSnapshot()))
                .anyMatch(piece -> piece.offset() > 0));
    }

    @Test
    void aNewerSnapshotDoesNotInterruptATransfer() {
        leadOverAPurgedLog();
        isLost = letter -> isPiece(letter) && pieces.size() > 3;
        run(20);
        leader.snapshot(10, 2, 700, false);
        assertEquals(8, leader.raft().compaction().lowestIndexInTransfer());
        isLost = letter -> false;
        run(200);
        assertEquals(9, lagging.log.firstIndex());
        assertEquals(leader.raft().lastIndex(), leader.raft().compaction().matchedByAll());
    }

    @Test
    void heartbeatsAndASnapshotTransferDoNotDisturbEachOther() {
        leadOverAPurgedLog();
        isLost = letter -> letter.to() == 2;          // so that the quorum needs the lagging member
        run(1_000);
        assertEquals(Role.LEADER, leader.raft().role());
        isLost = letter -> letter.to() == 2 || isPiece(letter);
        run(1_000);
        assertEquals(Role.LEADER, leader.raft().role());
        assertEquals(1, lagging.raft().leaderId());
    }

    @Test
    void noSnapshotIsKeptForADeadPeer() {
        leadOverAPurgedLog();
        isLost = letter -> letter.to() == 3;
        run(20);
        isLost = letter -> letter.to() == 3 || isPiece(letter);
        run(1_000);
        assertEquals(Long.MAX_VALUE, leader.raft().compaction().lowestIndexInTransfer());
        pieces.clear();
        run(1_000);
        assertEquals(0, pieces.size());
    }

    @Test
    void aCrashBetweenSnapshotAndLogIsRepairedAtTheStart() {
        lagging = new TestMember(3, 3, 1, 1, 1);
        lagging.snapshot(8, 2, BYTES, false);
        lagging.open();
        assertEquals(9, lagging.log.firstIndex());
        assertEquals(8, lagging.raft().commitIndex());
        assertEquals(8, lagging.raft().durableIndex());
        leadOverAPurgedLog();
        run(100);
        assertInstalled();
        assertEquals(0, bytesSent());
    }

    @Test
    void aLogThatIsLongerThanTheSnapshotIsKeptAtTheStart() {
        lagging = new TestMember(3, 3, TEN);
        lagging.snapshot(8, 2, BYTES, false);
        lagging.open();
        assertEquals(1, lagging.log.firstIndex());
        assertEquals(10, lagging.raft().lastIndex());
        assertEquals(8, lagging.raft().commitIndex());
    }
}
