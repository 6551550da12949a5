package io.quorate.internal.raft;

import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntBinaryOperator;

/** Members whose messages arrive at once and in order, unless a test cuts or delays a link. */
final class TestCluster {
    final List<TestMember> members = new ArrayList<>();
    private final Set<List<Integer>> cuts = new HashSet<>();
    private final List<Delayed> delayed = new ArrayList<>();
    private IntBinaryOperator oneWayMs;
    private long nowMs;
    private int messagesLeft = Integer.MAX_VALUE;
    private Runnable faultAction = () -> {};

    private record Delayed(long arrivalMs, Outbox.SentMessage letter) {
    }

    static TestCluster of(final int n) {
        final TestCluster cluster = new TestCluster();
        for (int id = 1; id <= n; id++) {
            cluster.members.add(new TestMember(id, n));
        }
        return cluster;
    }

    static TestCluster of(final TestMember... members) {
        final TestCluster cluster = new TestCluster();
        cluster.members.addAll(List.of(members));
        return cluster;
    }

    /** Starts another process with an empty disk, which is no member yet. */
    TestMember join() {
        final TestMember member = TestMember.joining(members.size() + 1);
        members.add(member);
        return member;
    }

    TestMember member(final int id) {
        return members.get(id - 1);
    }

    /** Cuts all links from and to a member. */
    void isolate(final int id) {
        for (final TestMember other : members) {
            cuts.add(List.of(id, other.id));
            cuts.add(List.of(other.id, id));
        }
    }

    void cut(final int from, final int to) {
        cuts.add(List.of(from, to));
    }

    /** Delays each message by the milliseconds for its sender and receiver. */
    TestCluster delay(final IntBinaryOperator ms) {
        oneWayMs = ms;
        return this;
    }

    void heal() {
        cuts.clear();
    }

    /** Runs all members for that time, in steps of a millisecond. */
    TestCluster run(final long forNs) {
        for (long passed = 0; passed < forNs; passed += TestMember.MS) {
            nowMs++;
            members.forEach(member -> member.cycle(TestMember.MS));
            settle();
        }
        return this;
    }

    /** Delivers messages until there are none. */
    TestCluster settle() {
        while (deliver()) {
            members.forEach(TestMember::cycle);
        }
        return this;
    }

    /** Runs {@code fault} after that many more messages were delivered. */
    void afterMessages(final int letters, final Runnable fault) {
        messagesLeft = letters;
        faultAction = fault;
    }

    /** Whether that has happened. */
    boolean hasFaultHappened() {
        return messagesLeft <= 0;
    }

    private void count() {
        if (--messagesLeft == 0) {
            faultAction.run();
        }
    }

    /** Delivers the messages in flight, but runs no member; false if there were none. */
    boolean deliver() {
        boolean isBusy = false;
        for (final TestMember member : members) {
            for (final Outbox.SentMessage letter : member.outbox.take()) {
                if (reaches(member.id, letter.to()) && oneWayMs != null) {
                    delayed.add(new Delayed(nowMs + oneWayMs.applyAsInt(member.id, letter.to()),
                            letter));
                } else if (reaches(member.id, letter.to())) {
                    member(letter.to()).receive(letter);
                    isBusy = true;
                    count();
                }
            }
        }
        delayed.stream().filter(each -> each.arrivalMs() <= nowMs)
                .forEach(each -> member(each.letter().to()).receive(each.letter()));
        return delayed.removeIf(each -> each.arrivalMs() <= nowMs) || isBusy;
    }

    /** Whether the receiver exists and the link to it works. */
    boolean reaches(final int from, final int to) {
        return to <= members.size() && !cuts.contains(List.of(from, to));
    }

    /**
     * Has a member start an election and win it, if it can. With empty logs, it is ordered to found
     * the cluster without members that do not answer.
     */
    TestCluster elect(final int id) {
        final TestMember member = member(id).timeOut();
        settle();
        if (member.order()) {
            member.cycle();
            settle();
        }
        final long waitedNs = member.raft().lastIndex() > 0 ? 0 : TestMember.TIMEOUT_MIN
                + TestMember.MS;
        return run(waitedNs);
    }

    /** Founds the cluster by an operator's order to that member, if that can be done. */
    TestCluster found(final int id) {
        member(id).order();
        return run(TestMember.TIMEOUT_MIN + 5 * TestMember.HEARTBEAT);
    }

    /** The leader of the newest term, or null. */
    TestMember leader() {
        return members.stream().filter(m -> m.raft().role() == Role.LEADER)
                .max(Comparator.comparingLong(m -> m.raft().term())).orElse(null);
    }

    /** Runs all members until the condition holds; fails after 20 s of virtual time. */
    TestCluster runUntil(final String what, final BooleanSupplier condition) {
        for (int ms = 0; !condition.getAsBoolean(); ms++) {
            if (ms > 20_000) {
                throw new AssertionError("no " + what + ": "
                        + members.stream().map(m -> m.raft().toString()).toList());
            }
            run(TestMember.MS);
        }
        return this;
    }

    List<Integer> leaders() {
        return members.stream().filter(m -> m.raft().role() == Role.LEADER).map(m -> m.id).toList();
    }
}
