package io.quorate.server;

import io.quorate.client.QuorateClient;
import io.quorate.raft.MemberRole;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** {@code quorate client FILE found}: founds the cluster without the members that are silent. */
@Command(name = "found",
        header = "Founds a new cluster without the members that do not answer.",
        synopsisHeading = "%nUsage: ",
        description = """

        Empty members found their cluster by themselves once all that are listed have answered.
        This lets a majority of the listed voters do it without the others, which catch up when
        they start. It also lets members found one that have heard of a log which is gone.

        The members that do not answer must never have held data of this cluster. If one has, and
        starts again, there are two clusters, and both take writes.
        """)
final class FoundCommand extends Verb {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SILENCE = Duration.ofSeconds(3);

    @ParentCommand
    private ClientCommand client;
    private boolean hasFounded;

    @Override
    public Integer call() {
        final ClusterAccess cluster = client.cluster(TIMEOUT);
        final List<MemberAnswer> answers = cluster.answers(SILENCE);
        cluster.eachShard(out(), group -> found(group, answers));
        if (hasFounded) {
            warn(answers.stream().filter(MemberAnswer::isSilent)
                    .map(answer -> "member " + answer.member().id()).toList());
        }
        return hasFounded ? ExitCode.OK : ExitCode.FAILED;
    }

    private String found(final ClusterAccess group, final List<MemberAnswer> answers) {
        final int shard = group.shardNumber();
        final List<MemberAnswer> answering =
                answers.stream().filter(answer -> answer.of(shard) != null).toList();
        for (final MemberAnswer answer : answering) {
            if (answer.of(shard).positions().last() > 0) {
                return "not founded: member " + answer.member().id() + " has a log, so the cluster"
                        + " exists already; \"members add\" brings the others into it";
            }
        }
        final MemberAnswer voter = answering.stream()
                .filter(answer -> answer.of(shard).seat() == MemberRole.VOTER).findFirst()
                .orElseThrow(() -> new IllegalStateException("no cluster was founded: none of the"
                        + " voters that the file names answers; start a majority of them"));
        group.askMember(voter.member(), QuorateClient::found);
        hasFounded = true;
        return "founded";
    }

    private void warn(final List<String> silent) {
        if (!silent.isEmpty()) {
            out().println("WARNING: " + String.join(", ", silent) + " did not answer, and must"
                    + " never have held data of this cluster. Otherwise empty the directory before"
                    + " the next start, or there are two clusters");
        }
    }
}
