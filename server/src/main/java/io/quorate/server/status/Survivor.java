package io.quorate.server.status;

import io.quorate.internal.frames.History;
import io.quorate.internal.raft.LastResort;
import io.quorate.node.Health;
import io.quorate.node.MemberStatus;
import io.quorate.port.Remains;
import io.quorate.raft.Configuration;
import io.quorate.server.client.MemberShardStatuses;
import java.util.List;

/**
 * One member's copy of a shard, as it has reported it or as its directory shows.
 *
 * @param term     the newest that it knows
 * @param leaderId 0 if it knows no leader
 * @param members  by its log; empty if that is not known
 * @param canLead  false if it has diverged
 */
public record Survivor(int id, LogEnd end, long term, int leaderId, Configuration members,
        boolean canLead) {
    /** The stopped member that is to be recovered. */
    public static Survivor of(final int id, final Remains remains) {
        return new Survivor(id, LogEnd.of(remains.requireUsable()), remains.term(), 0,
                LastResort.logged(remains).stream().findFirst().orElse(Configuration.EMPTY), true);
    }

    /** The members that have answered for that shard. */
    public static List<Survivor> allOf(final int shard, final List<MemberShardStatuses> answers) {
        return answers.stream().filter(answer -> answer.of(shard) != null).map(answer -> {
            final MemberStatus status = answer.of(shard);
            return new Survivor(status.id(), LogEnd.of(status), status.term(), status.leaderId(),
                    answer.membersOf(shard), status.health() != Health.DIVERGED);
        }).toList();
    }

    /** Whether the two logs are known to be of different clusters, as after different restores. */
    boolean isForeignTo(final Survivor other) {
        return members.history().relationTo(other.members.history()) == History.Relation.FOREIGN;
    }

    /** Whether this log has gone on after a recovery that the other one lacks. */
    boolean hasReplaced(final Survivor other) {
        return members.history().relationTo(other.members.history()) == History.Relation.REPLACES
                && !members.isForced();
    }

    /** Whether the other's log names another disk for this member than its own log does. */
    boolean hasOtherDiskThanIn(final Survivor other) {
        final Configuration.Member own = members.member(id);
        final Configuration.Member its = other.members.member(id);
        return own != null && its != null && own.identity() != 0 && its.identity() != 0
                && own.identity() != its.identity();
    }
}
