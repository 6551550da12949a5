package io.quorate.server.admin;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.operator.AdminClient;
import io.quorate.node.MembershipView;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The actions of {@code quorate client FILE members} that change one member, in each shard. Each
 * succeeds if the members are as wanted already, so a command that was cut off can be given again.
 */
abstract class MembershipChangeCommand extends ClientVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "The member's id.")
    int id;

    /** The member as the file describes it. */
    Optional<Configuration.Member> listed;
    private boolean isChanged;
    private MembershipView after;                // of the first shard

    /** Returns the wanted membership; {@code members} itself if no change is needed. */
    abstract MembershipChange wanted(MembershipChange members);

    /** Finds the member that this command changes in {@code members}. */
    final Optional<MembershipChange.Wanted> in(final MembershipChange members) {
        return members.members().stream().filter(member -> member.id() == id).findFirst();
    }

    /** Returns {@code members} with this command's member in {@code role}. */
    final MembershipChange inRole(final MembershipChange members, final MemberRole role) {
        return hasRole(members, role) ? members : members.role(id, role);
    }

    final MembershipChange without(final MembershipChange members) {
        return in(members).isEmpty() ? members : members.remove(id);
    }

    final boolean hasRole(final MembershipChange members, final MemberRole role) {
        return in(members).filter(member -> member.role() == role).isPresent();
    }

    final boolean isAt(final MembershipChange members, final String address) {
        return in(members).filter(member -> member.address().equals(address)).isPresent();
    }

    @Override
    protected final Duration usualTimeout() {
        return MembersCommand.TIMEOUT;
    }

    @Override
    protected final void run(final ClusterAccess cluster, final CommandOutput out) {
        listed = cluster.listed(id);
        if (cluster.shards() > 1) {
            cluster.eachLeader(out, shard -> order(shard, out) ? "done" : "no change needed");
        } else {
            order(cluster, out);
        }
        out.set("changed", isChanged);
        if (after == null) {
            out.note("the members cannot be shown now; see \"members\"");
        } else {
            MembersCommand.print(after, out);
        }
        if (!isChanged) {
            out.note("nothing was changed: " + whyUnchanged());
        }
    }

    String whyUnchanged() {
        return "the membership was already as requested";
    }

    /**
     * Makes the membership change in one group, with retries; returns whether a change was sent.
     */
    private boolean order(final ClusterAccess group, final CommandOutput out) {
        final boolean isSent = group.administer(admin -> {
            final boolean isNeeded = change(group, admin, out);
            if (group.shardNumber() == 0) {
                after = membersAfterChange(admin);
            }
            return isNeeded;
        });
        isChanged |= isSent;
        return isSent;
    }

    /** Changes the members of one group; returns whether that was needed. */
    boolean change(final ClusterAccess group, final AdminClient admin, final CommandOutput out) {
        return change(admin, members -> {
            final MembershipChange wanted = wanted(members);
            if (group.shardNumber() > 0 && !wanted.equals(members)) {
                requireStillInEffect(group.shard(0));
            }
            return wanted;
        }, out);
    }

    /**
     * Throws if another command has undone this one in the first shard. All commands begin there,
     * so the other one may have passed the remaining shards while it found nothing to do in them.
     */
    private void requireStillInEffect(final ClusterAccess firstShard) {
        if (!isInEffect(firstShard.administer(AdminClient::findLeader).change())) {
            throw changedByAnother();
        }
    }

    /** Whether this command's member has the wanted role and address in {@code members}. */
    abstract boolean isInEffect(MembershipChange members);

    final CancellationException changedByAnother() {
        return new CancellationException("the change of member " + id + " is given up, because"
                + " somebody has removed, moved or changed that member since; see \"members\"");
    }

    static boolean change(final AdminClient admin, final UnaryOperator<MembershipChange> wanted,
            final CommandOutput out) {
        try {
            return admin.change(members -> wantedOrRefused(wanted, members),
                    abort -> out.note("still trying until the timeout, so you need not run the"
                            + " command again yet; an attempt ended with " + abort.getMessage()));
        } finally {
            if (admin.mayHaveActed()) {
                out.markPartlyDone();
            }
        }
    }

    private static MembershipChange wantedOrRefused(final UnaryOperator<MembershipChange> wanted,
            final MembershipChange members) {
        try {
            return wanted.apply(members);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** Returns null if no member answers. The change is done by now, so that is no failure. */
    private static MembershipView membersAfterChange(final AdminClient admin) {
        try {
            return admin.members();
        } catch (final ClientException e) {
            return null;
        }
    }

    /** {@code members add}. */
    @Command(name = "add", header = "Adds a running member.", description = """

            If the member stays silent or falls behind, the leader aborts the change, and the
            command tries again until the timeout, in each shard. An attempt that is under way may
            finish first. For an existing member, the command can change the priority.

            To give up, run "members remove", which also makes this command fail.
            """)
    static final class Add extends MembershipChangeCommand {
        @Parameters(index = "1", paramLabel = "HOST:PORT", description = "The member's address.")
        private String address;

        @Parameters(index = "2", paramLabel = "observer", arity = "0..1",
                description = "Adds the member as an observer, which does not vote.")
        private String observer;

        @Option(names = "--priority", paramLabel = "N",
                description = "The member's priority. Default: its priority.ID in FILE, or else 1.")
        private Integer priority;

        @Override
        MembershipChange wanted(final MembershipChange members) {
            if (observer != null && !observer.equals("observer")) {
                throw new BadInputException("'" + observer + "' is not a valid role; use observer,"
                        + " or omit it to add a voter");
            }
            final MembershipChange added =
                    isInEffect(members) ? members : members.add(id, role(), address);
            final int wanted = priority != null ? priority
                    : in(members).map(MembershipChange.Wanted::priority)
                            .or(() -> listed.map(Configuration.Member::priority))
                            .orElse(Configuration.DEFAULT_PRIORITY);
            return in(added).orElseThrow().priority() == wanted ? added
                    : added.priority(id, wanted);
        }

        private MemberRole role() {
            return observer == null ? MemberRole.VOTER : MemberRole.OBSERVER;
        }

        @Override
        boolean isInEffect(final MembershipChange members) {
            return hasRole(members, role()) && isAt(members, address);
        }

        @Override
        String whyUnchanged() {
            return "member " + id + " is already in the cluster; if it has a new, empty directory,"
                    + " run \"members replace " + id + "\"";
        }
    }

    /** {@code members replace}. */
    @Command(name = "replace", header = "Takes a member back that has lost its disk.",
            description = "Start the member with an empty directory first. It keeps its address,"
            + " role and priority. If the command is cut off, run it again: it takes from FILE"
            + " what the cluster has forgotten by then.")
    static final class Replace extends MembershipChangeCommand {
        private MembershipChange.Wanted kept;
        private boolean mayAdd;                  // not if another command has removed it meanwhile

        @Override
        boolean change(final ClusterAccess group, final AdminClient admin,
                final CommandOutput out) {
            final Optional<MembershipChange.Wanted> present = in(admin.findLeader().change());
            kept = present.filter(member -> member.role() != MemberRole.LEARNER)
                    .or(() -> present.map(learner -> new MembershipChange.Wanted(id,
                            MemberRole.VOTER, learner.priority(), learner.address())))
                    .or(() -> Optional.ofNullable(kept))             // of the shard before
                    .or(() -> listed.map(member -> new MembershipChange.Wanted(id, member.after(),
                            member.priority(), member.address())))
                    .orElseThrow(() -> new BadInputException("there is no member " + id + " in the"
                            + " cluster or in the file; use \"members add\""));
            final boolean isEmpty = group.askMember(new Peer(id, kept.address()),
                    QuorateClient::status).positions().last() == 0;
            mayAdd = present.isEmpty() || isEmpty && change(admin, this::without, out);
            return super.change(group, admin, out);
        }

        @Override
        MembershipChange wanted(final MembershipChange members) {
            if (in(members).isEmpty() && !mayAdd) {
                throw changedByAnother();
            }
            return in(members).isPresent() ? inRole(members, kept.role())
                    : members.add(id, kept.role(), kept.address()).priority(id, kept.priority());
        }

        @Override
        boolean isInEffect(final MembershipChange members) {
            return in(members).isPresent();
        }

        @Override
        String whyUnchanged() {
            return "member " + id + " has data and is in the cluster; to replace its disk, start it"
                    + " with an empty directory first";
        }
    }

    /** {@code members remove}. */
    @Command(name = "remove", header = "Removes a member. Stop its process afterwards.")
    static final class Remove extends MembershipChangeCommand {
        @Override
        MembershipChange wanted(final MembershipChange members) {
            return without(members);
        }

        @Override
        boolean isInEffect(final MembershipChange members) {
            return in(members).isEmpty();
        }
    }

    /** {@code members move}. */
    @Command(name = "move", header = "Changes a member's address.",
            description = "Use this after you have moved a member and its directory to another"
            + " host. The change is refused while the member still answers at its old address.")
    static final class Move extends MembershipChangeCommand {
        @Parameters(index = "1", paramLabel = "HOST:PORT",
                description = "The member's new address.")
        private String address;

        @Override
        MembershipChange wanted(final MembershipChange members) {
            return isInEffect(members) ? members : members.move(id, address);
        }

        @Override
        boolean isInEffect(final MembershipChange members) {
            return isAt(members, address);
        }
    }

    /** {@code members promote}. */
    @Command(name = "promote", header = "Makes an observer or a learner a voter.")
    static final class Promote extends MembershipChangeCommand {
        @Override
        MembershipChange wanted(final MembershipChange members) {
            return inRole(members, MemberRole.VOTER);
        }

        @Override
        boolean isInEffect(final MembershipChange members) {
            return hasRole(members, MemberRole.VOTER);
        }
    }

    /** {@code members demote}. */
    @Command(name = "demote", header = "Makes a voter an observer.")
    static final class Demote extends MembershipChangeCommand {
        @Override
        MembershipChange wanted(final MembershipChange members) {
            return inRole(members, MemberRole.OBSERVER);
        }

        @Override
        boolean isInEffect(final MembershipChange members) {
            return hasRole(members, MemberRole.OBSERVER);
        }
    }
}
