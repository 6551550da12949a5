package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.abilities.HistoryAwareStateMachine;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a coordinator grants after its cluster has lost entries. */
class LocksAfterLossTest {
    private static final long LIMIT_MS = 60_000;
    private static final long DAY_MS = 86_400_000;
    private static final long FLOOR = 3_000_000_000_000_000L;

    private final NodeHistory history = new NodeHistory();
    private Member member = upgraded();

    private static final class NodeHistory implements HistoryAwareStateMachine.History {
        private long id;
        private long ageMs;
        private long floorLeadMs;

        @Override
        public long id() {
            return id;
        }

        @Override
        public long leadMs() {
            return 0;
        }

        @Override
        public long floorLeadMs() {
            return floorLeadMs;
        }

        @Override
        public long ageMs() {
            return ageMs;
        }

        @Override
        public long lockWaitMs() {
            return LIMIT_MS;
        }

        @Override
        public long ownLockTimeoutMsMax() {
            return LIMIT_MS;
        }
    }

    private Member upgraded() {
        final Member made = new Member(new Ledger());
        made.coordinator.onUpgrade(6, 1);
        made.coordinator.ability(HistoryAwareStateMachine.class).useHistory(history);
        return made;
    }

    private void beginHistory() {
        history.id += 1L << 60;
        history.ageMs = 0;
        member.coordinator.onNewHistory();
    }

    private void pass(final long ms) {
        history.ageMs += ms;
        member.pass(ms);
    }

    private void restartFromSnapshot() {
        final Member restored = upgraded();
        restored.restore(Member.recordsOf(member.coordinator));
        restored.timers.putAll(member.timers);
        member = restored;
    }

    private CoordinatorResponse claim(final Opcode op, final String owner) {
        return member.apply(op, member.open(owner, DAY_MS), 1, "l");
    }

    private long operate(final Opcode op, final long number) {
        return member.apply(op, 0, number, "").number();
    }

    @Test
    void noLockIsGrantedUntilTheLimitHasPassedAndThenInTheOrderOfTheClaims() {
        beginHistory();
        pass(1_000);
        assertEquals(LIMIT_MS - 1_000, claim(Opcode.LOCK, "anna").graceMs());
        claim(Opcode.LOCK, "bert");

        pass(LIMIT_MS - 1_001);
        assertEquals(0, member.holder("l").number());
        assertEquals("", member.holder("l").text());
        pass(1);
        assertEquals("anna", member.holder("l").text());
    }

    @Test
    void aTryIsRefusedAndToldHowLongTheWaitLasts() {
        beginHistory();

        final CoordinatorResponse response = claim(Opcode.TRY_LOCK, "anna");

        assertEquals(ResponseStatus.NOT_HELD, response.status());
        assertEquals(LIMIT_MS, response.graceMs());
    }

    @Test
    void aWaitingClaimIsGrantedAfterASnapshotToo() {
        beginHistory();
        claim(Opcode.LOCK, "anna");

        restartFromSnapshot();
        pass(LIMIT_MS);

        assertEquals("anna", member.holder("l").text());
    }

    @Test
    void anOldClientsLongerTimeoutCountsEvenIfItsSessionHasEnded() {
        member.apply(Opcode.CLOSE, member.open("old", 5 * LIMIT_MS), 0, "");
        restartFromSnapshot();

        beginHistory();
        restartFromSnapshot();

        assertEquals(5 * LIMIT_MS, operate(Opcode.GRACE_LEFT, 0));
    }

    @Test
    void anOperatorEndsTheWaitOfThisHistoryButNotThatOfTheNext() {
        beginHistory();
        assertEquals(LIMIT_MS, operate(Opcode.END_GRACE, 0));
        restartFromSnapshot();
        assertEquals(0, operate(Opcode.GRACE_LEFT, 0));

        beginHistory();
        assertEquals(0, claim(Opcode.LOCK, "anna").number());
        operate(Opcode.END_GRACE, 0);

        assertEquals("anna", member.holder("l").text());
    }

    @Test
    void aServiceThatNeverLocksKeepsItsOwnSnapshotsAndGetsNoTimer() {
        beginHistory();
        operate(Opcode.GRACE_LEFT, 0);

        assertEquals(Member.recordsOf(new Ledger()), Member.recordsOf(member.coordinator));
        assertTrue(member.timers.isEmpty());
    }

    @Test
    void aSessionOfTheLostHistoryIsUnknownEvenIfTheClockRepeatsItself() {
        final long lost = member.open("lost", 1_000);
        member = upgraded();
        beginHistory();

        assertNotEquals(lost, member.open("new", 1_000));
        assertEquals(ResponseStatus.NO_SESSION,
                member.apply(Opcode.KEEP_ALIVE, lost, 0, "").status());
    }

    @Test
    void tokensStayAboveAFloorAndGoOnRisingWithTime() {
        operate(Opcode.RAISE_TOKENS, FLOOR);
        operate(Opcode.RAISE_TOKENS, 1);
        restartFromSnapshot();
        pass(1_000);

        assertTrue(claim(Opcode.LOCK, "anna").number() > FLOOR + 1_000_000);
    }

    @Test
    void theFloorOfARestoreIsNotAddedToAnEarlierFloor() {
        operate(Opcode.RAISE_TOKENS, FLOOR);
        history.floorLeadMs = FLOOR / 1_000;

        final long token = claim(Opcode.LOCK, "anna").number();
        assertTrue(token > FLOOR && token < 2 * FLOOR, "token " + token);
    }

    @ParameterizedTest
    @EnumSource(names = {"GRACE_LEFT", "END_GRACE", "RAISE_TOKENS"})
    void beforeTheUpgradeAnOperatorsCommandIsMalformed(final Opcode op) {
        member.coordinator.onUpgrade(6, 1_000);

        assertTrue(member.apply(op, 0, FLOOR, "").text().contains("malformed"));
        assertEquals(0, member.query(CoordinatorRequest.of(Opcode.CHECK)).version());
    }

    @Test
    void beforeTheUpgradeANewHistoryGrantsAtOnceAndSnapshotsKeepTheirFormat() {
        member = new Member(new Ledger());
        member.open("old", DAY_MS);
        member.coordinator.onNewHistory();

        assertEquals(Long.BYTES + 5 * Integer.BYTES,
                Member.recordsOf(member.coordinator).get(1).capacity(), "a version, empty tables");
        assertEquals(0, member.query(CoordinatorRequest.of(Opcode.CHECK)).number());
        assertNotEquals(0, claim(Opcode.LOCK, "anna").number());
    }
}
