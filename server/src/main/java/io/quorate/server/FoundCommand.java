package io.quorate.server;

import io.quorate.client.QuorateClient;
import io.quorate.node.MemberStatus;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.MemberRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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

    @ParentCommand
    private ClientCommand client;
    private List<Peer> answering;        // the silent are waited for once, not for each shard
    private boolean hasFounded;

    @Override
    public Integer call() {
        final ClusterAccess cluster = client.cluster(TIMEOUT);
        answering = cluster.members(0);
        cluster.eachShard(out(), this::found);
        return hasFounded ? ExitCode.OK : ExitCode.FAILED;
    }

    private String found(final ClusterAccess group) {
        final Map<Peer, MemberStatus> statuses = group.statuses(answering);
        answering = List.copyOf(statuses.keySet());
        for (final MemberStatus status : statuses.values()) {
            if (status.positions().last() > 0) {
                return "not founded: member " + status.id() + " has a log, so the cluster exists"
                        + " already; \"members add\" brings the others into it";
            }
        }
        final Peer voter = answering.stream()
                .filter(member -> statuses.get(member).seat() == MemberRole.VOTER).findFirst()
                .orElseThrow(() -> new IllegalStateException("no cluster was founded: none of the"
                        + " voters that the file names answers; start a majority of them"));
        group.askMember(voter, QuorateClient::found);
        hasFounded = true;
        return "founded" + warning(group.members(0));
    }

    private String warning(final List<Peer> listed) {
        final List<String> silent = listed.stream().filter(member -> !answering.contains(member))
                .map(member -> "member " + member.id()).toList();
        return silent.isEmpty() ? "" : " without " + String.join(", ", silent)
                + "; WARNING: a silent member must never have held data of this cluster. If it"
                + " has, empty its directory before it starts, or there are two clusters";
    }
}
