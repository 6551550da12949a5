package io.quorate.server.admin;

import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.MemberRole;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.MemberShardStatuses;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate client FILE found}: founds a cluster of members that are all empty. */
@Command(name = "found",
        header = "Founds a new cluster, once all its members run.",
        description = """

        Run it once in the life of a cluster. It waits until every listed member answers, and
        refuses if any of them has data or lists other members.
        """)
public final class FoundClusterCommand extends ClientVerb {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SILENCE = Duration.ofSeconds(3);

    @Option(names = "--without", paramLabel = "ID", split = ",", description = "A member that need"
            + " not answer, as long as a majority of the voters does. It must never have held data"
            + " of this cluster, or you get two clusters that both accept writes.")
    private int[] without = {};

    private boolean hasFounded;

    @Override
    protected Duration usualTimeout() {
        return TIMEOUT;
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        IntStream.of(without).forEach(cluster::members);         // refuses one that is not listed
        final List<MemberShardStatuses> answers = awaitAnswers(cluster, out);
        out.set("missing", silent(answers));
        cluster.eachShard(out, group -> found(group, answers, out));
        if (!hasFounded) {
            throw new IllegalStateException("nothing was founded; an empty member joins an existing"
                    + " cluster by \"members add\" or \"members replace\"");
        }
    }

    /** Waits until all answer that must, or until the answers show that the cluster exists. */
    private List<MemberShardStatuses> awaitAnswers(final ClusterAccess cluster,
            final CommandOutput out) {
        final long endNs = System.nanoTime() + cluster.timeout().toNanos();
        List<Integer> announced = List.of();
        while (true) {
            final List<MemberShardStatuses> answers = cluster.answers(SILENCE);
            final List<Integer> missing = silent(answers).stream()
                    .filter(id -> IntStream.of(without).noneMatch(id::equals)).toList();
            if (missing.isEmpty() || IntStream.range(0, cluster.shards())
                    .allMatch(shard -> withLog(answers, shard).isPresent())) {
                return answers;
            } else if (System.nanoTime() - endNs >= 0) {
                throw new CommandFailedException(CommandFailureCode.MEMBER_DOWN, "no cluster was"
                        + " founded, because members " + missing + " do not answer; start them, and"
                        + " check their logs, ports and keys");
            } else if (!missing.equals(announced)) {
                announced = missing;
                out.note("waiting for members " + missing + " to answer");
            }
        }
    }

    private static List<Integer> silent(final List<MemberShardStatuses> answers) {
        return answers.stream().filter(MemberShardStatuses::isSilent)
                .map(answer -> answer.member().id()).toList();
    }

    private static Optional<Peer> withLog(final List<MemberShardStatuses> answers,
            final int shard) {
        return answers.stream().filter(answer -> answer.of(shard) != null
                && answer.of(shard).positions().last() > 0).map(MemberShardStatuses::member)
                .findFirst();
    }

    private String found(final ClusterAccess group, final List<MemberShardStatuses> answers,
            final CommandOutput out) {
        final int shard = group.shardNumber();
        final Optional<Peer> holder = withLog(answers, shard);
        if (holder.isPresent()) {
            return "not founded: member " + holder.get().id() + " has a log, so the cluster exists"
                    + " already";
        }
        final Peer voter = answers.stream()
                .filter(answer -> answer.of(shard) != null
                        && answer.of(shard).memberRole() == MemberRole.VOTER)
                .map(MemberShardStatuses::member)
                .filter(member -> IntStream.of(without).noneMatch(id -> id == member.id()))
                .findFirst().orElseThrow(() -> new IllegalStateException("no cluster was founded:"
                        + " none of the members that answer is a voter by its own file"));
        group.askMember(voter, client -> client.foundWithout(without));
        hasFounded = true;
        out.markPartlyDone();
        return "founded";
    }
}
