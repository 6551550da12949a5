package io.quorate.node;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.node.config.Settings;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.ExecutionRecord;
import io.quorate.port.VoteStore;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.wire.ClientRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An agreed command that no state machine can execute is skipped by all members, or by none. */
class SkippedEntryTest extends PoisonedCluster {
    @Test
    void aCommandThatStopsEveryMemberIsSkippedByAllOfThem() {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poison(2);
            for (int id = 1; id <= 3; id++) {
                startAgain(id, List.of(entry));
            }
            until(() -> all.nodes.stream().allMatch(node -> node.appliedIndex() == entry - 1));
            all.run(500 * InlineCluster.MS);
            assertEquals(entry - 1, all.leader().appliedIndex(), "it waits for a decision");
            final Reply agreed = ask(ClientRequest.SKIP, 0, entry);
            assertEquals(Outcome.ANSWERED, agreed.outcome(), agreed::toString);
            assertAllAreAlike();
            assertEquals(Outcome.UNSUPPORTED, ask(ClientRequest.COMMAND, 3, POISON).outcome());
            assertEquals(entry + 1, ask(ClientRequest.COMMAND, 4, 9).index());
            assertEquals(Outcome.COMMITTED, ask(ClientRequest.COMMAND, 5, 10).outcome());
            assertAllAreAlike();
        }
    }

    /** Has a timer scheduled, which then stops the members at an entry that is no command. */
    private long poisonTimer() {
        cluster.runUntil(() -> cluster.leader() != null);
        session = ask(ClientRequest.OPEN_SESSION, 0, 0).index();
        say(cluster.leader().submitter(1), ClientRequest.COMMAND, 1, SCHEDULE);
        return poisonedEntry(2);
    }

    /** Has a timer scheduled that expires with the next entry, which is a command. */
    private long timerAtCommand() {
        cluster.runUntil(() -> cluster.leader() != null);
        session = ask(ClientRequest.OPEN_SESSION, 0, 0).index();
        assertEquals(Outcome.COMMITTED, ask(ClientRequest.COMMAND, 1, SCHEDULE).outcome());
        cluster.pass(TIMER_MS * InlineCluster.MS);
        say(cluster.leader().submitter(1), ClientRequest.COMMAND, 2, isTimerHarmless ? POISON : 7);
        return poisonedEntry(2);
    }

    private static List<Long> holdEntries(final String text) {
        return Settings.HOLD.parse(text);
    }

    private void pauseAllAt(final long entry, final String setting) {
        List.of(1, 2, 3).forEach(id -> startAgain(id, holdEntries(setting)));
        until(() -> cluster.nodes.stream().allMatch(node -> node.appliedIndex() == entry - 1));
    }

    private Reply skip(final long entry, final boolean withTimers) {
        isSkippingTimers = withTimers;
        return ask(ClientRequest.SKIP, 0, entry);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRefusalOfAnEntryWithoutATimeDoesNotSuggestSkippingItsTimers(final boolean withTimers) {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long ofNextLeader = all.lead().raft().lastIndex() + 1;
            pauseAllAt(ofNextLeader, Long.toString(ofNextLeader));
            final String refusal = skip(ofNextLeader, withTimers).text();
            assertTrue(refusal.contains("no timer expires at it; compare the index"), refusal);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "+timers"})
    void aTimerThatStopsEveryMemberIsSkippedByAllOfThem(final String suffix) {
        hasTimers = true;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poisonTimer();
            assertTrue(all.nodes.stream().filter(this::isPoisoned)
                    .allMatch(node -> node.failure().getMessage()
                            .contains("timer 666 expired at entry " + entry)));
            pauseAllAt(entry, entry + suffix);
            final Reply agreed = skip(entry, true);
            assertEquals(Outcome.ANSWERED, agreed.outcome(), agreed::toString);
            assertAllAreAlike();
            assertEquals(Outcome.COMMITTED, ask(ClientRequest.COMMAND, 2, 7).outcome());
            assertAllAreAlike();
            startAgain(2, holdEntries(entry + suffix));
            assertAllAreAlike();
            assertEquals(0, machines[1].timersExpired);
            assertEquals(1, machines[1].locksReleased);
        }
    }

    @Test
    void anEntryThatIsHeldWithItsTimersIsNotSkippedWithoutThem() {
        hasTimers = true;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = timerAtCommand();
            pauseAllAt(entry, entry + "+timers");

            final Reply refused = skip(entry, false);

            assertEquals(Outcome.REFUSED, refused.outcome());
            assertTrue(refused.text().contains("+timers; add --timers, or"), refused.text());
            assertEquals(entry - 1, all.leader().appliedIndex());
        }
    }

    private void assertRefused(final String reason, final Reply reply) {
        assertEquals(Outcome.REFUSED, reply.outcome(), reply::toString);
        assertTrue(reply.text().contains(reason), reply.text());
    }

    @Test
    void timersAreSkippedExactlyIfOneHasFailed() {
        hasTimers = true;
        for (final boolean isHarmless : List.of(false, true)) {
            isTimerHarmless = isHarmless;
            session = 0;
            held.replaceAll(any -> List.of());
            try (InlineCluster _ = open(SnapshotPolicy.OFF)) {
                final long entry = timerAtCommand();
                pauseAllAt(entry, Long.toString(entry));

                assertRefused(isHarmless ? "no timer has failed" : "a timer has failed",
                        skip(entry, isHarmless));
            }
        }
    }

    /** Appends a decision as a leader of an older build does, which asks no member. */
    private void decideUnchecked(final long entry, final int length) {
        until(() -> cluster.leader() != null && cluster.leader().raft().hasCommittedInTerm());
        final UnsafeBuffer decision = new UnsafeBuffer(new byte[Long.BYTES + 1]);
        decision.putLong(0, entry, LITTLE_ENDIAN);
        decision.putByte(Long.BYTES, (byte) 1);          // adds the timers to an earlier decision
        assertTrue(cluster.leader().raft().propose(EntryType.SKIP, decision, 0, length) > 0);
    }

    /** Skips an entry without timers, and lets the members run until the timer stops them. */
    private void forgetTheTimers(final long entry) {
        pauseAllAt(entry, Long.toString(entry));
        decideUnchecked(entry, Long.BYTES);
        assertEquals(entry, poisonedEntry(2));
    }

    @Test
    void timersThatAFirstSkipHasLeftOutAreSkippedByASecondOne() {
        hasTimers = true;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = timerAtCommand();
            forgetTheTimers(entry);

            pauseAllAt(entry, entry + "+timers");
            assertEquals(Outcome.ANSWERED, skip(entry, true).outcome());

            assertEquals(Outcome.COMMITTED, ask(ClientRequest.COMMAND, 3, 8).outcome());
            assertAllAreAlike();
            startAgain(all.id(all.leader()), holdEntries(entry + "+timers"));
            assertAllAreAlike();
        }
    }

    /** Skips a failing command, and lets a harmless timer expire at its entry. */
    private long skipBesideHarmlessTimer() {
        final long entry = timerAtCommand();
        pauseAllAt(entry, Long.toString(entry));
        assertEquals(Outcome.ANSWERED, skip(entry, false).outcome());
        assertAllAreAlike();
        assertEquals(1, machines[0].timersExpired);
        return entry;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSecondSkipDoesNotTakeTimersThatMembersHaveExecuted(final boolean isLeaderReplaying) {
        hasTimers = true;
        isTimerHarmless = true;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = skipBesideHarmlessTimer();
            if (isLeaderReplaying) {
                pauseAllAt(entry - 1, entry - 1 + "," + entry);
            }
            final long last = all.node(1).raft().lastIndex();

            final Reply refused = skip(entry, true);

            assertEquals(Outcome.REFUSED, refused.outcome());
            assertTrue(refused.text().contains("without its timers"), refused.text());
            assertEquals(last, all.leader().raft().lastIndex());
        }
    }

    /** Has member 1 alone hold the entry with its timers, take the lead, and skip them. */
    private void skipTimersAgainstTheOthers(final long entry) {
        startAgain(1, holdEntries(entry + "+timers"));
        until(() -> cluster.leader() != null && cluster.node(1).appliedIndex() == entry - 1);
        until(cluster.leader().transfer(1)::isDone);
        assertEquals(1, cluster.id(cluster.leader()));
        assertRefused("executed entry " + entry + " successfully", skip(entry, true));
        decideUnchecked(entry, Long.BYTES + 1);
    }

    private void assertStopsForTheTimers(final int id, final long entry) {
        until(() -> cluster.node(id).isStopped());
        final String message = cluster.node(id).failure().getMessage();
        assertTrue(message.contains("has executed the timers of entry " + entry), message);
    }

    @Test
    void aMemberThatExecutedTheTimersStopsAtASecondSkipAndCanSkipThemThen() {
        hasTimers = true;
        isTimerHarmless = true;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = skipBesideHarmlessTimer();

            skipTimersAgainstTheOthers(entry);

            List.of(2, 3).forEach(id -> assertStopsForTheTimers(id, entry));
            List.of(2, 3).forEach(id -> startAgain(id, holdEntries(entry + "+timers")));
            assertAllAreAlike();
            assertEquals(0, machines[1].timersExpired);
            assertTrue(all.node(2).sessions().hasDroppedTimers(entry));
        }
    }

    @Test
    void aMemberWhoseSnapshotHasDroppedTheTimersKnowsThatAfterItsStart() {
        hasTimers = true;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = timerAtCommand();
            pauseAllAt(entry, entry + "+timers");
            assertEquals(Outcome.ANSWERED, skip(entry, true).outcome());
            assertAllAreAlike();
            all.nodes.forEach(NodeAgent::takeSnapshot);
            until(() -> all.counters.stream()
                    .allMatch(counters -> counters.get(NodeCounter.SNAPSHOT_INDEX) > entry));

            List.of(1, 2, 3).forEach(id -> startAgain(id, List.of()));

            assertAllAreAlike();
            assertEquals("agreed before", skip(entry, true).text());
        }
    }

    @Test
    void aMemberWhoseSnapshotIncludesTheTimersStopsAtEveryStart() {
        hasTimers = true;
        isTimerHarmless = true;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = skipBesideHarmlessTimer();
            all.node(3).takeSnapshot();
            until(() -> all.counters.get(2).get(NodeCounter.SNAPSHOT_INDEX) > entry);

            skipTimersAgainstTheOthers(entry);

            assertStopsForTheTimers(3, entry);
            startAgain(2, holdEntries(entry + "+timers"));
            startAgain(3, holdEntries(entry + "+timers"));
            assertStopsForTheTimers(3, entry);
        }
    }

    @Test
    void aPausedMemberExplainsWhatItWaitsFor() {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poison(1);
            pauseAllAt(entry, Long.toString(entry));
            until(() -> all.node(1).raft().commitIndex() >= entry);

            final String explanation = all.node(1).explain().toString();

            assertTrue(explanation.contains("pauses before entry " + entry
                    + ", which is in its hold-entries"), explanation);
        }
    }

    /** By the log it needs the setting too; by a snapshot it never meets the entry. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatIsRemovedForTheSkipAndAddedLaterHasTheSameState(final boolean isBySnapshot) {
        try (InlineCluster all = open(isBySnapshot ? OFTEN : SnapshotPolicy.OFF)) {
            all.lead();
            all.node(3).onClose();
            final long entry = poison(1);
            startAgain(1, List.of(entry));
            startAgain(2, List.of(entry));
            changeMembers(members -> members.remove(3));
            assertEquals(Outcome.ANSWERED, ask(ClientRequest.SKIP, 0, entry).outcome());
            for (int seq = 5; seq < 60; seq++) {
                assertEquals(Outcome.COMMITTED, ask(ClientRequest.COMMAND, seq, seq).outcome());
                until(all.nowNs() + 20 * InlineCluster.MS);
            }
            assertEquals(isBySnapshot, all.log(all.id(all.leader())).firstIndex() > entry);
            startAgain(3, isBySnapshot ? List.of() : List.of(entry));
            changeMembers(members -> members.add(3, MemberRole.VOTER, ""));
            assertAllAreAlike();
        }
    }

    private void changeMembers(final UnaryOperator<MembershipChange> difference) {
        until(cluster.nowNs() + 1_000 * InlineCluster.MS);
        final NodeAgent leader = cluster.leader();
        final CompletableFuture<ChangeAnswer> answer =
                leader.change(difference.apply(leader.membership().change()));
        until(answer::isDone);
        assertTrue(answer.join().isDone(), answer.join()::toString);
    }

    /** Has a command acknowledged and executed by all members; returns its entry. */
    private long acknowledge(final long value) {
        cluster.lead();
        session = ask(ClientRequest.OPEN_SESSION, 0, 0).index();
        final long entry = ask(ClientRequest.COMMAND, 1, value).index();
        until(() -> cluster.nodes.stream().allMatch(node -> node.appliedIndex() >= entry));
        return entry;
    }

    @Test
    void anEntryThatWasExecutedBeforeTheRestartIsRefused() {
        try (InlineCluster _ = open(SnapshotPolicy.OFF)) {
            final long entry = acknowledge(7);
            pauseAllAt(entry, Long.toString(entry));
            pauseAllAt(entry, Long.toString(entry));

            assertRefused("executed entry " + entry + " successfully", skip(entry, false));
        }
    }

    @Test
    void anEntryThatOnlyANewProgramFailsToReplayIsRefused() {
        areAllImmune = true;
        try (InlineCluster _ = open(SnapshotPolicy.OFF)) {
            final long entry = acknowledge(POISON);
            areAllImmune = false;
            List.of(1, 2, 3).forEach(id -> startAgain(id, List.of()));
            assertEquals(entry, poisonedEntry(2));
            pauseAllAt(entry, Long.toString(entry));

            assertRefused("executed entry " + entry + " successfully", skip(entry, false));
        }
    }

    @Test
    void membersThatHaveLostTheirRecordsRefuseUntilOneHasFailedAgain() {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poison(1);
            all.nodes.forEach(NodeAgent::onClose);
            all.executions.replaceAll(_ -> new ExecutionRecord());
            pauseAllAt(entry, Long.toString(entry));
            assertRefused("no member has a record of failing", skip(entry, false));

            startAgain(2, List.of());
            poisonedEntry(1);
            startAgain(2, List.of(entry));

            assertEquals(Outcome.ANSWERED, skip(entry, false).outcome());
            assertAllAreAlike();
        }
    }

    @Test
    void aMemberWithAGapInItsRecordKeepsTheOthersFromSkipping(@TempDir final Path directory) {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poison(1);
            all.nodes.forEach(NodeAgent::onClose);
            final MemoryVoteStore usedBefore = new MemoryVoteStore(1).open().open();
            usedBefore.store(100, VoteStore.NOBODY, 0);
            all.executions.set(2, ExecutionRecord.open(directory, usedBefore, entry));
            pauseAllAt(entry, Long.toString(entry));

            assertRefused("member 3 may have executed entry " + entry, skip(entry, false));
        }
    }

    @Test
    void aMemberThatIsDownOrHasExecutedTheEntryKeepsTheOthersFromSkippingIt() {
        immune = 3;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poisonAllButMemberThree();
            all.node(3).onClose();

            final Reply postponed = skip(entry, false);
            assertEquals(Outcome.BACK_PRESSURED, postponed.outcome());
            assertTrue(postponed.text().contains("member 3 may have executed"), postponed.text());

            startAgain(3, List.of(entry));
            assertRefused("member 3 executed entry " + entry, skip(entry, false));
        }
    }

    /** Lets member 3 execute the entry at which the others have failed, and now pause. */
    private long poisonAllButMemberThree() {
        final long entry = poison(2);
        startAgain(1, List.of(entry));
        startAgain(2, List.of(entry));
        until(() -> cluster.node(3).appliedIndex() > entry);
        return entry;
    }

    /** The wrong entry, which stops nobody: a client has sent its commands twice. */
    @Test
    void aRepeatedCommandThatIsSkippedStopsNobody() {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            all.lead();
            session = ask(ClientRequest.OPEN_SESSION, 0, 0).index();
            for (int times = 0; times < 2; times++) {
                final Submitter submitter = all.lead().submitter(4);
                for (int seq = 1; seq <= 3; seq++) {
                    say(submitter, ClientRequest.COMMAND, seq, 7);
                }
                until(() -> submitter.poll(answer -> {}, 4) > 0);
            }
            final long repetition = all.lead().raft().lastIndex() - 1;
            for (int id = 1; id <= 3; id++) {
                startAgain(id, List.of(repetition));
            }
            until(() -> all.nodes.stream()
                    .allMatch(node -> node.appliedIndex() == repetition - 1));
            decideUnchecked(repetition, Long.BYTES);
            assertAllAreAlike();
            assertEquals(Outcome.COMMITTED, ask(ClientRequest.COMMAND, 4, 8).outcome());
        }
    }

    /** Restarts all members, and asks their leader before any follower has answered it. */
    private List<Outcome> askNewLeaderToSkip(final long index, final long heldIndex) {
        List.of(1, 2, 3).forEach(id -> startAgain(id, List.of(heldIndex)));
        until(() -> cluster.leader() != null);
        final NodeAgent leader = cluster.leader();
        assertTrue(leader.raft().commitIndex() < index, leader.raft()::toString);
        final List<Outcome> heard = new ArrayList<>();
        final CuttableTransport network = cluster.transportOf(leader);
        network.onReply((client, reply) -> heard.add(Outcome.ofCode(reply.outcome())));
        final UnsafeBuffer asked = new UnsafeBuffer(new byte[Long.BYTES]);
        asked.putLong(0, index, LITTLE_ENDIAN);
        request.speaker(77, 0, 0);
        network.cut(true);
        network.hearClient(5, request.kind(ClientRequest.SKIP, 0).body(asked, 0, Long.BYTES),
                asked);
        leader.doWork();
        network.cut(false);
        until(() -> leader.raft().commitIndex() >= heldIndex);
        return heard;
    }

    @Test
    void aLeaderThatHasJustBeenElectedHasTheClientAskAgain() {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poison(1);

            assertEquals(List.of(Outcome.BACK_PRESSURED), askNewLeaderToSkip(entry, entry));

            until(() -> all.leader().appliedIndex() == entry - 1);
            assertEquals(Outcome.ANSWERED, ask(ClientRequest.SKIP, 0, entry).outcome());
            assertAllAreAlike();
        }
    }

    @Test
    void aLeaderThatHasYetToReplayAnAcknowledgedCommandRefusesToSkipIt() {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poison(1);

            assertEquals(List.of(Outcome.REFUSED), askNewLeaderToSkip(entry - 1, entry));

            until(() -> all.nodes.stream().allMatch(node -> node.appliedIndex() == entry - 1));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "-1000 | does not exist",
        "-1    | has already been executed",
        "1     | is not in the leader",
        "1000  | does not exist",
    })
    void anyEntryButTheHeldOneIsRefused(final long distance, final String reason) {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poison(1);
            List.of(1, 2, 3).forEach(id -> startAgain(id, List.of(entry)));
            until(() -> all.nodes.stream().allMatch(node -> node.appliedIndex() == entry - 1));

            final Reply refused = ask(ClientRequest.SKIP, 0, entry + distance);

            assertEquals(Outcome.REFUSED, refused.outcome());
            assertTrue(refused.text().contains(reason), refused.text());
        }
    }

    @Test
    void aSkipThatIsAskedForAgainSucceeds() {
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poison(1);
            List.of(1, 2, 3).forEach(id -> startAgain(id, List.of(entry)));
            until(() -> all.nodes.stream().allMatch(node -> node.appliedIndex() == entry - 1));
            assertEquals(Outcome.ANSWERED, ask(ClientRequest.SKIP, 0, entry).outcome());
            assertAllAreAlike();

            assertEquals("agreed before", ask(ClientRequest.SKIP, 0, entry).text());
        }
    }

    @Test
    void aMemberThatExecutedItStopsAtTheDecisionAndCanSkipItThen() {
        immune = 3;
        try (InlineCluster all = open(SnapshotPolicy.OFF)) {
            final long entry = poisonAllButMemberThree();
            decideUnchecked(entry, Long.BYTES);
            until(() -> all.node(3).isStopped());
            assertTrue(all.node(3).failure().getMessage().contains("has executed entry " + entry));
            startAgain(3, List.of(entry));
            assertAllAreAlike();
        }
    }
}
