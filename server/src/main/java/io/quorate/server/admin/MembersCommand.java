package io.quorate.server.admin;

import io.quorate.node.MembershipView;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.server.cli.Columns;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code quorate client FILE members}: prints the configuration. */
@Command(name = "members", subcommands = {MembershipChangeCommand.Add.class,
    MembershipChangeCommand.Remove.class, MembershipChangeCommand.Replace.class,
    MembershipChangeCommand.Move.class, MembershipChangeCommand.Promote.class,
    MembershipChangeCommand.Demote.class}, header = "Lists or changes the members of the cluster.",
        customSynopsis = "quorate client FILE members [add|remove|replace|move|promote|demote ...]",
        commandListHeading = "%nChanges:%n",
        description = """

            The list comes from the cluster's log, not from the configuration files. Before you add
            a member, start it with an empty directory. It is a learner until it has
            caught up. A change continues after the timeout; run the same command again to wait for
            it or to finish it.

            FILE may be outdated, because the client also asks the members that the log names. If
            two clusters with the same cluster.id answer, it uses the one that has most of the
            addresses in FILE, and does nothing if neither has. It waits one to five seconds for a
            silent address that could change that choice, whatever --timeout says. If only the wrong
            cluster answers, it cannot notice that. The same holds for transfer, upgrade, skip and
            backup.

            If a change fails, the message gives one of these reasons:
              ABORTED                 the new member stayed silent or slow, and has no vote: retry
              QUORUM_LOST             too few remaining voters are running: bring them back first
              CHANGE_IN_FLIGHT        another change has not finished in time: try again
              TRANSFER_IN_FLIGHT      leadership is being transferred: try again
              NO_VOTER_WITH_PRIORITY  all remaining voters would have priority 0
              STILL_AT_OLD_ADDRESS    the member answers at its old address: stop that process
              TOO_MANY_MEMBERS        the old and new members together are more than 64
            """)
public final class MembersCommand extends ClientVerb {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Override
    protected Duration usualTimeout() {
        return TIMEOUT;
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        if (cluster.shards() == 1) {
            print(cluster.membership(), out);
        } else {
            printShards(cluster.memberships(), out);
        }
    }

    /** Prints one table for all shards that have the same members. */
    private static void printShards(final List<MembershipView> views, final CommandOutput out) {
        final Map<String, List<Integer>> shards = new LinkedHashMap<>();
        for (int shard = 0; shard < views.size(); shard++) {
            shards.computeIfAbsent(json(views.get(shard)).toString(), any -> new ArrayList<>())
                    .add(shard);
            out.add("shards",
                    new Json().with("shard", shard).with("members", json(views.get(shard))));
        }
        out.set("members", json(views.get(0)));
        for (final List<Integer> same : shards.values()) {
            if (shards.size() > 1) {
                out.print("shards " + same + ":");
            }
            out.print(table(views.get(same.get(0))));
        }
        out.note(shards.size() == 1 ? "all " + views.size() + " shards have these members"
                : "the shards have different members; run the last change again to finish it");
    }

    static void print(final MembershipView view, final CommandOutput out) {
        out.set("members", json(view));
        out.print(table(view));
    }

    private static Columns table(final MembershipView view) {
        final Columns table = new Columns("member", "role", "priority", "address");
        view.configuration().members().forEach(member -> table.row(member.id(),
                words(member.before())
                        + (isChanging(member) ? ", becomes " + words(member.after()) : ""),
                member.priority(), member.address()));
        return table;
    }

    private static List<Json> json(final MembershipView view) {
        return view.configuration().members().stream().map(member -> new Json()
                .with("id", member.id()).with("role", member.before())
                .with("becomes", isChanging(member) ? member.after() : null)
                .with("priority", member.priority()).with("address", member.address())).toList();
    }

    private static boolean isChanging(final Configuration.Member member) {
        return member.before() != member.after();
    }

    private static String words(final MemberRole role) {
        return role.name().toLowerCase(Locale.ROOT);
    }
}
