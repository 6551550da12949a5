package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.benchmarks.rig.ElectionEvent.Kind;
import io.quorate.results.run.Measure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ElectionPhasesTest {
    private static final Measure[] PARTS = {Measure.DETECT_NS, Measure.STAND_NS, Measure.VOTE_NS,
        Measure.ANNOUNCE_NS};

    private final List<ElectionEvent> events = new ArrayList<>();

    @Test
    void anElectionOfOneRound() {
        oneRound();

        assertEquals(new ElectionPhases(0, ElectionPhases.UNHEARD, 60, 61, 63, 64, 65, 1),
                ElectionPhases.of(events, 0, 70).orElseThrow());
    }

    @Test
    void aNeedlessElectionAfterTheFirstDoesNotLengthenIt() {
        oneRound();
        secondElection();

        assertEquals(new ElectionPhases(0, ElectionPhases.UNHEARD, 60, 61, 63, 64, 65, 1),
                ElectionPhases.ofFirst(events, 0).orElseThrow());
    }

    @Test
    void anElectionEndsWhenItsWinnerIsHeardEvenIfOnlyTheNextOneCommits() {
        oneRound();
        events.removeLast();
        secondElection();

        assertEquals(new ElectionPhases(0, ElectionPhases.UNHEARD, 60, 61, 63, 64, 133, 1),
                ElectionPhases.ofFirst(events, 0).orElseThrow());
    }

    @Test
    void aWinnerThatRecordsItsWinAfterItsSuccessorIsNotTheLast() {
        event(61, Kind.STANDS, 2, 2, 0);
        secondElection();
        event(134, Kind.ELECTED, 2, 2, 2);

        assertTrue(ElectionPhases.areWhole(events, 140));
        assertEquals(new ElectionPhases(0, ElectionPhases.UNHEARD, 61, 130, 131, 132, 133, 2),
                ElectionPhases.of(events, 0, 140).orElseThrow());
    }

    @Test
    void aWinnerThatRecordsItsWinAfterItsSuccessorIsStillTheFirstIfItWasHeard() {
        event(60, Kind.SUSPECTS, 2, 1, 0);
        event(61, Kind.STANDS, 2, 2, 0);
        event(64, Kind.HEARS_LEADER, 3, 2, 2);
        secondElection();
        event(134, Kind.ELECTED, 2, 2, 2);

        assertEquals(new ElectionPhases(0, ElectionPhases.UNHEARD, 60, 61, 64, 64, 133, 1),
                ElectionPhases.ofFirst(events, 0).orElseThrow());
    }

    @Test
    void aSuspicionOfAWinnerThatRecordsItsWinLateIsNotTheDetection() {
        event(44, Kind.SUSPECTS, 2, 1, 0);
        event(61, Kind.STANDS, 2, 2, 0);
        event(64, Kind.HEARS_LEADER, 3, 2, 2);
        event(99, Kind.SUSPECTS, 3, 2, 2);
        event(120, Kind.ELECTED, 2, 2, 2);
        secondElection();

        assertEquals(44, ElectionPhases.ofFirst(events, 0).orElseThrow().suspectedNs());
        assertEquals(44, ElectionPhases.of(events, 0, 140).orElseThrow().suspectedNs());
    }

    @Test
    void afterATransferDetectionEndsAtTheFirstCandidacyEvenIfItsWinnerIsSuspected() {
        event(3, Kind.STANDS, 2, 2, 0);
        event(4, Kind.ELECTED, 2, 2, 2);
        event(99, Kind.SUSPECTS, 3, 2, 2);
        secondElection();

        assertEquals(3, ElectionPhases.of(events, 0, 140).orElseThrow().suspectedNs());
    }

    @ParameterizedTest
    @EnumSource(names = {"HEARS_LEADER", "ESTABLISHED"})
    void anElectionThatALaterTermCutShortIsNotMeasured(final Kind unrecorded) {
        oneRound();
        events.removeIf(event -> event.kind() == unrecorded);
        secondElection();

        assertEquals(Optional.empty(), ElectionPhases.of(events, 0, 70));
    }

    private void secondElection() {
        event(130, Kind.STANDS, 3, 3, 0);
        event(131, Kind.ELECTED, 3, 3, 3);
        event(132, Kind.HEARS_LEADER, 2, 3, 3);
        event(133, Kind.ESTABLISHED, 3, 3, 3);
    }

    private void oneRound() {
        event(60, Kind.SUSPECTS, 2, 1, 0);
        event(61, Kind.STANDS, 2, 2, 0);
        event(62, Kind.WAITS, 3, 2, 0);
        event(63, Kind.ELECTED, 2, 2, 2);
        event(64, Kind.HEARS_LEADER, 3, 2, 2);
        event(65, Kind.ESTABLISHED, 2, 2, 2);
    }

    @Test
    void detectionEndsWithTheFirstSuspicionAndTheWaitForThePreVoteBelongsToStand() {
        event(35, Kind.SUSPECTS, 3, 1, 1);
        event(40, Kind.SUSPECTS, 2, 1, 1);
        oneRound();

        assertEquals(Map.of(Measure.DETECT_NS, 35L, Measure.STAND_NS, 26L, Measure.VOTE_NS, 2L,
                Measure.ANNOUNCE_NS, 1L),
                told(ElectionPhases.of(events, 0, 70).orElseThrow(), PARTS));
    }

    @Test
    void thePreVoteOfALeaderThatIsCutOffIsNoDetection() {
        event(10, Kind.SUSPECTS, 1, 1, 0);
        event(40, Kind.SUSPECTS, 2, 1, 1);
        oneRound();

        assertEquals(40, ElectionPhases.of(events, 0, 70).orElseThrow().suspectedNs());
    }

    @Test
    void aSplitVoteCountsAsARoundAndBelongsToThePhaseStand() {
        event(60, Kind.SUSPECTS, 2, 1, 0);
        event(60, Kind.SUSPECTS, 3, 1, 0);
        event(61, Kind.STANDS, 2, 2, 0);
        event(61, Kind.STANDS, 3, 2, 0);
        event(130, Kind.STANDS, 3, 3, 0);
        event(131, Kind.ELECTED, 3, 3, 3);
        event(132, Kind.HEARS_LEADER, 2, 3, 3);
        event(133, Kind.ESTABLISHED, 3, 3, 3);

        assertEquals(new ElectionPhases(0, ElectionPhases.UNHEARD, 60, 130, 131, 132, 133, 3),
                ElectionPhases.of(events, 0, 140).orElseThrow());
    }

    @Test
    void aLeaderThatWasElectedAfterTheEndIsOfNoMatter() {
        oneRound();
        event(200, Kind.SUSPECTS, 3, 2, 0);
        event(201, Kind.STANDS, 3, 3, 0);
        event(202, Kind.ELECTED, 3, 3, 3);

        assertEquals(63, ElectionPhases.of(events, 0, 70).orElseThrow().electedNs());
    }

    @Test
    void aCauseMarkedLateIsNotPutAfterItsEffect() {
        event(60, Kind.SUSPECTS, 2, 1, 0);
        event(61, Kind.STANDS, 2, 2, 0);
        event(63, Kind.ELECTED, 2, 2, 2);
        event(64, Kind.ESTABLISHED, 2, 2, 2);
        event(66, Kind.HEARS_LEADER, 3, 2, 2);

        assertEquals(new ElectionPhases(0, ElectionPhases.UNHEARD, 60, 61, 63, 63, 63, 1),
                ElectionPhases.of(events, 0, 63).orElseThrow());
    }

    @Test
    void theWinnersLastMessageFromTheOldLeaderIsMostOftenOlderThanTheFault() {
        event(-7, Kind.LAST_HEARD, 2, 1, 1);
        event(-2, Kind.LAST_HEARD, 3, 1, 1);
        oneRound();

        final ElectionPhases phases = ElectionPhases.of(events, 0, 70).orElseThrow();
        assertEquals(-7, phases.lastHeardNs());
        assertEquals(Map.of(Measure.LAST_HEARD_NS, -7L, Measure.DETECT_NS, 60L),
                told(phases, Measure.LAST_HEARD_NS, Measure.DETECT_NS));
        assertEquals(64, told(phases, PARTS).values().stream().mapToLong(ns -> ns).sum());
    }

    @Test
    void theNewestMessageOfTheOldLeaderCounts() {
        event(-7, Kind.LAST_HEARD, 2, 1, 1);
        event(40, Kind.SUSPECTS, 2, 1, 0);
        event(50, Kind.HEARS_LEADER, 2, 1, 1);
        event(52, Kind.LAST_HEARD, 2, 1, 1);
        oneRound();

        assertEquals(52, ElectionPhases.of(events, 0, 70).orElseThrow().lastHeardNs());
    }

    @Test
    void messagesOfALeaderBetweenTheTwoAreIgnored() {
        event(-7, Kind.LAST_HEARD, 2, 1, 1);
        event(-2, Kind.LAST_HEARD, 3, 1, 1);
        oneRound();
        event(66, Kind.LAST_HEARD, 3, 2, 2);
        event(130, Kind.STANDS, 3, 3, 0);
        event(131, Kind.ELECTED, 3, 3, 3);
        event(132, Kind.HEARS_LEADER, 2, 3, 3);
        event(133, Kind.ESTABLISHED, 3, 3, 3);

        assertEquals(-2, ElectionPhases.of(events, 0, 140).orElseThrow().lastHeardNs());
    }

    @Test
    void aLeaderThatIsElectedAgainHasNoLastMessageFromAnOldLeader() {
        event(-2, Kind.LAST_HEARD, 3, 1, 2);
        oneRound();

        final ElectionPhases phases = ElectionPhases.of(events, 0, 70).orElseThrow();
        assertEquals(ElectionPhases.UNHEARD, phases.lastHeardNs());
        assertEquals(Map.of(), told(phases, Measure.LAST_HEARD_NS));
    }

    private static Map<Measure, Long> told(final ElectionPhases phases, final Measure... measures) {
        final Map<Measure, Long> told = phases.times();
        told.keySet().retainAll(List.of(measures));
        return told;
    }

    /** As when the fault strikes a leader that was elected a moment ago. */
    @Test
    void anElectionThatWasWonBeforeTheFaultOrAfterTheEndIsNotWhole() {
        event(1, Kind.HEARS_LEADER, 3, 2, 2);
        event(2, Kind.ESTABLISHED, 2, 2, 2);
        assertFalse(ElectionPhases.areWhole(events, 70));

        event(80, Kind.STANDS, 3, 3, 0);
        event(81, Kind.ELECTED, 3, 3, 3);
        event(82, Kind.HEARS_LEADER, 2, 3, 3);
        assertFalse(ElectionPhases.areWhole(events, 70));
        assertFalse(ElectionPhases.areWhole(events, 90));

        event(83, Kind.ESTABLISHED, 3, 3, 3);
        assertFalse(ElectionPhases.areWhole(events, 70));
        assertTrue(ElectionPhases.areWhole(events, 90));
    }

    @Test
    void anElectionWhoseWinnerStoodBeforeTheFaultIsNotMeasured() {
        event(1, Kind.WAITS, 3, 2, 0);
        event(2, Kind.ELECTED, 2, 2, 2);
        event(3, Kind.HEARS_LEADER, 3, 2, 2);
        event(4, Kind.ESTABLISHED, 2, 2, 2);

        assertEquals(Optional.empty(), ElectionPhases.of(events, 0, 70));
        secondElection();
        assertEquals(Optional.empty(), ElectionPhases.ofFirst(events, 0));
    }

    @Test
    void eventsWithoutAnElectionHaveNoPhasesAndHalfAnElectionIsAnError() {
        event(60, Kind.SUSPECTS, 2, 1, 0);

        assertTrue(ElectionPhases.of(events, 0, 70).isEmpty());
        event(61, Kind.STANDS, 2, 2, 0);
        event(63, Kind.ELECTED, 2, 2, 2);
        assertThrows(IllegalStateException.class, () -> ElectionPhases.of(events, 0, 70));
    }

    private void event(final long atNs, final Kind kind, final int member, final long term,
            final int leader) {
        events.add(new ElectionEvent(atNs, kind, member, term, leader));
        events.sort(Comparator.comparingLong(ElectionEvent::atNs));
    }
}
