package io.quorate.raft;

import static io.quorate.raft.Configuration.require;

import io.quorate.Internal;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import java.util.List;
import java.util.Set;

/**
 * Recovers a cluster that has permanently lost a majority of its voters: an operator decides which
 * members go on. Acknowledged commands may be lost. If a member that was left out is still running
 * with others, there may be two clusters.
 */
@Internal
public final class LastResort {
    /** How far the forced entry's term is above that of the entry before it. */
    private static final long TERM_STEP = 1_000;

    private LastResort() {
    }

    /**
     * Performs the first of two recovery steps: stores a term above any that this member knows,
     * and above that of the forced entry. It removes the entry of an earlier recovery that no
     * leader has followed, or each repetition would make this log look more complete. Close the
     * storage before the second step, so that the term is durable before the entry is.
     *
     * @param disk the opened storage of that member
     * @throws IllegalArgumentException naming a survivor that is no member
     */
    public static void prepare(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        final RaftLog log = open(config, disk, survivors);
        if (hasWrittenEndOf(log)) {
            log.truncateFrom(log.lastIndex());
            log.storage.endBatch();
        }
        final VoteStore votes = disk.votes();
        votes.store(Math.max(votes.term(), log.lastTerm() + TERM_STEP) + 1, VoteStore.NOBODY,
                votes.promiseNs());
    }

    /**
     * Checks that the survivors are members, and that this one is among them.
     *
     * @throws IllegalArgumentException naming a survivor that is no member
     */
    public static void check(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        open(config, disk, survivors);
    }

    private static RaftLog open(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        final RaftLog log = RaftLog.open(disk, config);
        final Configuration now =
                log.membership.asOf(log.lastIndex() - (hasWrittenEndOf(log) ? 1 : 0));
        for (final int id : survivors) {
            require(now.member(id) != null, "member " + id
                    + " is not among the members of this log: " + now);
        }
        require(survivors.contains(config.self()), "the member whose log this is, " + config.self()
                + ", must be among the survivors: " + survivors);
        return log;
    }

    /**
     * Appends a configuration with the survivors as the only voters to the log of a stopped member.
     * This is the second recovery step. The other survivors follow this member once it runs again.
     * If all survivors have priority 0, they get the default priority, as no other member is left
     * to lead.
     *
     * <p>The entry's term follows from the log alone. So if several survivors are recovered, equal
     * logs get equal entries, and the most complete log still wins the election. The history gets
     * its own id from that election; see {@link VotesAfterLoss#beginHistory}.
     *
     * @param disk      the opened storage of that member; closing it makes the entry durable
     * @param survivors the ids of the members that go on as voters, with this one among them
     * @return the new configuration
     * @throws IllegalArgumentException naming a survivor that is no member
     * @throws IllegalStateException    if the log has no room for the entry
     */
    public static Configuration force(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        final RaftLog log = open(config, disk, survivors);
        final Configuration now = log.membership.current();
        final Configuration forced = Configuration.forced(voters(now, survivors))
                .withClusterIdentity(now.clusterIdentity(), now.isClusterIdentityCommitted());
        final long term = log.lastTerm() + TERM_STEP;
        if (disk.votes().term() <= term || disk.votes().votedFor() != VoteStore.NOBODY) {
            throw new IllegalStateException("call prepare first, and close the storage after it");
        }
        if (!log.append(term, forced)) {
            throw new IllegalStateException("the log has no room for one more entry;"
                    + " free some space on its disk");
        }
        log.storage.endBatch();
        return forced;
    }

    /** Whether a log ends with the entry of {@link #force}. */
    static boolean hasWrittenEndOf(final RaftLog log) {
        final long last = log.lastIndex();
        return log.membership.historyIndex() == last && last >= log.firstIndex()
                && log.lastTerm() == log.termAt(last - 1) + TERM_STEP;
    }

    private static List<Configuration.Member> voters(final Configuration now,
            final Set<Integer> survivors) {
        final List<Configuration.Member> left = now.members().stream()
                .filter(member -> survivors.contains(member.id())).toList();
        final boolean hasPriority = left.stream().anyMatch(member -> member.priority() > 0);
        return left.stream().map(member -> new Configuration.Member(member.id(), member.identity(),
                MemberRole.VOTER, MemberRole.VOTER, hasPriority ? member.priority()
                        : Configuration.DEFAULT_PRIORITY, member.address())).toList();
    }
}
