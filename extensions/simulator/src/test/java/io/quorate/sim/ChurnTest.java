package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members come, go and change roles under all other trouble, and it always comes to an end. */
class ChurnTest {
    private static final int SEEDS = Integer.getInteger("quorate.churn.seeds", 40);
    private static final long FIRST = Long.getLong("quorate.churn.first", 1);

    @Test
    @Tag("ci")
    void membersChangeUnderAllTroubleAndEveryRuleHolds() {
        final Coverage coverage = new Coverage();
        Seeds.from(FIRST, SEEDS, seed -> Simulation.of(seed).churn(true).minutes(2).run()
                .coverage()).forEach(coverage::add);
        assertTrue(coverage.of(Fault.MEMBERSHIP_CHANGE) > 5L * SEEDS, coverage::toString);
        assertTrue(coverage.of(Fault.CHANGE_INTERRUPTED) > SEEDS / 5, coverage::toString);
    }

    /** Who left and came back at once was never bound; an entry agreed to was never said again. */
    @ParameterizedTest
    @ValueSource(longs = {15, 372})
    void whatOnceHungComesToAnEnd(final long seed) {
        Simulation.of(seed).churn(true).ambushes(false).minutes(2).run();
    }

    /** Who was sent a snapshot made no progress in the log, and was given up again and again. */
    @Test
    void aMemberThatIsSentASnapshotCatchesUp() {
        Simulation.of(177).churn(true).ambushes(false).run();
    }

    /**
     * Seed 425: a new voter's disk refused a piece of its snapshot, and the change was aborted
     * before that was sent again. Seed 430 ends without any session having been opened.
     */
    @ParameterizedTest
    @ValueSource(longs = {425, 430})
    void aMemberWhoseSnapshotStallsOnItsWayIsStillAdded(final long seed) {
        Simulation.of(seed).minutes(1)
                .with(Fault.SLOW_RESTORE, Fault.QUIET_HOURS, Fault.LONG_OUTAGE).run();
    }

    /** Who was to leave alone held the entry that said so, and did not stand: nobody could lead. */
    @Test
    void twoMembersOfWhichOneIsToLeaveComeToAGoodEnd() {
        Simulation.of(82).churn(true).ambushes(false).minutes(3).run();
    }

    /** Who stood learned by the snapshot that it was being sent that it is no voter any more. */
    @Test
    void whoLearnsByASnapshotThatItIsNotCountedStandsNoMore() {
        Simulation.of(448).run();
    }

    /** During a slow restore a newer snapshot came, and was restored before the log was reset. */
    @Test
    void aSnapshotIsRestoredOnlyOnceTheLogBeginsBehindIt() {
        Simulation.of(265).run();
    }

    /** A leader began to hand over, and became healthy during the slow call that followed. */
    @Test
    @Tag("ci")
    void aHandOverIsJudgedByTheHealthBeforeASlowCall() {
        Simulation.of(1182).run();
    }

    /** The only member that could win had given way, and waited for turns that nobody has. */
    @Test
    @Tag("ci")
    void aMemberThatGaveWayWaitsOnlyForThePrioritiesThatExist() {
        Simulation.of(1286).run();
    }

    @Test
    @Tag("ci")
    void aLeaderThatIsNoVoterKeepsItsOwnLimitUntilItKnowsAnother() {
        Simulation.of(1797).run();
    }

    /** The operator removed one of three voters 11 ms after another had lost its disk for good. */
    @Test
    void noChangeReliesOnADiskThatWasJustLost() {
        Simulation.of(1271).run();
    }

    /** An earlier step of a clock was undone after healing, so two of four clocks were wrong. */
    @Test
    void oneClockAloneIsWrongWhileTheDateIsChecked() {
        Simulation.of(1880).run();
    }
}
