package io.quorate.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeadershipChangeLoggerTest {
    private static final int SELF = 1;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<String> logged = new ArrayList<>();
    private final LeadershipChangeLogger events = new LeadershipChangeLogger(SELF,
            (role, leaderId, newRole, isNewerTerm) -> LazyLogSink.join(role, " became ", newRole),
            3 * SECOND, 0, () -> "explained",
            (level, parts) -> logged.add(level + " " + LazyLogSink.join(parts)));

    @Test
    void aNewLeaderIsLoggedOnceWithItsTerm() {
        at(1, Role.FOLLOWER, 4, 2);
        at(2, Role.FOLLOWER, 4, 2);
        assertEquals(List.of("INFO follows member 2 in term 4"), logged);
    }

    @Test
    void anElectionIsLoggedWithTheReasonForIt() {
        at(1, Role.FOLLOWER, 4, 2);
        events.onCycle(Role.PRE_CANDIDATE, 4, 0);
        at(2, Role.CANDIDATE, 5, 0);
        at(3, Role.LEADER, 5, SELF);
        assertEquals(List.of("INFO follows member 2 in term 4",
                "DEBUG is CANDIDATE in term 5 and knows no leader",
                "INFO leads in term 5; before, member 2 led term 4, until FOLLOWER became"
                        + " PRE_CANDIDATE"), logged);
    }

    @Test
    void aClusterWithoutLeaderWarnsAfterAWhileAndOnceAMinute() {
        at(1, Role.LEADER, 4, SELF);
        for (int second = 2; second < 70; second++) {
            at(second, Role.FOLLOWER, 4, 0);
        }
        assertEquals(List.of("INFO leads in term 4",
                "DEBUG is FOLLOWER in term 4 and knows no leader", warning(3000), warning(63_000)),
                logged);
    }

    private static String warning(final int silentMs) {
        return "WARNING has had no leader for " + silentMs + " ms; before, member 1 led term 4,"
                + " until LEADER became FOLLOWER" + System.lineSeparator() + "explained";
    }

    private void at(final long second, final Role role, final long term, final int leaderId) {
        events.onCycle(role, term, leaderId);
        events.report(second * SECOND);
    }
}
