package io.quorate.internal.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.node.MembershipView;
import io.quorate.raft.Configuration;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange.Wanted;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which voter a shard prefers after its members have changed. */
class ShardLeaderBalancerTest {
    @Test
    void aMemberThatWasReplacedIsPreferredAgain() {
        assertEquals(Map.of(1, 1, 2, 1, 3, 2),
                prioritiesOf(5, voter(1, 1), voter(2, 1), voter(3, 1)));
    }

    @Test
    void aFourthVoterTakesEveryFourthShard() {
        assertEquals(Map.of(1, 1, 2, 1, 3, 1, 9, 2),
                prioritiesOf(3, voter(1, 2), voter(2, 1), voter(3, 1), voter(9, 1)));
    }

    @Test
    void anObserverIsNotPreferred() {
        final Member observer = new Member(1, 0, MemberRole.OBSERVER, MemberRole.OBSERVER, 2, "");
        assertEquals(Map.of(1, 1, 2, 2, 3, 1), prioritiesOf(0, observer, voter(2, 1), voter(3, 1)));
    }

    @Test
    void aShardThatPrefersItsVoterStaysAsItIs() {
        assertNull(ShardLeaderBalancer.changeOf(view(voter(1, 1), voter(2, 2), voter(3, 1)), 4));
    }

    @Test
    void prioritiesOfAnOperatorStay() {
        assertNull(ShardLeaderBalancer.changeOf(view(voter(1, 1), voter(2, 1), voter(3, 5)), 0));
        assertNull(ShardLeaderBalancer.changeOf(view(voter(1, 0), voter(2, 1), voter(3, 1)), 0));
        assertNull(ShardLeaderBalancer.changeOf(view(voter(1, 1), voter(2, 2), voter(3, 2)), 0));
    }

    @Test
    void aChangeThatIsUnderWayIsNotDisturbed() {
        final Member leaving = new Member(1, 0, MemberRole.VOTER, MemberRole.NONE, 2, "");
        assertNull(ShardLeaderBalancer.changeOf(view(leaving, voter(2, 1), voter(3, 1)), 1));
    }

    private static Map<Integer, Integer> prioritiesOf(final int shard, final Member... members) {
        return ShardLeaderBalancer.changeOf(view(members), shard).members().stream()
                .collect(Collectors.toMap(Wanted::id, Wanted::priority));
    }

    private static MembershipView view(final Member... members) {
        return new MembershipView(Configuration.of(List.of(members)), 1);
    }

    private static Member voter(final int id, final int priority) {
        return new Member(id, 0, MemberRole.VOTER, MemberRole.VOTER, priority, "");
    }
}
