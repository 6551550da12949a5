package io.quorate.server.status;

import io.quorate.client.QuorateClient;
import io.quorate.node.Explanation;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.ParallelMemberQuery;
import io.quorate.server.client.ParallelMemberQuery.Said;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code quorate client FILE explain}: prints what waits at each member, and for whom. */
@Command(name = "explain", header = "Shows what each member is waiting for.",
        description = """

        Read the leader's section first. If there is no leader, read the section of the member with
        the longest log, which lists the last answer of each voter. These phrases describe a member:

          does not answer           it is down, is cut off, or is displaced
          its vote does not count   the log of the member that asks names another disk for it
          has a newer log           it should become the leader: find out why it does not
          still has a leader        this member cannot reach that leader: check the network
          has promised not to vote  a lease is still valid; it expires by itself
          is displaced              its own log names another disk for it: keep its directory until
                                    a leader reports that it has lost its disk
          is waiting for its disk   its term and vote are not durable yet: check the disk
          durable up to 2 of 4      its disk is slow
          its window is full        the network or that member is too slow for the load
          is receiving a snapshot   it was away so long that the log lacks the entries it needs
        """)
public final class ExplainCommand extends MemberInspectionVerb {
    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        final ParallelMemberQuery<Explanation> question = ask(cluster, QuorateClient::explain);
        out.set("explanations", question.answers().stream()
                .map(said -> said.source().withAll(json(said.answer()))).toList());
        if (!question.answers().isEmpty()) {
            out.print(text(question.answers(), cluster.shards()));
        }
        question.requireAll();
    }

    /** Formats the members' explanations, a paragraph for each. */
    static String text(final List<Said<Explanation>> answers, final int shards) {
        return answers.stream()
                .map(said -> (shards == 1 ? "" : "shard      " + said.shard() + "\n")
                        + said.answer().toString().stripTrailing())
                .collect(Collectors.joining("\n\n"));
    }

    private static Json json(final Explanation why) {
        return new Json().with("node", why.node()).with("cluster", why.cluster())
                .with("findings", why.findings().stream().map(ExplainCommand::json).toList());
    }

    private static Json json(final Explanation.Finding finding) {
        return new Json().with("subject", finding.subject()).with("text", finding.sentence())
                .with("details", finding.details().stream().map(detail -> new Json()
                        .with("member", detail.member()).with("text", detail.sentence())).toList());
    }
}
