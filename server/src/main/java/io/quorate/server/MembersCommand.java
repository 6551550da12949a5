package io.quorate.server;

import io.quorate.node.MembershipView;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code quorate client FILE members}: prints the configuration, or changes it. */
@Command(name = "members",
        header = "Prints who the members are, or changes it.",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "quorate client FILE members [add|remove|move|promote|demote ...]",
        commandListHeading = "%nChanges:%n",
        description = """

        As the log has it, whatever the files say. A member that is added must run already, with
        join = true and an empty directory; it votes once it has caught up.
        """)
final class MembersCommand extends Verb {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @ParentCommand
    private ClientCommand client;

    @Override
    public Integer call() {
        show(client.cluster(TIMEOUT).membership());
        return ExitCode.OK;
    }

    @Command(name = "add", header = "Adds a member that runs.", mixinStandardHelpOptions = true)
    int add(@Parameters(paramLabel = "ID", description = "A number of its own.") final int id,
            @Parameters(paramLabel = "HOST:PORT", description = "Where it is reached.")
            final String address,
            @Parameters(paramLabel = "observer", arity = "0..1",
                    description = "If it is never to vote.") final String observer) {
        if (observer != null && !observer.equals("observer")) {
            throw new BadInputException("'" + observer + "' is no role; say observer, or nothing"
                    + " for a member that votes");
        }
        final MemberRole role = observer == null ? MemberRole.VOTER : MemberRole.OBSERVER;
        return change(change -> change.add(id, role, address));
    }

    @Command(name = "remove", header = "Lets a member leave; then stop it.",
            mixinStandardHelpOptions = true)
    int remove(@Parameters(paramLabel = "ID", description = "Who leaves.") final int id) {
        return change(change -> change.remove(id));
    }

    @Command(name = "move", header = "Tells where a member is reached from now on.",
            description = "For a member that was brought to another host with its directory."
            + " Refused while it still answers at its old address.",
            mixinStandardHelpOptions = true)
    int move(@Parameters(paramLabel = "ID", description = "Who has moved.") final int id,
            @Parameters(paramLabel = "HOST:PORT", description = "Where it is reached now.")
            final String address) {
        return change(change -> change.move(id, address));
    }

    @Command(name = "promote", header = "Has an observer or a learner vote.",
            mixinStandardHelpOptions = true)
    int promote(@Parameters(paramLabel = "ID", description = "Who votes.") final int id) {
        return change(change -> change.role(id, MemberRole.VOTER));
    }

    @Command(name = "demote", header = "Has a voter observe.", mixinStandardHelpOptions = true)
    int demote(@Parameters(paramLabel = "ID", description = "Who observes.") final int id) {
        return change(change -> change.role(id, MemberRole.OBSERVER));
    }

    private int change(final UnaryOperator<MembershipChange> wanted) {
        final ClusterAccess cluster = client.cluster(TIMEOUT);
        if (cluster.shards() > 1) {
            cluster.eachShard(out(), shard -> change(shard, wanted));
        } else {
            order(cluster, wanted);
        }
        show(cluster.membership());
        return ExitCode.OK;
    }

    /** A shard that has the change already, from an earlier attempt, stays as it is. */
    private static String change(final ClusterAccess shard,
            final UnaryOperator<MembershipChange> wanted) {
        try {
            order(shard, wanted);
            return "done";
        } catch (final BadInputException e) {
            return "not changed: " + e.getMessage();
        }
    }

    private static void order(final ClusterAccess group,
            final UnaryOperator<MembershipChange> wanted) {
        new ChangeAttempts(wanted).run(next -> group.askLeader((leader, view) -> {
            final MembershipChange change = next.apply(view);
            return change == null ? CompletableFuture.completedFuture(null) : leader.change(change);
        }), group.timeout());
    }

    private void show(final MembershipView view) {
        final Columns table = new Columns("member", "role", "priority", "address");
        for (final Configuration.Member member : view.configuration().members()) {
            table.row(member.id(), words(member.before()) + (member.before() == member.after() ? ""
                    : ", becomes " + words(member.after())), member.priority(), member.address());
        }
        table.print(out());
    }

    private static String words(final MemberRole role) {
        return role.name().toLowerCase(Locale.ROOT);
    }
}
