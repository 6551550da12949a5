package io.quorate.internal.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.ClientException;
import io.quorate.client.InDoubtException;
import io.quorate.client.MissingRightException;
import io.quorate.client.NoLeaderException;
import io.quorate.client.NotAllowedException;
import io.quorate.client.QuorateClient;
import io.quorate.client.ScriptedChannel;
import io.quorate.internal.calls.CallKind;
import io.quorate.node.LocalCluster;
import io.quorate.node.MemberStatus;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.RefusalReason;
import io.quorate.raft.Role;
import io.quorate.security.Right;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator's requests, in virtual time, at three members that follow a script. */
class AdminClientTest {
    private static final Configuration BEFORE = Configuration.ofVoters(List.of(1, 2));
    private static final Configuration JOINT = Configuration.of(List.of(BEFORE.member(1),
            new Configuration.Member(2, 0, MemberRole.VOTER, MemberRole.NONE, 1, "")));
    private static final Configuration AFTER = Configuration.ofVoters(List.of(1));
    private static final Reply DONE = Reply.of(Outcome.ANSWERED, 0, 3, new byte[0]);
    private static final Reply NONE = Reply.of(ScriptedChannel.SILENCE, 0, 3, new byte[0]);

    private final ScriptedChannel channel = new ScriptedChannel();
    private final Deque<Reply> answers = new ArrayDeque<>();             // the last one repeats
    private final Deque<Configuration> logs = new ArrayDeque<>(List.of(BEFORE));     // likewise
    private final List<Integer> ordered = new ArrayList<>();     // who got a change or transfer
    private final List<ClientException> aborts = new ArrayList<>();      // that were repeated
    private int leader = 3;
    private long term = 1;
    private long commitIndex = 20;
    private long configurationIndex = 3;
    private int silent;                          // a member that answers nothing; 0 if none
    private Runnable onOrder = () -> {};
    private long nowNs;
    private final QuorateClient client = QuorateClient.builder(7).member(1, "a:1").member(2, "b:1")
            .member(3, "c:1").callTimeout(Duration.ofSeconds(10)).connect(channel, () -> nowNs);
    private final AdminClient admin = new AdminClient(client, this::turn);

    private void turn() {
        nowNs += 5_000_000;
        assertTrue(nowNs < Duration.ofSeconds(11).toNanos(), "it does not end");
        client.doWork();
        channel.answerAll(this::answerTo);
    }

    private Reply answerTo(final String request) {
        final int member = request.charAt(0) - '0';
        if (member == silent) {
            return NONE;
        } else if (request.endsWith("kind " + ClientRequest.STATUS)) {
            return Reply.of(Outcome.ANSWERED, 0, leader, statusOf(member));
        } else if (request.endsWith("kind " + ClientRequest.MEMBERS)) {
            return Reply.of(Outcome.ANSWERED, member == 2 ? 20 : configurationIndex, leader,
                    (member == leader ? next(logs) : BEFORE).encode().byteArray());
        }
        ordered.add(member);
        leader = answers.element().leaderId();
        onOrder.run();
        return next(answers);
    }

    @SuppressWarnings("EnumOrdinal")
    private byte[] statusOf(final int member) {
        return ByteBuffer.allocate(MemberStatus.LENGTH)
                .order(ByteOrder.LITTLE_ENDIAN).putInt(member)
                .putInt((member == leader ? Role.LEADER : Role.FOLLOWER).ordinal())
                .putLong(24, term).putLong(56, commitIndex).array();
    }

    private static <T> T next(final Deque<T> script) {
        return script.size() > 1 ? script.remove() : script.element();
    }

    /** Its text names another reason, as only the number may count. */
    private static Reply refusal(final RefusalReason reason, final int leaderId) {
        return Reply.of(Outcome.REFUSED, reason.code(), leaderId,
                "TOO_MANY_MEMBERS".getBytes(StandardCharsets.UTF_8));
    }

    private static RefusalReason reasonOf(final Executable request) {
        return assertThrows(NotAllowedException.class, request).reason();
    }

    private boolean removeMemberTwo() {
        return admin.change(members -> members.remove(2));
    }

    @Test
    void theLeadersLogCountsEvenIfAFollowersIsLonger() {
        assertEquals(3, admin.findLeader().index());
    }

    @Test
    void aChangeWhoseLeaderIsLostForGoodIsInDoubt() {
        answers.add(refusal(RefusalReason.LOST, 0));
        assertThrows(InDoubtException.class, this::removeMemberTwo);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRightThatIsMissingOnlyForARepetitionDoesNotDenyTheFirstAttempt(final boolean isChange) {
        final Executable request = isChange ? this::removeMemberTwo : () -> admin.transfer(1);
        answers.add(refusal(RefusalReason.LOST, 3));
        answers.add(Reply.of(Outcome.REFUSED, Right.ADMIN.code(), 3, new byte[0]));

        assertThrows(MissingRightException.class, request);
        assertTrue(admin.mayHaveActed());
    }

    @Test
    void aChangeThatNoLongerFitsTheMembersDoesNotDenyItsFirstAttempt() {
        answers.add(refusal(RefusalReason.LOST, 3));
        onOrder = () -> {
            logs.clear();
            logs.add(Configuration.of(List.of(BEFORE.member(1), BEFORE.member(2),
                    memberFour(MemberRole.OBSERVER, "d:1"))));
        };

        assertThrows(CancellationException.class,
                () -> admin.change(members -> members.add(4, MemberRole.VOTER, "d:1")));
        assertTrue(admin.mayHaveActed());
    }

    @ParameterizedTest
    @CsvSource({"LOST, true", "ABORTED, true", "OTHER, true", "QUORUM_LOST, false",
        "NO_SUCCESSOR, false", "CHANGE_IN_FLIGHT, false"})
    void aRefusedRequestMayHaveActedOnlyIfItsLeaderMayHaveBegunIt(final RefusalReason reason,
            final boolean mayHaveActed) {
        answers.add(refusal(reason, 3));

        assertEquals(reason, reasonOf(() -> admin.transfer(2)));
        assertEquals(mayHaveActed, admin.mayHaveActed());
    }

    @Test
    void aRequestThatNeverHadTheRightHasNotActed() {
        answers.add(Reply.of(Outcome.REFUSED, Right.ADMIN.code(), 3, new byte[0]));

        assertThrows(MissingRightException.class, this::removeMemberTwo);
        assertFalse(admin.mayHaveActed());
    }

    @Test
    void aFailedSearchReportsWhatEachMemberSaid() {
        channel.unconnected.add(3);
        final String said = assertThrows(NoLeaderException.class, admin::findLeader).getMessage();
        assertTrue(said.contains("member 1 at a:1, which is not the leader"), said);
        assertTrue(said.contains("member 3 at c:1, which does not answer"), said);
    }

    @Test
    void theMemberThatWasElectedMeanwhileIsAskedToHandOver() {
        answers.addAll(List.of(refusal(RefusalReason.LOST, 1), DONE));
        assertTrue(admin.transfer(2));
        assertEquals(List.of(3, 1), ordered);
        assertTrue(admin.mayHaveActed());
    }

    @Test
    void aTransferToAnyMemberEndsWhenAnotherWasElectedMeanwhile() {
        answers.add(refusal(RefusalReason.LOST, 1));
        assertTrue(admin.transfer(0));
        assertEquals(List.of(3), ordered);
    }

    @Test
    void aTransferAfterWhichNobodyLeadsIsInDoubt() {
        answers.add(refusal(RefusalReason.LOST, 0));
        assertThrows(InDoubtException.class, () -> admin.transfer(2));
    }

    @Test
    void aMemberThatLeadsAfterAllIsNotAskedToHandOver() {
        answers.add(refusal(RefusalReason.LOST, 2));
        assertTrue(admin.transfer(2));
        assertEquals(List.of(3), ordered);
    }

    @Test
    void aMemberThatLeadsAlreadyIsNoRefusal() {
        answers.add(refusal(RefusalReason.NO_SUCCESSOR, 3));
        assertFalse(admin.transfer(3));
    }

    @ParameterizedTest
    @EnumSource(names = {"ABORTED", "NO_SUCCESSOR", "QUORUM_LOST", "OTHER"})
    void aLastingRefusalEndsTheRequestAtOnce(final RefusalReason reason) {
        answers.add(refusal(reason, 3));
        assertEquals(reason, reasonOf(() -> admin.transfer(2)));
        assertEquals(reason, reasonOf(this::removeMemberTwo));
        assertEquals(List.of(3, 3), ordered);
    }

    /** Adds member 4; the leader aborts that, and its log then lists {@code others} too. */
    private boolean addAfterAnAbort(final Configuration.Member... others) {
        answers.addFirst(refusal(RefusalReason.ABORTED, 3));
        onOrder = () -> {
            logs.clear();
            logs.add(Configuration.of(
                    Stream.concat(BEFORE.members().stream(), Stream.of(others)).toList()));
        };
        return admin.change(members -> members.add(4, MemberRole.VOTER, "d:1"), aborts::add);
    }

    private static Configuration.Member memberFour(final MemberRole role, final String address) {
        return new Configuration.Member(4, 0, role, role, 1, address);
    }

    @Test
    void anAbortedAdditionIsRepeatedUntilItIsDone() {
        answers.add(DONE);
        assertTrue(addAfterAnAbort(memberFour(MemberRole.LEARNER, "d:1")));
        assertEquals(1, aborts.size());
        assertEquals(List.of(3, 3), ordered);
    }

    @Test
    void anAbortedAdditionIsRepeatedOnlyUntilTheTimeout() {
        assertEquals(RefusalReason.ABORTED,
                reasonOf(() -> addAfterAnAbort(memberFour(MemberRole.LEARNER, "d:1"))));
        assertTrue(nowNs >= Duration.ofSeconds(10).toNanos());
    }

    @Test
    void anAbortedAdditionDoesNotBringBackAMemberThatWasRemovedSince() {
        assertThrows(CancellationException.class, this::addAfterAnAbort);
        assertEquals(List.of(3), ordered);
    }

    @ParameterizedTest
    @CsvSource({"OBSERVER, d:1", "LEARNER, e:1"})
    void anAbortedAdditionLeavesAMemberAloneThatWasDemotedOrMovedSince(final MemberRole role,
            final String address) {
        assertThrows(CancellationException.class, () -> addAfterAnAbort(memberFour(role, address)));
        assertEquals(List.of(3), ordered);
    }

    /** The members are as before, so only the index shows that two changes came between. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeInDoubtIsNotRepeatedIfItMayHaveBeenUndone(final boolean isAddition) {
        answers.addAll(List.of(refusal(RefusalReason.LOST, 1), DONE));
        onOrder = () -> configurationIndex = 9;

        assertThrows(InDoubtException.class, () -> admin.change(members -> isAddition
                ? members.add(4, MemberRole.VOTER, "d:1") : members.remove(2), aborts::add));
        assertEquals(List.of(3), ordered);
    }

    /** Lets the first order fail, and gives member 4 those roles before and after it. */
    private void changeMemberFourMeanwhile(final RefusalReason reason, final MemberRole before,
            final MemberRole after) {
        final Consumer<MemberRole> become = role -> {
            logs.clear();
            logs.add(role == MemberRole.NONE ? BEFORE : Configuration.of(
                    List.of(BEFORE.member(1), BEFORE.member(2), memberFour(role, "d:1"))));
            configurationIndex++;
        };
        become.accept(before);
        answers.addAll(List.of(refusal(reason, 3), DONE));
        onOrder = () -> become.accept(after);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST", "STALE_CONFIGURATION", "CHANGE_IN_FLIGHT"})
    void anAdditionDoesNotBringBackALearnerThatWasRemovedMeanwhile(final RefusalReason reason) {
        changeMemberFourMeanwhile(reason, MemberRole.LEARNER, MemberRole.NONE);

        assertThrows(CancellationException.class,
                () -> admin.change(members -> members.add(4, MemberRole.VOTER, "d:1")));
        assertEquals(List.of(3), ordered);
    }

    @Test
    void anAdditionWhoseLeaderWasLostGoesOnWithItsLearner() {
        changeMemberFourMeanwhile(RefusalReason.LOST, MemberRole.NONE, MemberRole.LEARNER);

        assertTrue(admin.change(members -> members.add(4, MemberRole.VOTER, "d:1")));
        assertEquals(List.of(3, 3), ordered);
    }

    @Test
    void aRemovalThatHadToWaitForTheAdditionRemovesTheVoter() {
        changeMemberFourMeanwhile(RefusalReason.STALE_CONFIGURATION, MemberRole.LEARNER,
                MemberRole.VOTER);

        assertTrue(admin.change(members -> members.remove(4)));
        assertEquals(List.of(3, 3), ordered);
    }

    @Test
    void aTransferWaitsForAnotherOneAndForAChangeOfMembers() {
        answers.addAll(List.of(refusal(RefusalReason.TRANSFER_IN_FLIGHT, 3),
                refusal(RefusalReason.CHANGE_IN_FLIGHT, 3), DONE));
        assertTrue(admin.transfer(2));
    }

    @Test
    void aTransferToAnyMemberGoesOnIfTheNextLeaderHasHandedBack() {
        answers.addAll(List.of(Reply.of(Outcome.NOT_LEADER, 0, 2, new byte[0]), DONE,
                Reply.of(Outcome.ANSWERED, 0, 1, new byte[0])));
        assertTrue(admin.transfer(0));
        assertEquals(List.of(3, 2, 3), ordered);
        assertEquals(1, leader);
    }

    @Test
    void anUpgradeWhoseAnswerIsLostIsAskedForAgain() {
        answers.addAll(List.of(Reply.of(Outcome.INDETERMINATE, 0, 1, new byte[0]),
                Reply.of(Outcome.ANSWERED, 0, 1, new byte[] {Message.NEWEST_VERSION})));
        admin.upgrade();
        assertEquals(List.of(3, 1), ordered);
    }

    @Test
    void aRefusedUpgradeIsInDoubtOnlyAfterALostAnswer() {
        answers.add(refusal(RefusalReason.OTHER, 3));
        assertEquals(RefusalReason.OTHER, reasonOf(admin::upgrade));
        assertEquals(List.of(3), ordered);

        answers.addFirst(Reply.of(Outcome.INDETERMINATE, 0, 3, new byte[0]));
        assertThrows(InDoubtException.class, admin::upgrade);
    }

    @Test
    void theLastRefusalIsThrownWhenTheTimeIsUp() {
        answers.add(refusal(RefusalReason.LOST, 3));
        assertEquals(RefusalReason.LOST, reasonOf(() -> admin.transfer(2)));
        assertEquals(10, Duration.ofNanos(nowNs).toSeconds());
    }

    @Test
    void aChangeThatTheNextLeaderFinishesIsWaitedForAndNotSentAgain() {
        answers.add(refusal(RefusalReason.LOST, 1));
        onOrder = () -> {
            logs.clear();
            logs.addAll(List.of(JOINT, JOINT, JOINT, AFTER));
        };
        assertTrue(removeMemberTwo());
        assertEquals(List.of(3), ordered);
        assertEquals(1, logs.size());
    }

    @Test
    void aChangeThatWasLostOrStaleIsSentAgain() {
        answers.addAll(List.of(Reply.of(Outcome.INDETERMINATE, 0, 1, new byte[0]),
                refusal(RefusalReason.STALE_CONFIGURATION, 1), DONE));
        assertTrue(removeMemberTwo());
        assertEquals(List.of(3, 1, 1), ordered);
    }

    private void silenceTheLeaderAtItsOrderAndElect(final int next) {
        answers.addAll(List.of(NONE, Reply.of(Outcome.ANSWERED, 0, next, new byte[0])));
        onOrder = () -> {
            silent = 3;
            leader = next;
        };
    }

    @Test
    void aChangeGoesToTheNextLeaderIfItsOwnFallsSilent() {
        silenceTheLeaderAtItsOrderAndElect(1);
        assertTrue(removeMemberTwo());
        assertEquals(List.of(3, 1), ordered);
        assertEquals(2, Duration.ofNanos(nowNs).toSeconds());
    }

    @Test
    void aChangeWhoseAnswerIsLostIsFoundInTheLog() {
        answers.add(NONE);
        onOrder = () -> {
            logs.clear();
            logs.add(AFTER);
        };
        assertTrue(removeMemberTwo());
        assertEquals(List.of(3), ordered);
        assertEquals(1, Duration.ofNanos(nowNs).toSeconds());
    }

    @Test
    void aChangeIsSentAgainIfItsLeaderWasElectedAnewAndHasNotAnswered() {
        answers.addAll(List.of(NONE, DONE));
        onOrder = () -> term++;
        assertTrue(removeMemberTwo());
        assertEquals(List.of(3, 3), ordered);
    }

    @Test
    void wantedMembersThatAreNotCommittedAreInDoubt() {
        commitIndex = 2;
        assertThrows(InDoubtException.class, () -> admin.change(members -> members));
    }

    @Test
    void aChangeInFlightIsSentOnceAndWaitedForUntilTheTimeout() {
        answers.add(NONE);
        assertThrows(InDoubtException.class, this::removeMemberTwo);
        assertEquals(10, Duration.ofNanos(nowNs).toSeconds());
        assertEquals(List.of(3), ordered);
    }

    @Test
    void aTransferGoesToTheNextLeaderIfItsOwnFallsSilent() {
        silenceTheLeaderAtItsOrderAndElect(1);
        assertTrue(admin.transfer(2));
        assertEquals(List.of(3, 1), ordered);
    }

    @Test
    void aTransferToAnyMemberIsNotRepeatedAfterItsAnswerWasLost() {
        silenceTheLeaderAtItsOrderAndElect(1);
        assertTrue(admin.transfer(0));
        assertEquals(List.of(3), ordered);
    }

    @Test
    void anOrderEndsInDoubtWhenItsMemberTurnsOutToHaveRestarted() {
        answers.add(NONE);
        onOrder = () -> channel.disconnected.add(3);
        assertThrows(InDoubtException.class, () -> admin.transfer(0));
        assertEquals(0, Duration.ofNanos(nowNs).toSeconds());
    }

    @Test
    void aChangeThatIsNeedlessOrImpossibleIsNotSent() {
        assertFalse(admin.change(members -> members));
        assertThrows(IllegalArgumentException.class, () -> admin.change(all -> all.remove(9)));
        assertEquals(List.of(), ordered);
    }

    @Test
    void aRealMemberSendsTheReasonAsANumberBesideTheText() {
        try (LocalCluster cluster = LocalCluster.launch(1, id -> (at, in, from, length, out) -> 0);
                QuorateClient real = QuorateClient.of(cluster)) {
            real.submit(new byte[1]).join();
            final MembershipChange stale = new MembershipChange(99,
                    new AdminClient(real).findLeader().change().priority(1, 2).members());

            assertRefused(real, CallKind.TRANSFER, new byte[Integer.BYTES], -8,
                    "leadership was not transferred: NO_SUCCESSOR");
            assertRefused(real, CallKind.CHANGE, stale.encode(), -4, "STALE_CONFIGURATION, ");
        }
    }

    @Test
    void aRealLeaderRefusesALateCopyOfAnAdditionThatWasUndone() {
        try (LocalCluster cluster = LocalCluster.launch(1, id -> (at, in, from, length, out) -> 0);
                QuorateClient real = QuorateClient.of(cluster)) {
            final AdminClient operator = new AdminClient(real);
            operator.change(members -> members.priority(1, 2));
            final MembershipChange addition =
                    operator.findLeader().change().add(2, MemberRole.OBSERVER, "");
            real.change(addition).join();
            assertTrue(operator.change(members -> members.remove(2)));

            assertRefused(real, CallKind.CHANGE, addition.encode(), -4, "STALE_CONFIGURATION, ");
        }
    }

    @Test
    void aRealLeadersLateRefusalIsHeardAndLeavesNoChangeBehind() {
        try (LocalCluster cluster = LocalCluster.launch(1, id -> (at, in, from, length, out) -> 0);
                QuorateClient real = QuorateClient.of(cluster)) {
            final AdminClient operator = new AdminClient(real);

            assertEquals(RefusalReason.ABORTED, reasonOf(
                    () -> operator.change(members -> members.add(2, MemberRole.VOTER, ""))));
            assertTrue(operator.change(members -> members.remove(2)));
        }
    }

    private static void assertRefused(final QuorateClient real, final CallKind kind,
            final byte[] body, final long code, final String text) {
        final CompletableFuture<Reply> reply = new CompletableFuture<>();
        real.calls().begin(kind, 0, body, reply::complete);
        assertEquals(code, reply.join().index());
        assertTrue(reply.join().text().startsWith(text), reply.join()::text);
    }
}
