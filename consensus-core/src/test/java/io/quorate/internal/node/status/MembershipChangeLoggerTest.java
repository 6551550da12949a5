package io.quorate.internal.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.node.status.RaftEventLogger.MembershipChangeLogger;
import io.quorate.raft.Configuration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipChangeLoggerTest {
    private final List<String> logged = new ArrayList<>();
    private final MembershipChangeLogger events = new MembershipChangeLogger(voters(1, 2), 0,
            (level, parts) -> logged.add(level + " " + NodeLog.join(parts)));

    @Test
    void membersThatComeAndGoAreLoggedOnceThatIsCommitted() {
        final Configuration changed = voters(2, 3);
        events.report(changed, 9, 8);
        assertEquals(List.of(), logged);
        events.report(changed, 9, 9);
        events.report(changed, 9, 10);
        assertEquals(List.of("INFO has new members: 3 joined, 1 left; now they are"
                + " [2 voter, 3 voter]"), logged);
    }

    @Test
    void theSameMembersInANewEntryAreNoNews() {
        events.report(voters(1, 2), 5, 5);
        assertEquals(List.of(), logged);
    }

    private static Configuration voters(final Integer... ids) {
        return Configuration.ofVoters(List.of(ids));
    }
}
