package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a term ends and when its lock moves on, in virtual time, with sessions of ten seconds. */
class TermEndTest {
    private static final long MS = SimulatedWorld.MS;

    private final SimulatedWorld world = new SimulatedWorld(1, made -> new FailingMembers(made, 1));
    private final List<Owner> owners = new ArrayList<>();

    /** Its callback returns only when the test says so. */
    private final class Owner implements LeadershipCampaign.Callbacks {
        final SimulatedProcess process = new SimulatedProcess(world);
        final SessionKeepAlive lease;
        final LeadershipCampaign campaign;
        int timesUnwatched;
        boolean hasNoThread;
        boolean isInterrupted;
        LockRequest claim;
        Runnable returns;

        Owner(final boolean hasSeveralMembers) {
            lease = new SessionKeepAlive(new CoordinatorConnection(process.client, process),
                    CoordinatorRequest.of(Opcode.OPEN).withName("owner").withMs(10_000),
                    new SessionDoubt(() -> timesUnwatched, () -> hasSeveralMembers));
            campaign = new LeadershipCampaign(new SessionSuccession(lease, id -> {}), "job", this);
            lease.open(campaign::start);
            owners.add(this);
            pass(3_000);
        }

        @Override
        public void start(final LockRequest granted, final Runnable onReturned) {
            if (hasNoThread) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            claim = granted;
            returns = onReturned;
        }

        @Override
        public void interrupt() {
            isInterrupted = true;
        }

        boolean leads() {
            return claim != null && claim.isHeld();
        }
    }

    private final Owner first = new Owner(true);
    private final Owner second = new Owner(false);

    private void pass(final long ms) {
        world.pass(ms * MS, () -> owners.forEach(owner -> owner.process.step()));
    }

    private void orderAboutFirst(final Opcode op) {
        second.process.client.submit(first.lease.request(op).encode(), reply -> {});
    }

    @Test
    void aClosedTermIsInvalidAtOnceAndItsLockMovesWhenTheCallbackHasReturned() {
        first.campaign.close(() -> {});
        assertFalse(first.leads());
        pass(8_000);
        assertFalse(second.leads());

        first.returns.run();
        pass(1_000);

        assertTrue(second.leads());
    }

    @Test
    void aCallbackThatNeverReturnsKeepsTheLockForOneTimeout() {
        first.campaign.close(() -> {});

        pass(11_500);

        assertTrue(second.leads());
    }

    @Test
    void anOwnerThatCannotStartItsCallbackLetsTheNextLeadAndQueuesAgain() {
        second.hasNoThread = true;
        first.returns.run();
        pass(2_000);
        assertTrue(first.leads());

        second.hasNoThread = false;
        pass(5_000);
        first.returns.run();
        pass(1_000);

        assertTrue(second.leads());
    }

    @Test
    void aLeaderLearnsOfItsSessionsEndBeforeItsNextKeepAlive() {
        while (first.lease.remainingNs() < 8_500 * MS) {
            pass(10);
        }
        orderAboutFirst(Opcode.CLOSE);

        pass(500);

        assertTrue(first.isInterrupted);
    }

    @Test
    void aTermOutlastsTheEndOfItsLivenessConnectionsIfAMemberConfirmsIt() {
        first.timesUnwatched++;
        assertTrue(first.lease.isInDoubt());

        pass(2_000);

        assertTrue(first.claim.isTrusted());
        assertFalse(first.isInterrupted);
    }

    @Test
    void aTermEndsIfItsLivenessConnectionsEndAndNoMemberAnswersButItsSessionGoesOn() {
        first.process.cutOff(1_500 * MS, false);
        first.timesUnwatched++;

        pass(1_000);
        assertTrue(first.isInterrupted);
        assertFalse(first.claim.isTrusted());
        pass(10_000);

        assertTrue(first.lease.isAlive());
        assertFalse(first.lease.isInDoubt());
    }

    @Test
    void theRestartOfAnOnlyMemberEndsNoTerm() {
        first.returns.run();
        pass(1_000);
        second.process.cutOff(3_000 * MS, false);
        second.timesUnwatched++;

        pass(2_500);
        assertTrue(second.lease.isInDoubt());
        pass(5_000);

        assertTrue(second.claim.isTrusted());
        assertFalse(second.isInterrupted);
    }

    @Test
    void theLockOfARevokedOwnerThatIsCutOffMovesOnlyAfterItHasGivenUp() {
        first.process.cutOff(60_000 * MS, false);
        orderAboutFirst(Opcode.REVOKE);

        for (int ms = 0; ms < 12_000; ms += 10) {
            pass(10);
            assertFalse(first.leads() && second.leads(), "after " + ms + " ms");
        }

        assertTrue(second.leads());
    }

    @Test
    void aRevokedLeaderKeepsItsLockUntilItsCallbackHasReturned() {
        orderAboutFirst(Opcode.REVOKE);
        pass(3_000);
        assertEquals("an operator has ended it", first.lease.endReason());
        assertFalse(second.leads());

        first.returns.run();
        pass(1_000);

        assertTrue(second.leads());
    }
}
