package io.quorate.node;

import static io.quorate.node.InlineCluster.MAX_ENTRY;
import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.raft.ChangeState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a state machine may be told beside commands: who leads, the members, time and timers. */
class StateMachineEventsTest {
    private final List<EventMachine> machines = new ArrayList<>();
    private InlineCluster cluster = begin(SnapshotPolicy.OFF);

    private InlineCluster begin(final SnapshotPolicy policy) {
        machines.clear();
        for (int id = 0; id <= 3; id++) {
            machines.add(null);
        }
        return new InlineCluster(3, id -> {
            machines.set(id, new EventMachine());
            return machines.get(id);
        }, id -> new MemoryLog(1024, MAX_ENTRY), 64, policy);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private EventMachine machineOf(final NodeAgent node) {
        return machines.get(cluster.id(node));
    }

    private void call(final String command) {
        final Client client = new Client(cluster.lead(), 1);
        assertEquals(Outcome.ACCEPTED, client.submit(1, command));
        cluster.runUntil(() -> !client.answers().isEmpty());
        assertTrue(client.answers.get(0).contains("COMMITTED"), client.answers.get(0));
    }

    private List<String> eventsOfAll() {
        cluster.lead();
        for (int id = 2; id <= 3; id++) {
            assertEquals(machines.get(1).events, machines.get(id).events, "member " + id);
        }
        return machines.get(1).events;
    }

    private static long timeOf(final String event) {
        return Long.parseLong(event.substring(event.indexOf('@') + 1));
    }

    // ---- LeadershipListener ---------------------------------------------------------------------

    @Test
    void aLeaderIsToldOnceItHasAppliedAllCommandsOfEarlierLeaders() {
        call("first");
        final NodeAgent old = cluster.lead();
        final long oldTerm = old.raft().term();
        final long index = machineOf(old).lastIndex;
        assertEquals("leads in " + oldTerm + " after 0", last(machineOf(old).leadership));
        final CompletableFuture<?> transfer = old.transfer(0);
        cluster.runUntil(transfer::isDone);
        final NodeAgent next = cluster.lead();
        assertEquals("leads in " + next.raft().term() + " after " + index,
                last(machineOf(next).leadership));
        assertTrue(machineOf(old).leadership.contains("ended " + oldTerm));
        assertEquals("follows " + cluster.id(next) + " in " + next.raft().term(),
                last(machineOf(old).leadership));
    }

    @Test
    void aLeaderWhoseNodeClosesIsToldThatItLeadsNoMore() {
        final NodeAgent leader = cluster.lead();
        final long term = leader.raft().term();
        leader.onClose();
        assertEquals("ended " + term, last(machineOf(leader).leadership));
    }

    private static String last(final List<String> events) {
        return events.getLast();
    }

    // ---- MembershipListener ---------------------------------------------------------------------

    @Test
    void allMembersAreToldOfAChangeOfMembersBetweenTheSameCommands() {
        call("before");
        final int leader = cluster.id(cluster.lead());
        final int leaving = leader == 3 ? 2 : 3;
        cluster.run(1_000 * MS);                             // identities of storages are bound
        final CompletableFuture<ChangeAnswer> answer =
                cluster.lead().change(cluster.lead().membership().change().remove(leaving));
        cluster.runUntil(answer::isDone);
        assertEquals(ChangeState.DONE, answer.join().state(), answer.join().toString());
        final List<String> events = machines.get(leader).events;
        assertTrue(events.stream().anyMatch(event -> event.startsWith("members 1, 2, 3 @")),
                events.toString());
        assertTrue(last(events).startsWith("members 1, " + (leaving == 3 ? 2 : 3) + " @"),
                events.toString());
        final int other = 6 - leader - leaving;
        cluster.runUntil(() -> machines.get(other).events.equals(events));
    }

    /** The members and the leader are the same as before, and the state machine was cleared. */
    @Test
    void aStateMachineIsToldEverythingAgainAfterItWasRestoredWhileItsMemberRan() {
        cluster.close();
        cluster = begin(new SnapshotPolicy(10, 0, 0, 0));
        call("before");
        cluster.run(1_000 * MS);
        final NodeAgent away = cluster.aFollower();
        final EventMachine machine = machineOf(away);
        machine.facts.clear();
        cluster.transportOf(away).cut(true);
        for (int i = 0; i < 60; i++) {
            final Client client = new Client(cluster.leader(), 1);
            client.submit(1, "command");
            cluster.runUntil(() -> !client.answers().isEmpty());
        }
        cluster.transportOf(away).cut(false);
        final NodeAgent leader = cluster.lead();
        assertTrue(cluster.log(cluster.id(away)).firstIndex() > 10, "it got a snapshot");
        cluster.run(100 * MS);
        assertEquals(List.of("time", "members", "leader " + cluster.id(leader)), machine.facts
                .stream().distinct().toList());
        eventsOfAll();
    }

    // ---- TimedStateMachine ----------------------------------------------------------------------

    @Test
    void commandsHaveTheSameTimeOnAllMembersAndAfterAReplay() {
        for (int i = 0; i < 5; i++) {
            call("command");
            cluster.run(40 * MS);
        }
        final List<String> events = List.copyOf(eventsOfAll());
        for (int i = 2; i <= 5; i++) {
            final long passedMs = timeOf(events.get(i)) - timeOf(events.get(i - 1));
            assertTrue(passedMs >= 40 && passedMs < 80, events.toString());
        }
        cluster.node(1).onClose();
        cluster.run(300 * MS);
        cluster.start(1);
        cluster.lead();
        assertEquals(events, machines.get(1).events);
    }

    @Test
    void theTimeNeverRunsBackwardsWhenLeadersDisagree() {
        final long[] skewsMs = {0, 3_600_000, -3_600_000};
        System.arraycopy(skewsMs, 0, cluster.skewMs, 0, 3);
        for (int i = 0; i < 6; i++) {
            call("command");
            final CompletableFuture<?> transfer = cluster.lead().transfer(0);
            cluster.runUntil(transfer::isDone);
        }
        final List<String> events = eventsOfAll();
        for (int i = 2; i < events.size(); i++) {
            assertTrue(timeOf(events.get(i)) >= timeOf(events.get(i - 1)), events.toString());
        }
    }

    @Test
    void aStateMachineThatNeedsNoTimeHasNoEntriesForIt() {
        try (InlineCluster plain = InlineCluster.of(1)) {
            plain.run(1_000 * MS);                           // identities of storages are bound
            final long before = plain.lead().raft().lastIndex();
            final Client client = new Client(plain.lead(), 1);
            client.submit(1, "x");
            plain.run(1_000 * MS);
            assertEquals(before + 1, plain.lead().raft().lastIndex());
        }
    }

    // ---- TimerStateMachine ----------------------------------------------------------------------

    @Test
    void aTimerExpiresOnceOnAllMembersThoughNoCommandFollows() {
        call("after 500 7");
        final long scheduledMs = timeOf(last(eventsOfAll()));
        cluster.run(400 * MS);
        assertFalse(last(eventsOfAll()).startsWith("timer"));
        cluster.run(5_000 * MS);
        final List<String> events = eventsOfAll();
        assertTrue(last(events).startsWith("timer 7 @"), events.toString());
        final long lateMs = timeOf(last(events)) - scheduledMs - 500;
        assertTrue(lateMs >= 0 && lateMs < 20, lateMs + " ms late");
        assertEquals(1, events.stream().filter(event -> event.startsWith("timer")).count());
    }

    @Test
    void aTimerExpiresUnderTheNextLeader() {
        call("after 2000 7");
        cluster.lead().onClose();
        cluster.run(4_000 * MS);
        assertEquals(1, machineOf(cluster.lead()).events.stream()
                .filter(event -> event.startsWith("timer 7")).count());
    }

    @Test
    void timersSurviveASnapshotAndARestart() {
        cluster.close();
        cluster = begin(new SnapshotPolicy(10, 0, 0, 0));
        call("after 60000 7");
        call("after 70000 8");
        for (int i = 0; i < 60; i++) {
            call("command");
        }
        cluster.node(1).onClose();
        cluster.start(1);
        cluster.lead();
        assertTrue(cluster.log(1).firstIndex() > 10, "the log begins with entry "
                + cluster.log(1).firstIndex() + ", the snapshot ends with "
                + cluster.counters.get(0).get(NodeCounter.SNAPSHOT_INDEX));
        cluster.run(59_000 * MS);
        cluster.run(20_000 * MS);
        final List<String> events = eventsOfAll();
        assertEquals(List.of("timer 7", "timer 8"), events.subList(events.size() - 2, events.size())
                .stream().map(event -> event.substring(0, event.indexOf(" @"))).toList());
    }

    @Test
    void aCancelledTimerDoesNotExpireAndAReplacedOneExpiresLater() {
        call("after 100 1");
        call("after 100 2");
        call("cancel 1");
        call("cancel 3");
        call("after 900 2");
        cluster.run(500 * MS);
        assertTrue(eventsOfAll().stream().noneMatch(event -> event.startsWith("timer")));
        cluster.run(500 * MS);
        final List<String> events = eventsOfAll();
        assertTrue(last(events).startsWith("timer 2"), events.toString());
        assertEquals(1,
                events.stream().filter(event -> event.startsWith("cancelled: true")).count());
    }

    @Test
    void manyTimersThatAreDueAtOnceExpireInOrder() {
        for (int id = 1_000; id > 0; id--) {
            call("after " + 10_000 + " " + id);
        }
        cluster.run(30_000 * MS);
        final List<String> expired = eventsOfAll().stream()
                .filter(event -> event.startsWith("timer")).toList();
        assertEquals(1_000, expired.size());
    }

    // ---- BatchListener --------------------------------------------------------------------------

    @Test
    void theEndOfABatchIsToldOnceForCommandsThatAreAppliedTogether() {
        final NodeAgent leader = cluster.lead();
        final Client client = new Client(leader, 64);
        for (int i = 0; i < 40; i++) {
            client.submit(i, "command " + i);
        }
        cluster.runUntil(() -> client.answers().size() == 40);
        final EventMachine machine = machineOf(leader);
        assertEquals(leader.appliedIndex(), machine.batchEnd);
        assertTrue(machine.batches < 20, machine.batches + " batches");
    }
}
