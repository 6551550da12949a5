package io.quorate.server.admin;

import io.quorate.client.AdminClient;
import io.quorate.client.ClientException;
import io.quorate.node.MembershipView;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.server.BadInputException;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The actions of {@code quorate client FILE members} that change one member, in each shard. Each
 * succeeds if the members are as wanted already, so a command that was cut off can be given again.
 */
abstract class MembershipChangeCommand extends ClientVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "The member's id.")
    int id;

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
        return in(members).filter(member -> member.role() == role).isPresent() ? members
                : members.role(id, role);
    }

    @Override
    protected final Duration usualTimeout() {
        return MembersCommand.TIMEOUT;
    }

    @Override
    protected final void run(final ClusterAccess cluster, final CommandOutput out) {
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
            final boolean isNeeded = change(admin, out);
            if (group.shardNumber() == 0) {
                after = membersAfterChange(admin);
            }
            return isNeeded;
        });
        isChanged |= isSent;
        return isSent;
    }

    private boolean change(final AdminClient admin, final CommandOutput out) {
        try {
            return admin.change(this::wantedOrRefused, abort -> out.note("still trying until the"
                    + " timeout, so you need not run the command again yet; an attempt ended with "
                    + abort.getMessage()));
        } finally {
            if (admin.mayHaveActed()) {
                out.markPartlyDone();
            }
        }
    }

    private MembershipChange wantedOrRefused(final MembershipChange members) {
        try {
            return wanted(members);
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
    @Command(name = "add", header = "Adds a running member.")
    static final class Add extends MembershipChangeCommand {
        @Parameters(index = "1", paramLabel = "HOST:PORT", description = "The member's address.")
        private String address;

        @Parameters(index = "2", paramLabel = "observer", arity = "0..1",
                description = "Adds the member as an observer, which does not vote.")
        private String observer;

        @Override
        MembershipChange wanted(final MembershipChange members) {
            if (observer != null && !observer.equals("observer")) {
                throw new BadInputException("'" + observer + "' is not a valid role; use observer,"
                        + " or omit it to add a voter");
            }
            final MemberRole role = observer == null ? MemberRole.VOTER : MemberRole.OBSERVER;
            return in(members)
                    .filter(member -> member.role() == role && member.address().equals(address))
                    .isPresent() ? members : members.add(id, role, address);
        }

        @Override
        String whyUnchanged() {
            return "member " + id + " is already in the cluster; if it has a new, empty directory,"
                    + " remove it first, then add it";
        }
    }

    /** {@code members remove}. */
    @Command(name = "remove", header = "Removes a member. Stop its process afterwards.")
    static final class Remove extends MembershipChangeCommand {
        @Override
        MembershipChange wanted(final MembershipChange members) {
            return in(members).isEmpty() ? members : members.remove(id);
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
            return in(members).filter(member -> member.address().equals(address)).isPresent()
                    ? members : members.move(id, address);
        }
    }

    /** {@code members promote}. */
    @Command(name = "promote", header = "Makes an observer or a learner a voter.")
    static final class Promote extends MembershipChangeCommand {
        @Override
        MembershipChange wanted(final MembershipChange members) {
            return inRole(members, MemberRole.VOTER);
        }
    }

    /** {@code members demote}. */
    @Command(name = "demote", header = "Makes a voter an observer.")
    static final class Demote extends MembershipChangeCommand {
        @Override
        MembershipChange wanted(final MembershipChange members) {
            return inRole(members, MemberRole.OBSERVER);
        }
    }
}
