package io.quorate.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.MembershipView;
import io.quorate.node.status.NodeEventLogger.MembershipChangeLogger;
import io.quorate.raft.Configuration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipChangeLoggerTest {
    private final List<String> logged = new ArrayList<>();
    private final MembershipChangeLogger events = new MembershipChangeLogger(voters(0, 1, 2),
            (level, parts) -> logged.add(level + " " + LazyLogSink.join(parts)));

    @Test
    void membersThatComeAndGoAreLoggedOnceThatIsCommitted() {
        final MembershipView changed = voters(9, 2, 3);
        events.report(changed, 8);
        assertEquals(List.of(), logged);
        events.report(changed, 9);
        events.report(changed, 10);
        assertEquals(List.of("INFO has new members: 3 joined, 1 left; now they are"
                + " [2 voter, 3 voter]"), logged);
    }

    @Test
    void theSameMembersInANewEntryAreNoNews() {
        events.report(voters(5, 1, 2), 5);
        assertEquals(List.of(), logged);
    }

    private static MembershipView voters(final long index, final Integer... ids) {
        return new MembershipView(Configuration.ofVoters(List.of(ids)), index);
    }
}
