package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.SafetyViolation;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("ci")
@Timeout(240)
class AcknowledgedCommandsTest {
    private static final long NEVER_SENT = 1L << 50;
    private static final int WINDOW = 256;

    private final ClusterRig rig = Rigs.launch();
    private final AcknowledgedCommands acknowledged = new AcknowledgedCommands(rig);

    @AfterEach
    void closeTheRig() {
        rig.close();
    }

    @Test
    void aLostCommandIsFoundEvenIfNobodyLeadsWhenTheCheckBegins() {
        acknowledged.add(NEVER_SENT, 1);
        rig.crash(rig.awaitLeader());

        assertThrows(SafetyViolation.class, acknowledged::verify);
    }

    @Test
    void inALongTrialALostCommandIsFoundBeforeTheMembersForgetItsIndex() {
        acknowledged.add(NEVER_SENT, commit(10));
        assertDoesNotThrow(acknowledged::checkOld);

        acknowledged.add(NEVER_SENT + 1, commit(RecordingStateMachine.REMEMBERED / 2 + 1));

        final String message =
                assertThrows(SafetyViolation.class, acknowledged::checkOld).getMessage();
        assertTrue(message.contains("lost: command " + NEVER_SENT), message);
    }

    @Test
    void aCommandThatNoMemberRemembersDoesNotPassUnchecked() {
        acknowledged.add(NEVER_SENT, commit(10));
        commit(RecordingStateMachine.REMEMBERED);

        final String message =
                assertThrows(IllegalStateException.class, acknowledged::verify).getMessage();
        assertTrue(message.contains("no member remembers index"), message);
    }

    @Test
    void aFaultySnapshotOnAllRemainingMembersIsFoundByTheOneThatIsGone() {
        final UnsafeBuffer emptyState = new RecordingStateMachine(1).encode();
        emptyState.putLong(0, commit(10));
        rig.crash(rig.awaitLeader());
        rig.members().stream().filter(Member::isAlive)
                .forEach(member -> member.history().restore(emptyState, 0));

        final String message =
                assertThrows(SafetyViolation.class, acknowledged::verify).getMessage();
        assertTrue(message.contains("applied different commands"), message);
    }

    /** Returns the index of the last command. */
    private long commit(final int commands) {
        try (MemberLoadTarget target = MemberLoadTarget.commands(rig, WINDOW)) {
            final ClosedLoop client = new ClosedLoop(target, WINDOW, rig.config().payload());
            client.complete(commands);
            client.drain();
        }
        return rig.awaitLeader().history().lastIndex();
    }
}
