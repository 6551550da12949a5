package io.quorate.server.admin;

import io.quorate.client.QuorateClient;
import io.quorate.raft.MemberRole;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.MemberShardStatuses;
import io.quorate.server.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate client FILE found}: founds the cluster without the members that are silent. */
@Command(name = "found",
        header = "Founds a new cluster without the members that do not answer.",
        description = """

        Empty members found their cluster automatically once all listed members have answered. This
        command lets a majority of the listed voters found it without the others, which catch up
        when they start. It also lets members found a cluster after they have heard of a log that no
        longer exists.

        The members that do not answer must never have held data of this cluster. If one of them
        has, and it starts again, you get two clusters that both accept writes.
        """)
public final class FoundClusterCommand extends ClientVerb {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private boolean hasFounded;

    @Override
    protected Duration usualTimeout() {
        return TIMEOUT;
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        final List<MemberShardStatuses> answers = cluster.answers(SILENCE);
        try {
            cluster.eachShard(out, group -> found(group, answers, out));
        } finally {
            if (hasFounded) {                    // also if a later shard has failed
                warnOfSilentMembers(new ClusterStatus(cluster.shards(), answers), out);
            }
        }
        if (!hasFounded) {
            throw new IllegalStateException("nothing was founded; to add empty members to an"
                    + " existing cluster, use \"members add\"");
        }
    }

    private static void warnOfSilentMembers(final ClusterStatus status, final CommandOutput out) {
        final List<Integer> silent = status.silent();
        out.set("missing", silent);
        silent.forEach(id -> out.note("WARNING: member " + id + " did not answer, and must never"
                + " have held data of this cluster. If it has, empty its directory before you start"
                + " it again, or you will have two clusters"));
    }

    private String found(final ClusterAccess group, final List<MemberShardStatuses> answers,
            final CommandOutput out) {
        final int shard = group.shardNumber();
        final List<MemberShardStatuses> answering =
                answers.stream().filter(answer -> answer.of(shard) != null).toList();
        for (final MemberShardStatuses answer : answering) {
            if (answer.of(shard).positions().last() > 0) {
                return "not founded: member " + answer.member().id() + " has a log, so the cluster"
                        + " exists already";
            }
        }
        final MemberShardStatuses voter = answering.stream()
                .filter(answer -> answer.of(shard).memberRole() == MemberRole.VOTER).findFirst()
                .orElseThrow(() -> new IllegalStateException("no cluster was founded: none of the"
                        + " voters in the file answers; start a majority of them"));
        group.askMember(voter.member(), QuorateClient::found);
        hasFounded = true;
        out.markPartlyDone();
        return "founded";
    }
}
