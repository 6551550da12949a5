package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replaces three members by three others, and isolates or crashes the leader after each single
 * message of that change: there are never two leaders in a term, and the change completes.
 */
class InterruptedChangeTest {
    private static final String NEW = "4:voter 5:voter 6:voter";

    private TestCluster cluster;
    private final Map<Long, Integer> leaders = new HashMap<>();

    /** What happens to the first leader. */
    enum Fate {
        CUT,
        CRASH
    }

    @ParameterizedTest
    @EnumSource
    void aChangeCompletesWhicheverMessageIsTheLeadersLast(final Fate fate) {
        int messages = 0;
        do {
            replaceMembersWithFaultAfter(fate, ++messages);
        } while (cluster.hasFaultHappened());
        assertTrue(messages > 60, "a change takes more than " + messages + " messages");
    }

    private void replaceMembersWithFaultAfter(final Fate fate, final int messages) {
        cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
        leaders.clear();
        for (int i = 0; i < 3; i++) {
            cluster.join();
        }
        final TestMember old = cluster.member(1);
        assertTrue(replaceBy(old) > 0);
        cluster.afterMessages(messages, () -> {
            if (fate == Fate.CUT) {
                cluster.isolate(old.id);
            } else {
                old.restart();
            }
        });
        cluster.runUntil("end after message " + messages, this::hasEnded);
        cluster.heal();
        cluster.runUntil("new members after message " + messages, () -> {
            final TestMember leader = cluster.leader();
            if (leader != null && hasEnded() && !isNew(leader)) {
                replaceBy(leader);
            }
            return leader != null && hasEnded() && isNew(leader);
        });
        final long index = cluster.leader().propose();
        cluster.runUntil("commit after message " + messages, () -> cluster.members.stream().skip(3)
                .allMatch(member -> member.raft().commitIndex() >= index));
    }

    private long replaceBy(final TestMember leader) {
        MembershipChange change = MembershipChange.of(leader.raft().configuration(),
                leader.raft().configurationIndex());
        for (int id = 1; id <= 3; id++) {
            final boolean isMember = leader.raft().configuration().member(id + 3) != null;
            change = isMember ? change.role(id + 3, MemberRole.VOTER)
                    : change.add(id + 3, MemberRole.VOTER, "");
            change = change.remove(id);
        }
        return leader.raft().change(change);
    }

    private static boolean isNew(final TestMember leader) {
        return leader.raft().configuration().toString().equals(NEW);
    }

    /** Whether the newest leader's configuration is committed and not joint. */
    private boolean hasEnded() {
        for (final TestMember member : cluster.members) {
            if (member.raft().role() == Role.LEADER) {
                final Integer other = leaders.putIfAbsent(member.raft().term(), member.id);
                assertTrue(other == null || other == member.id, "two leaders in one term");
            }
        }
        final TestMember leader = cluster.leader();
        return leader != null && !leader.raft().configuration().isJoint()
                && !leader.raft().changeState().isUnderWay()
                && leader.raft().configuration().member(leader.id) != null
                && leader.raft().configurationIndex() <= leader.raft().commitIndex()
                && leader.raft().state.log.termAt(leader.raft().commitIndex())
                        == leader.raft().term();
    }
}
