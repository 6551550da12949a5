package io.quorate.server.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.ClearText;
import io.quorate.security.SecurityMode;
import io.quorate.security.SecurityStatus;
import io.quorate.server.client.MemberShardStatuses;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What {@code status} says while security is being turned on. */
class SecurityStatusTextTest {
    private static final String ALL_ACCEPT = "security = accepted on members [1, 2]";

    private static SecurityStatus accepted(final ClearText... clear) {
        return new SecurityStatus(SecurityMode.ACCEPTED, SecurityMode.ACCEPTED, "key", clear.length,
                List.of(clear), List.of(), "");
    }

    private static List<String> notes(final SecurityStatus... members) {
        return SecurityStatusText.of(IntStream.range(0, members.length)
                .mapToObj(i -> new MemberShardStatuses(new Peer(i + 1, ""), List.of(), null,
                        Map.of(), members[i], Map.of()))
                .toList());
    }

    @Test
    void aClusterWithoutKeysGetsNoLine() {
        assertEquals(List.of(), notes(SecurityStatus.OFF, null));
    }

    @Test
    void aMemberInClearTextIsNamedWithTheReason() {
        assertEquals(List.of("security = accepted on members [1]", "security = off on members [2]",
                "member 1 communicates in clear text with member 2 at b:1 (it has no key)"),
                notes(accepted(new ClearText(2, "b:1", "it has no key")), SecurityStatus.OFF));
    }

    @Test
    void clientsInClearTextCanBeKept() {
        assertEquals(List.of(ALL_ACCEPT,
                "member 2 communicates in clear text with a client at c:1 (it has no key)",
                "security = required would cut off only those clients; security.clients = accepted"
                        + " would keep them"),
                notes(accepted(), accepted(new ClearText(0, "c:1", "it has no key"))));
    }

    @Test
    void requiredIsSaidToBeSafeOnlyIfEachMemberHasAnsweredAndKnowsAllOthers() {
        assertEquals(List.of(ALL_ACCEPT,
                "security = required would cut off nobody who is connected"),
                notes(accepted(), accepted()));
        assertEquals(List.of(ALL_ACCEPT), notes(accepted(), accepted(), null));
        assertEquals(List.of(ALL_ACCEPT,
                "member 2 has not verified the keys of members [3]: they are down, or one side does"
                        + " not list the other's key",
                "member 2 keeps its old list of keys: line 1 is wrong"),
                notes(accepted(), new SecurityStatus(SecurityMode.ACCEPTED, SecurityMode.ACCEPTED,
                        "key", 0, List.of(), List.of(3), "line 1 is wrong")));
    }
}
