package io.quorate.server.status;

import io.quorate.node.ClusterHealth;
import io.quorate.node.MemberStatus;
import io.quorate.server.cli.Columns;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.MemberShardStatuses;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The status of a cluster with shards: a line for each shard with its health and leader, and which
 * copies are missing or behind.
 */
final class ShardStatusTable {
    private final int shards;
    private final List<MemberShardStatuses> answers;

    ShardStatusTable(final int shards, final List<MemberShardStatuses> answers) {
        this.shards = shards;
        this.answers = answers;
    }

    /** Prints the table and a summary, and the members' versions. */
    void print(final CommandOutput out) {
        final Columns table = new Columns("shard", "health", "leader", "term", "committed", "keys",
                "bytes", "copies");
        final Map<Integer, Integer> ledBy = new TreeMap<>();
        final Map<ClusterHealth, Integer> healths = new TreeMap<>();
        answers.forEach(answer -> ledBy.put(answer.member().id(), 0));
        for (int shard = 0; shard < shards; shard++) {
            final MemberStatus leader = leaderOf(shard);
            final ClusterHealth health = leader == null ? ClusterHealth.RED : leader.cluster();
            healths.merge(health, 1, Integer::sum);
            if (leader == null) {
                table.row(shard, health, "-", "-", "-", "-", "-", missing(shard, 0));
            } else {
                ledBy.merge(leader.id(), 1, Integer::sum);
                table.row(shard, health, leader.id(), leader.term(), leader.positions().commit(),
                        MemberStatusTable.keysOf(leader), MemberStatusTable.bytesOf(leader),
                        missing(shard, leader.positions().commit()));
            }
        }
        out.print(table);
        final StringJoiner summary = new StringJoiner(", ");
        healths.forEach((health, count) -> summary.add(count + " " + health));
        ledBy.forEach((member, count) -> summary.add("member " + member + " leads " + count));
        out.print(shards + " shards: " + summary);
        out.print("versions: " + answers.stream().map(answer ->
                "member " + answer.member().id() + " " + answer.version().orElse("-"))
                .collect(Collectors.joining(", ")));
    }

    /** The member that says it leads, in the highest term; null if none does. */
    private MemberStatus leaderOf(final int shard) {
        return answers.stream().map(answer -> answer.of(shard))
                .filter(copy -> copy != null && copy.leaderId() == copy.id())
                .max(Comparator.comparingLong(MemberStatus::term)).orElse(null);
    }

    private String missing(final int shard, final long committed) {
        final StringJoiner missing = new StringJoiner(", ");
        for (final MemberShardStatuses answer : answers) {
            final MemberStatus copy = answer.of(shard);
            if (copy == null) {
                missing.add("member " + answer.member().id() + " is missing");
            } else if (copy.positions().last() < committed) {
                missing.add("member " + answer.member().id() + " is "
                        + (committed - copy.positions().last()) + " entries behind");
            }
        }
        return missing.length() == 0 ? "all" : missing.toString();
    }
}
