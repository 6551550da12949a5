package io.quorate.node;

import static io.quorate.node.InlineCluster.MAX_ENTRY;
import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.raft.Role;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dates and durations are two clocks, of which only the date follows the voters' wall clocks. */
class ReplicatedWallClockTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;

    private final EventMachine[] machines = new EventMachine[6];
    private InlineCluster cluster;

    private void begin(final int size) {
        cluster = new InlineCluster(size, id -> machines[id] = new EventMachine(),
                id -> new MemoryLog(1024, MAX_ENTRY), 64, SnapshotPolicy.OFF);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void stopAllFor(final long ms) {
        cluster.close();
        cluster.pass(ms * MS);
        for (int id = 1; id <= cluster.nodes.size(); id++) {
            cluster.start(id);
        }
    }

    /** Submits a command in the first cycle in which a leader accepts it; returns its date. */
    private long call(final String command) {
        while (true) {
            cluster.runUntil(() -> cluster.leader() != null);
            final NodeAgent leader = cluster.leader();
            final Client client = new Client(leader, 1);
            client.submit(1, command);
            cluster.runUntil(() -> !client.answers().isEmpty());
            client.submitter.close();
            if (client.answers.get(0).contains("COMMITTED")) {
                final List<String> events = machines[cluster.id(leader)].events;
                return Long.parseLong(events.stream().filter(e -> e.contains(" " + command + " @"))
                        .reduce("", (first, last) -> last).replaceAll(".*@", ""));
            }
        }
    }

    private long aheadMs() {
        return call("now") - cluster.nowNs() / MS;
    }

    private void assertDateIsRight() {
        final long aheadMs = aheadMs();
        assertTrue(aheadMs <= 2 && aheadMs > -1_000, "the date is ahead by " + aheadMs + " ms");
    }

    private static void assertNear(final long expectedMs, final long ms, final long toleranceMs) {
        assertTrue(Math.abs(ms - expectedMs) <= toleranceMs, ms + " ms, not " + expectedMs);
    }

    private void assertNoticed(final String part) {
        final List<String> notices = cluster.logged(".*");
        assertEquals(1, notices.stream().filter(text -> text.contains(part)).count(),
                notices::toString);
    }

    private boolean hasExpired(final long timer) {
        return machines[cluster.id(cluster.lead())].events.stream()
                .anyMatch(event -> event.startsWith("timer " + timer + " "));
    }

    private void assertAllSawTheSame() {
        cluster.lead();
        for (int id = 2; id <= cluster.nodes.size(); id++) {
            assertEquals(machines[1].events, machines[id].events);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void theFirstCommandAfterAnOutageHasTheDateAndEarlierOnesKeepTheirs(final int size) {
        begin(size);
        assertDateIsRight();
        cluster.lead();
        final List<String> before = List.copyOf(machines[1].events);
        stopAllFor(8 * HOUR);
        assertDateIsRight();
        assertAllSawTheSame();
        assertEquals(before, machines[1].events.subList(0, before.size()));
        assertNoticed("moves the replicated date forward by 2880");
    }

    @Test
    void aQuietHourBeforeARollingRestartIsNotLost() {
        begin(3);
        call("first");
        cluster.lead();
        cluster.pass(HOUR * MS);
        for (int id = 1; id <= 3; id++) {
            cluster.node(id).onClose();
            cluster.start(id);
            cluster.run(500 * MS).lead();
        }
        assertDateIsRight();
    }

    /** Its clock for durations has counted an hour that the restarted member's has not. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 50})
    void theDateDoesNotJumpTwiceWhenAnOlderProcessLeadsAgain(final int afterMs) {
        begin(3);
        call("first");
        cluster.lead();
        cluster.pass(HOUR * MS);
        final int restarted = cluster.id(cluster.run(500 * MS).aFollower());
        cluster.node(restarted).onClose();
        cluster.start(restarted);
        assertTrue(cluster.lead().raft().transfer(restarted) > 0);
        cluster.runUntil(() -> cluster.node(restarted).raft().role() == Role.LEADER);
        cluster.run(afterMs * MS).node(restarted).onClose();
        assertDateIsRight();
    }

    @ParameterizedTest
    @ValueSource(longs = {DAY, -DAY})
    void oneWrongClockSpoilsNothingWhoeverHasIt(final long wrongByMs) {
        for (int wrong = 0; wrong < 3; wrong++) {
            begin(3);
            cluster.skewMs[wrong] = wrongByMs;
            assertDateIsRight();
            cluster.run(3_000 * MS);
            assertDateIsRight();
            stopAllFor(HOUR);
            assertDateIsRight();
            cluster.close();
        }
        assertEquals(List.of(), cluster.logged(".*cannot confirm its clock.*"));
    }

    @Test
    void aLeaderAloneWithItsClockOnlyDriftsAndSaysSo() {
        begin(3);
        call("first");
        final int leader = cluster.id(cluster.lead());
        final int down = cluster.id(cluster.aFollower());
        cluster.node(down).onClose();
        cluster.skewMs[leader - 1] = DAY;
        cluster.run(10_000 * MS);
        assertNear(500, aheadMs(), 40);
        assertNoticed("cannot confirm its clock");
        assertNoticed("member " + down + " has not reported its time");
        assertNoticed("is 86400.0 s behind");

        cluster.start(down);
        cluster.run(1_000 * MS);
        assertNoticed("agree again");
        cluster.run(10_000 * MS);
        assertNear(0, aheadMs(), 40);
    }

    @Test
    void theDateNeverRunsBackwardsWhenAllClocksAreSetBack() {
        begin(3);
        final long firstMs = call("first");
        for (int i = 0; i < 3; i++) {
            cluster.skewMs[i] = -HOUR;
        }
        cluster.run(10_000 * MS);
        assertNear(9_500, call("later") - firstMs, 40);
        assertNoticed("s ahead of the voters' clocks");
    }

    @Test
    void anIdleClusterWhoseDateIsRightWritesNothing() {
        begin(3);
        call("first");
        final long lastIndex = cluster.run(1500 * MS).lead().raft().lastIndex();

        assertEquals(lastIndex, cluster.run(12_000 * MS).lead().raft().lastIndex());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOutageEndsTimersByDateAndNotThoseByDuration(final boolean isFromSnapshots) {
        begin(3);
        stopAllFor(DAY);
        call("first");
        stopAllFor(DAY);
        call("after " + HOUR + " 1");
        call("wait 3000 2");
        call("after " + 9 * HOUR + " 3");
        if (isFromSnapshots) {
            cluster.lead();
            cluster.nodes.forEach(NodeAgent::takeSnapshot);
            cluster.run(100 * MS);
        }
        stopAllFor(8 * HOUR);
        cluster.lead();
        cluster.run(2_500 * MS);
        assertEquals(List.of(true, false, false),
                List.of(hasExpired(1), hasExpired(2), hasExpired(3)));
        cluster.run(600 * MS);
        assertTrue(hasExpired(2));
        assertFalse(hasExpired(3));
        assertAllSawTheSame();
        assertDateIsRight();
    }

    @Test
    void aNumberBelongsToOneTimerOfEitherKind() {
        begin(1);
        for (final String command : List.of("after 100 1", "wait 5000 1", "wait 100 2",
                "after 5000 2", "wait 100 3", "cancel 3", "wait " + Long.MAX_VALUE + " 4")) {
            call(command);
        }
        cluster.run(1_000 * MS);
        assertTrue(machines[1].events.stream().noneMatch(event -> event.startsWith("timer")));
        cluster.run(5_000 * MS);
        assertEquals(2, machines[1].events.stream().filter(e -> e.startsWith("timer")).count());
    }

    @Test
    void aRestartLosesLittleOfADurationThatHasPassedInSilence() {
        begin(1);
        call("wait 30000 1");
        cluster.run(25_000 * MS);
        stopAllFor(1);
        cluster.run(11_000 * MS);
        assertTrue(hasExpired(1));
    }

    /** Sessions end after a second of silence. The client is there before the log is applied. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sessionsDoNotEndBecauseOfAnOutage(final boolean isUpgraded) {
        cluster = InlineCluster.of(3);
        if (!isUpgraded) {
            cluster.nodes.forEach(node -> node.raft().upgrade().actAsBuild(4, 4));
        }
        final SessionClient client = new SessionClient(cluster.lead());
        client.open(cluster);
        cluster.lead();
        stopAllFor(8 * HOUR);
        client.goTo(cluster.runUntil(() -> cluster.leader() != null).leader());
        String answer = client.call(cluster, 1, 1);
        while (answer.equals("BACK_PRESSURED")) {
            answer = client.call(cluster, 1, 1);
        }
        assertTrue(answer.startsWith("COMMITTED"), answer);
    }

    @Test
    void sessionsDoNotEndWhileAMemberWaitsForAMajority() {
        cluster = InlineCluster.of(3);
        final NodeAgent survivor = cluster.lead();
        final SessionClient client = new SessionClient(survivor);
        client.open(cluster);
        final int back = cluster.id(cluster.aFollower());
        cluster.nodes.stream().filter(node -> node != survivor).forEach(NodeAgent::onClose);
        new Client(survivor, 1).submit(1, "only its log has this, so it leads again");
        cluster.run(5_000 * MS);
        cluster.start(back);
        assertEquals(survivor, cluster.lead());
        assertTrue(client.call(cluster, 1, 1).startsWith("COMMITTED"), client.answers::toString);
    }

    @Test
    void theFirstLeaderOfAnOldLogSetsTheDateRight() {
        begin(3);
        cluster.nodes.forEach(node -> node.raft().upgrade().actAsBuild(4, 4));
        cluster.lead();
        call("first");
        final List<String> before = List.copyOf(machines[cluster.id(cluster.lead())].events);

        stopAllFor(8 * HOUR);

        assertDateIsRight();
        assertEquals(before, machines[1].events.subList(0, before.size()));
    }
}
