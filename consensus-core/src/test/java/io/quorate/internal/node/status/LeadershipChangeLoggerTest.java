package io.quorate.internal.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.raft.LeaderLoss;
import io.quorate.internal.raft.RoleChangeReason;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeadershipChangeLoggerTest {
    private static final int SELF = 1;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<String> logged = new ArrayList<>();
    private LeaderLoss loss;
    private long losses;
    private final LeadershipChangeLogger events = new LeadershipChangeLogger(SELF,
            () -> loss, 3 * SECOND, 0, () -> "explained",
            (level, parts) -> logged.add(level + " " + NodeLog.join(parts)));

    @Test
    void aNewLeaderIsLoggedOnceWithItsTerm() {
        at(1, Role.FOLLOWER, 4, 2);
        at(2, Role.FOLLOWER, 4, 2);
        assertEquals(List.of("INFO follows member 2 in term 4"), logged);
    }

    @ParameterizedTest
    @CsvSource({
        "NEWER_TERM,           a newer term began",
        "TRANSFER,             it transferred leadership",
        "LEADER_SILENT,        it was silent for 1000 ms",
        "LEADER_PROCESS_ENDED, its process ended",
        "QUORUM_LOST,          it had no contact with a majority",
        "REPLICATION_STALLED,  no majority received its entries",
        "LOG_DAMAGED,          its log was found damaged",
        "NO_LONGER_VOTER,      it was no longer a voter"})
    void anElectionIsLoggedWithTheReasonForIt(final RoleChangeReason reason, final String text) {
        at(1, Role.FOLLOWER, 4, 2);
        lose(2, reason);
        at(2, Role.CANDIDATE, 5, 0);
        at(3, Role.LEADER, 5, SELF);
        assertEquals(List.of("INFO follows member 2 in term 4",
                "DEBUG is CANDIDATE in term 5 and knows no leader",
                "INFO leads in term 5; previously, member 2 led term 4, until " + text), logged);
    }

    @Test
    void aClusterWithoutLeaderWarnsAfterAWhileAndOnceAMinute() {
        at(1, Role.LEADER, 4, SELF);
        lose(SELF, RoleChangeReason.QUORUM_LOST);
        for (int second = 2; second < 70; second++) {
            at(second, Role.FOLLOWER, 4, 0);
        }
        assertEquals(List.of("INFO leads in term 4",
                "DEBUG is FOLLOWER in term 4 and knows no leader", warning(3000), warning(63_000)),
                logged);
    }

    @Test
    void aLeaderBetweenTwoReportsPostponesTheWarning() {
        at(1, Role.FOLLOWER, 4, 0);
        lose(SELF, RoleChangeReason.QUORUM_LOST);
        at(4, Role.FOLLOWER, 4, 0);
        at(7, Role.FOLLOWER, 4, 0);

        assertEquals(List.of("DEBUG is FOLLOWER in term 4 and knows no leader", warning(3000)),
                logged);
    }

    private void lose(final int leaderId, final RoleChangeReason reason) {
        loss = new LeaderLoss(leaderId, 4, reason, SECOND);
        losses++;
    }

    private static String warning(final int silentMs) {
        return "WARNING has had no leader for " + silentMs + " ms; previously, member 1 led term 4,"
                + " until it had no contact with a majority" + System.lineSeparator()
                + "explained";
    }

    private void at(final long second, final Role role, final long term, final int leaderId) {
        events.report(second * SECOND, role, term, leaderId, losses);
    }
}
