package io.quorate.node;

import static io.quorate.node.InlineCluster.MS;
import static io.quorate.node.InlineCluster.TIMEOUT_MAX;
import static io.quorate.node.InlineCluster.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.LeaderNotice;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.port.StateMachine;
import io.quorate.raft.ChangeState;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.wire.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls that take many election timeouts, in virtual time. The test plays each stand-in. */
class SlowCallTest {
    private static final long LONG_NS = 8 * TIMEOUT_MAX;
    private static final UnsafeBuffer BODY = new UnsafeBuffer(new byte[8]);

    private final Runnable[] nextCall = new Runnable[4];         // what it does, by member
    private final long[] beganNs = new long[4];
    private final InlineCluster cluster = InlineCluster.forwarding(3, Slow::new);
    private final NodeAgent leader = cluster.lead();
    private final NodeAgent follower = cluster.aFollower();
    private final long term = leader.raft().term();
    private final Client client = new Client(leader, 64);
    private final List<String> heard = new ArrayList<>();

    private final class Slow implements StateMachine {
        private final int id;

        Slow(final int id) {
            this.id = id;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return query(command, offset, length, reply);
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            final Runnable call = nextCall[id];
            nextCall[id] = null;
            beganNs[id] = cluster.nowNs();
            if (call != null) {
                call.run();
            }
            return 0;
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Runs each member, by its stand-in if it is in a call. */
    private void runUntil(final BooleanSupplier isOver) {
        final long deadlineNs = cluster.nowNs() + 60_000 * MS;
        while (!isOver.getAsBoolean()) {
            assertTrue(cluster.nowNs() < deadlineNs, "not within a simulated minute");
            for (int id = 1; id <= 3; id++) {
                if (cluster.node(id).loan().standIn().isLent()) {
                    cluster.node(id).loan().standIn().standIn(1 + cluster.nowNs() - beganNs[id]);
                } else {
                    cluster.node(id).doWork();
                }
            }
            cluster.pass(MS);
        }
    }

    private void run(final long ns) {
        final long endNs = cluster.nowNs() + ns;
        runUntil(() -> cluster.nowNs() >= endNs);
    }

    /** Runs {@code call} within the node's next call, which {@code trigger} causes. */
    private void inCallOf(final NodeAgent node, final Runnable trigger, final Runnable call) {
        final List<Throwable> ends = new ArrayList<>();
        nextCall[cluster.id(node)] = () -> ends.add(CompletableFuture.runAsync(call, Runnable::run)
                .handle((done, failure) -> failure).join());
        trigger.run();
        runUntil(() -> !ends.isEmpty());
        if (ends.get(0) != null) {
            throw new AssertionError(ends.get(0));
        }
    }

    private void submit() {
        client.submit(1, "x");
    }

    private void send(final long from, final int kind, final int level, final long correlation) {
        final ClientRequest request = ClientRequest.allocated();
        request.speaker(77, 0, 0);
        cluster.transportOf(leader).onReply((to, reply) -> heard.add(to + ": "
                + (reply.correlation() == LeaderNotice.BUSY ? "busy with " + reply.index()
                        : reply.correlation() + " " + Outcome.ofCode(reply.outcome()))));
        cluster.transportOf(leader).hearClient(from,
                request.kind(kind, level).correlation(correlation).body(BODY, 0, 8), BODY);
    }

    private void query() {
        send(5, ClientRequest.READ, ReadLevel.LOCAL.code(), 42);
    }

    @Test
    void aCommandThatIsSlowEverywhereCostsNoTerm() {
        for (int id = 1; id <= 3; id++) {
            final int self = id;
            nextCall[id] = () -> runUntil(() -> cluster.nowNs() > beganNs[self] + LONG_NS);
        }
        submit();
        runUntil(() -> !client.answers().isEmpty());
        run(LONG_NS);

        assertEquals(List.of(term, Role.LEADER),
                List.of(leader.raft().term(), leader.raft().role()));
        assertEquals(ClusterHealth.GREEN, cluster.countersOf(follower).clusterHealth());
    }

    @Test
    void aLeaderThatIsStuckAloneGivesWayAndStillAnswersItsCommand() {
        inCallOf(leader, this::submit, () -> {
            run(2 * TIMEOUT_MIN);
            assertNotEquals(leader, cluster.leader());
            assertEquals(ClusterHealth.YELLOW, cluster.countersOf(leader).clusterHealth());
            assertEquals(Health.SLOW_APPLY, cluster.countersOf(leader).health());
            assertTrue(leader.loan().duringCall(leader::explain).toString()
                    .contains("which is in a command, at "));
        });

        runUntil(() -> !client.answers().isEmpty());
        assertTrue(client.answers().get(0).contains("COMMITTED"));
    }

    @Test
    void theCommandsInFrontOfASlowOneInItsFrameAreAnsweredMeanwhile() {
        final int id = leader.raft().leaderId();
        final List<Integer> answered = new ArrayList<>();
        nextCall[id] = () -> nextCall[id] = () -> nextCall[id] = () -> {
            run(2 * MS);
            answered.add(client.answers().size());
        };
        for (int correlation = 1; correlation <= 4; correlation++) {
            client.submit(correlation, "x");
        }

        runUntil(() -> client.answers().size() == 4);

        assertEquals(List.of(2), answered);
    }

    @Test
    void aLeaderInALongQueryGivesWayOnlyOnceSomethingWaitsForIt() {
        inCallOf(leader, this::query, () -> {
            run(LONG_NS / 2);
            assertEquals(term, cluster.leader().raft().term());

            send(6, ClientRequest.COMMAND, 0, 7);
            run(2 * TIMEOUT_MIN);
            assertNotEquals(leader, cluster.leader());
        });

        runUntil(() -> heard.size() == 2);
        assertEquals(List.of("5: 42 ANSWERED", "6: 7 COMMITTED"), heard);
    }

    @Test
    void theQueriesBehindALongOneAreLeftToTheNextLeader() {
        inCallOf(leader, () -> {
            query();
            send(5, ClientRequest.READ, ReadLevel.LOCAL.code(), 43);
        }, () -> run(LONG_NS));

        runUntil(() -> heard.size() == 2);
        assertEquals(List.of("5: 42 ANSWERED", "5: 43 BACK_PRESSURED"), heard);
    }

    @Test
    void aStuckLeaderStepsDownIfItMayHandOverToNobody() {
        final CompletableFuture<ChangeAnswer> change = leader.change(leader.membership().change()
                .priority(cluster.id(leader) % 3 + 1, 0)
                .priority((cluster.id(leader) + 1) % 3 + 1, 0));
        runUntil(change::isDone);

        inCallOf(leader, this::submit,
                () -> runUntil(() -> cluster.leader() != null && cluster.leader() != leader));

        assertNotEquals(term, cluster.leader().raft().term());
    }

    @Test
    void onlyClientsThatHaveAskedAreToldThatTheLeaderIsBusy() {
        send(5, ClientRequest.MEMBERS, LeaderNotice.ALSO_BUSY, LeaderNotice.POLL);
        send(6, ClientRequest.MEMBERS, LeaderNotice.ALSO_BUSY, LeaderNotice.POLL);
        send(7, ClientRequest.MEMBERS, 0, LeaderNotice.POLL);
        run(10 * MS);
        heard.clear();

        inCallOf(leader, this::query, () -> run(TIMEOUT_MAX));

        assertEquals(List.of("5: busy with 42", "6: busy with 0"),
                heard.stream().filter(said -> said.contains("busy")).distinct().sorted().toList());
    }

    @Test
    void aStuckFollowerStillCountsForCommitsButIsNeitherGreenNorReadable() {
        final CompletableFuture<?>[] readable = new CompletableFuture<?>[1];
        inCallOf(follower, this::submit, () -> {
            cluster.nodes.stream().filter(node -> node != leader && node != follower)
                    .forEach(third -> cluster.transportOf(third).cut(true));
            readable[0] = follower.whenReadable(ReadLevel.LINEARIZABLE);
            run(LONG_NS);
            submit();
            runUntil(() -> client.answers().size() == 2);
            assertFalse(readable[0].isDone());
            assertEquals(ClusterHealth.YELLOW, cluster.countersOf(follower).clusterHealth());
        });

        runUntil(readable[0]::isDone);
        assertEquals(leader.appliedIndex(), readable[0].join());
    }

    @Test
    void aLearnerVotesOnlyWhenItHasAppliedWhatTheLeaderHas() {
        final int id = cluster.id(follower);
        runUntil(leader.change(leader.membership().change().role(id, MemberRole.LEARNER))::isDone);

        inCallOf(follower, this::submit, () -> {
            run(TIMEOUT_MAX);
            leader.change(leader.membership().change().role(id, MemberRole.VOTER)).isDone();
            run(LONG_NS);
            assertEquals(ChangeState.CATCHING_UP, leader.raft().changeState());
        });

        runUntil(() -> leader.raft().changeState() == ChangeState.DONE);
    }

    @Test
    void aBarrierOutlastsAChangeOfLeaderAndFailsWhenItsMemberStops() {
        cluster.transportOf(leader).cut(true);
        final CompletableFuture<Long> outlasting = follower.whenReadable(ReadLevel.LINEARIZABLE);
        final CompletableFuture<Long> cutOff = leader.whenReadable(ReadLevel.LINEARIZABLE);

        runUntil(outlasting::isDone);
        assertEquals(follower.appliedIndex(), outlasting.join());
        assertFalse(cutOff.isDone());

        leader.stop();
        assertTrue(cutOff.isCompletedExceptionally());
    }
}
