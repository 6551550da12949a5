package io.quorate.raft;

import static io.quorate.raft.Configuration.require;

import io.quorate.Internal;
import io.quorate.port.Snapshot;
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
    /** The forced entry's term is one to two such steps above that of the entry before it. */
    private static final long TERM_STEP = 1_000;
    /** A prime, so that each survivor changes the term in any cluster. */
    private static final int TERMS_FOR_SURVIVORS = 997;

    private LastResort() {
    }

    /**
     * Performs the first of two recovery steps: stores a term above any that this member knows,
     * and more than two steps above that of the forced entry. It removes the entry of an earlier
     * recovery that no leader has followed, or each repetition would make this log look more
     * complete. Close the storage before the second step, so that the term is durable first.
     *
     * @param disk the opened storage of that member
     * @throws IllegalArgumentException naming a survivor that is no member
     */
    public static void prepare(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        final RaftLog log = open(config, disk, survivors);
        if (hasEntryToReplace(log, disk)) {
            log.truncateFrom(log.lastIndex());
            log.storage.endBatch();
        }
        final VoteStore votes = disk.votes();
        votes.store(Math.max(votes.term() + 1, log.lastTerm() + 4 * TERM_STEP), VoteStore.NOBODY,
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
                log.membership.asOf(log.lastIndex() - (hasEntryToReplace(log, disk) ? 1 : 0));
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
     * <p>The entry's term follows from the log and the survivors. So if several members are
     * recovered, their entries have one index and term only if they are equal (§5.3). The history
     * gets its own id from the election; see {@link VotesAfterLoss#beginHistory}.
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
        final long term = log.lastTerm() + TERM_STEP + numberOf(survivors, now);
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

    /** A number that differs for each choice of survivors among up to nine members. */
    private static int numberOf(final Set<Integer> survivors, final Configuration now) {
        int number = 0;
        for (final Configuration.Member member : now.members()) {
            number = (2 * number + (survivors.contains(member.id()) ? 1 : 0)) % TERMS_FOR_SURVIVORS;
        }
        return number;
    }

    /**
     * Whether an entry is that of {@link #force}, judged by its term. A leader's term is either
     * close to the one before it, or further away, after an accepted loss.
     */
    public static boolean isStepOfForce(final long termBefore, final long term) {
        return term - termBefore >= TERM_STEP && term - termBefore < 2 * TERM_STEP;
    }

    /** Whether a log ends with the entry of {@link #force}. */
    static boolean hasWrittenEndOf(final RaftLog log) {
        return log.membership.historyIndex() == log.lastIndex()
                && isStepOfForce(log.termBeforeLast(), log.lastTerm());
    }

    private static boolean hasEntryToReplace(final RaftLog log, final Storage disk) {
        final Snapshot newest = disk.snapshots().newest();
        return hasWrittenEndOf(log) && (newest == null || newest.lastIndex() < log.lastIndex());
    }

    /**
     * The last term of a log as an election compares it. The choice of survivors has no part in
     * it, so that among recovered members the most complete log wins.
     */
    static long lastTermForVotes(final RaftLog log) {
        return hasWrittenEndOf(log) ? log.termBeforeLast() + TERM_STEP : log.lastTerm();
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
