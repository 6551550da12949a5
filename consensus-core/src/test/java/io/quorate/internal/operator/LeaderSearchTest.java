package io.quorate.internal.operator;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.NoLeaderException;
import io.quorate.client.QuorateClient;
import io.quorate.client.ScriptedChannel;
import io.quorate.node.ConfigException;
import io.quorate.node.MemberStatus;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.wire.ClientRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a search waits for the addresses of a file, in virtual time. */
class LeaderSearchTest {
    private static final long NO_LOG = 0;
    private static final long OWN = 11;
    private static final long OTHER = 22;
    private static final long NEVER = Long.MAX_VALUE;

    /** A member of the file, which answers nothing before {@code awakeMs}. */
    private record Member(Peer peer, long cluster, Role role, long awakeMs) {
    }

    private final List<Member> members = new ArrayList<>();
    private final List<Runnable> connections = new ArrayList<>();
    private long timeoutMs = 10_000;
    private long pauseMs;                        // of the client, once the first answer is there
    private long busyUntilMs;                    // the thread of member 2's client, from 250 ms on
    private long nowMs;
    private Peer recovered;

    private Peer list(final long cluster, final Role role, final long awakeMs) {
        final Peer peer = new Peer(members.size() + 1, "host:" + (members.size() + 1));
        members.add(new Member(peer, cluster, role, awakeMs));
        return peer;
    }

    private LeaderSearch search() {
        return new LeaderSearch(members.stream().map(Member::peer).toList(), this::connect,
                Duration.ofMillis(timeoutMs), this::nowNs, this::turn);
    }

    private long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(nowMs);
    }

    private void turn() {
        nowMs += nowMs == 100 ? 5 + pauseMs : 5;
        assertTrue(nowMs < timeoutMs + pauseMs + 1_100, "it does not end");
        connections.forEach(Runnable::run);
    }

    private QuorateClient connect(final Peer peer) {
        final Member member = members.get(peer.id() - 1);
        final ScriptedChannel channel = new ScriptedChannel();
        final QuorateClient client = QuorateClient.builder(7).member(peer.id(), peer.address())
                .callTimeout(Duration.ofMillis(timeoutMs)).connect(channel, this::nowNs);
        connections.add(() -> {
            if (peer.id() != 2 || nowMs < 250 || nowMs >= busyUntilMs) {
                client.doWork();
            }
            if (nowMs >= member.awakeMs) {
                channel.answerAll(request -> Reply.of(Outcome.ANSWERED, peer.id(), 0,
                        request.endsWith("kind " + ClientRequest.STATUS) ? statusOf(member)
                                : logOf(member.cluster, peer.equals(recovered))));
            }
        });
        return client;
    }

    @SuppressWarnings("EnumOrdinal")
    private static byte[] statusOf(final Member member) {
        return ByteBuffer.allocate(MemberStatus.LENGTH)
                .order(LITTLE_ENDIAN).putInt(member.peer.id())
                .putInt(member.role.ordinal()).putLong(24, 1)
                .putLong(80, member.cluster == NO_LOG ? 0 : 1).array();
    }

    /** Encodes the members of a cluster, followed by its identity, which the flag 2 announces. */
    private byte[] logOf(final long cluster, final boolean isRecovered) {
        final byte[] voters = Configuration.of(members.stream()
                .filter(member -> member.cluster == cluster).map(Member::peer)
                .filter(peer -> !isRecovered || peer.equals(recovered))
                .map(peer -> Configuration.Member.of(peer.id(), MemberRole.VOTER, peer.address()))
                .toList()).encode().byteArray();
        return ByteBuffer.allocate(voters.length + Long.BYTES).order(LITTLE_ENDIAN).put(voters)
                .putLong(cluster).putInt(4, isRecovered ? 2 | 1 << 16 : 2).array();
    }

    @ParameterizedTest
    @ValueSource(longs = {200, 10_000})
    void aSecondClusterHasASecondToAnswerWhateverTheTimeout(final long timeout) {
        timeoutMs = timeout;
        list(OWN, Role.LEADER, 0);
        list(OTHER, Role.LEADER, 900);

        assertThrows(ConfigException.class, search()::leaderAndFollowers);
    }

    @ParameterizedTest
    @ValueSource(longs = {2_000, 60_000})
    void aPauseOfTheClientDoesNotUseUpThatSecond(final long pause) {
        pauseMs = pause;
        list(OWN, Role.LEADER, 0);
        list(OTHER, Role.LEADER, pause + 950);

        assertThrows(ConfigException.class, search()::leaderAndFollowers);
    }

    @Test
    void aClientThatIsBusyStartingItsFallbackDoesNotUseUpThatSecond() {
        busyUntilMs = 3_000;
        list(OWN, Role.LEADER, 0);
        list(OTHER, Role.LEADER, 3_600);

        assertThrows(ConfigException.class, search()::leaderAndFollowers);
    }

    @Test
    void aClientThatIsStuckIsGivenUpAfterFiveSeconds() {
        busyUntilMs = NEVER;
        final Peer leader = list(OWN, Role.LEADER, 0);
        list(OTHER, Role.LEADER, 400);

        assertEquals(List.of(leader), search().leaderAndFollowers());
        assertTrue(nowMs > 5_000 && nowMs < 5_100, nowMs + " ms");
    }

    @Test
    void theAnswerOfAnEmptyMemberDoesNotStartThatSecond() {
        list(NO_LOG, Role.FOLLOWER, 0);
        list(OWN, Role.LEADER, 1_500);
        list(OTHER, Role.LEADER, 2_000);

        assertThrows(ConfigException.class, search()::leaderAndFollowers);
    }

    @ParameterizedTest
    @ValueSource(longs = {200, 10_000})
    void theOnlyClusterThatAnswersIsChosenAfterASecond(final long timeout) {
        timeoutMs = timeout;
        final Peer leader = list(OWN, Role.LEADER, 0);
        list(OTHER, Role.LEADER, NEVER);

        assertEquals(List.of(leader), search().leaderAndFollowers());
        assertTrue(nowMs > 1_000 && nowMs < 1_100, nowMs + " ms");
    }

    @Test
    void theClusterOfMostAddressesIsChosenWithoutWaiting() {
        list(OTHER, Role.LEADER, 0);
        final List<Peer> own = List.of(list(OWN, Role.LEADER, 0), list(OWN, Role.FOLLOWER, 0));

        assertEquals(own, search().leaderAndFollowers());
        assertTrue(nowMs < 100, nowMs + " ms");
    }

    @Test
    void aSilentMemberHasASecondToShowThatItsRecoveryHasLeftTheMajorityOut() {
        final Peer survivor = list(OWN, Role.LEADER, 900);
        list(OWN, Role.LEADER, 0);
        list(OWN, Role.FOLLOWER, 0);
        recovered = survivor;

        assertEquals(List.of(survivor), search().leaderAndFollowers());
    }

    @Test
    void aPauseOfTheClientDoesNotMakeItSettleForAFollowersLog() {
        pauseMs = 4_000;
        final Peer leader = list(OWN, Role.LEADER, 4_500);
        list(OWN, Role.FOLLOWER, 0);
        list(OWN, Role.FOLLOWER, 0);

        assertEquals(leader.id(), search().newestView().index(), "a log's index is its member");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, NEVER})
    void aSearchWithoutALeaderEndsAtItsTimeout(final long awakeMs) {
        list(OWN, Role.FOLLOWER, awakeMs);
        list(OWN, Role.LEADER, NEVER);

        assertThrows(NoLeaderException.class, search()::leaderAndFollowers);
        assertEquals(timeoutMs, nowMs);
    }
}
