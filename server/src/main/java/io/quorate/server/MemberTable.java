package io.quorate.server;

import io.quorate.node.MemberStatus;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import java.util.List;
import java.util.Locale;

/** The status of a cluster without shards: a row for each member. */
final class MemberTable {
    private MemberTable() {
    }

    static Columns of(final List<MemberShardStatuses> answers) {
        final Columns table = new Columns("member", "address", "role", "term", "leader", "first",
                "last", "durable", "commit", "applied", "snapshot", "keys", "bytes", "health",
                "cluster", "version");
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
            status.version().isEmpty() ? "-" : status.version()};
    }

    /** The keys of a member's store; a dash if it does not tell. */
    static Object keysOf(final MemberStatus status) {
        return status.state().limitBytes() == 0 ? "-" : status.state().items();
    }

    /** The bytes of a member's store, which max-state limits; a dash if it does not tell. */
    static Object bytesOf(final MemberStatus status) {
        return status.state().limitBytes() == 0 ? "-" : status.state().bytes();
    }

    /** The role in elections of a voter; of any other member, what it is in the configuration. */
    private static String roleOf(final MemberStatus status) {
        return status.role() != Role.FOLLOWER || status.memberRole() == MemberRole.VOTER
                ? words(status.role())
                : status.memberRole() == MemberRole.NONE ? "no member" : words(status.memberRole());
    }

    private static String words(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
