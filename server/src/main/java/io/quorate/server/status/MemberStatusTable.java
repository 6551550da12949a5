package io.quorate.server.status;

import io.quorate.node.MemberStatus;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.server.cli.Columns;
import io.quorate.server.client.MemberShardStatuses;
import java.util.List;
import java.util.Locale;

/** The status of a cluster without shards: a row for each member. */
final class MemberStatusTable {
    private MemberStatusTable() {
    }

    static Columns of(final List<MemberShardStatuses> answers) {
        final Columns table = new Columns("member", "address", "role", "term", "leader", "first",
                "last", "durable", "commit", "applied", "snapshot", "keys", "bytes", "health",
                "cluster", "version", "last-term");
        for (final MemberShardStatuses answer : answers) {
            final Peer member = answer.member();
            if (answer.isSilent()) {
                table.row(member.id(), member.address(), "unreachable");
            } else {
                table.row(row(member, answer.of(0)));
            }
        }
        return table;
    }

    private static Object[] row(final Peer member, final MemberStatus status) {
        final MemberStatus.Positions at = status.positions();
        return new Object[] {member.id(), member.address(), roleOf(status), status.term(),
            status.leaderId() == 0 ? "-" : status.leaderId(), at.first(), at.last(), at.durable(),
            at.commit(), at.applied(), at.snapshot() == 0 ? "-" : at.snapshot(),
            keysOf(status), bytesOf(status), words(status.health()), words(status.cluster()),
            status.version(), status.lastTerm()};
    }

    /** Returns the number of keys in a member's store; a dash if the member does not report it. */
    static Object keysOf(final MemberStatus status) {
        return status.state().limitBytes() == 0 ? "-" : status.state().items();
    }

    /**
     * Returns the bytes in a member's store, which max-state limits; a dash if the member does not
     * report them.
     */
    static Object bytesOf(final MemberStatus status) {
        return status.state().limitBytes() == 0 ? "-" : status.state().bytes();
    }

    /**
     * Returns the role to print: a voter's Raft role, or any other member's role in the
     * configuration.
     */
    private static String roleOf(final MemberStatus status) {
        return status.role() != Role.FOLLOWER || status.memberRole() == MemberRole.VOTER
                ? words(status.role())
                : status.memberRole() == MemberRole.NONE ? "no member" : words(status.memberRole());
    }

    private static String words(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
