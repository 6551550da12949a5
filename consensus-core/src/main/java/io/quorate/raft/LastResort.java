package io.quorate.raft;

import static io.quorate.raft.Configuration.require;

import io.quorate.Internal;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import io.quorate.wire.EntryType;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * Recovers a cluster that has permanently lost a majority of its voters: an operator decides which
 * members go on. Acknowledged commands may be lost. If a member that was left out is still running
 * with others, there may be two clusters.
 */
@Internal
public final class LastResort {
    private LastResort() {
    }

    /**
     * Performs the first of two recovery steps: stores a term higher than any that this member
     * knows. Close the storage before the second step, so that the term is durable before an entry
     * uses it.
     *
     * @param disk the opened storage of that member
     * @throws IllegalArgumentException naming a survivor that is no member
     */
    public static void prepare(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        final RaftLog log = open(config, disk, survivors);
        final VoteStore votes = disk.votes();
        votes.store(Math.max(votes.term(), log.lastTerm()) + 1, VoteStore.NOBODY,
                votes.promiseNs());
    }

    /** Opens the log, and checks that the survivors are among its members. */
    private static RaftLog open(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        final RaftLog log = RaftLog.open(disk, config);
        final Configuration now = log.membership.current();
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
     * This is the second recovery step, and uses the term of the first. The other survivors follow
     * this member once it runs again. If all survivors have priority 0, they get the default
     * priority, as no other member is left to lead.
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
        append(log, disk.votes(), forced);
        return forced;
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

    private static void append(final RaftLog log, final VoteStore votes,
            final Configuration forced) {
        final DirectBuffer payload = forced.encode();
        if (!log.hasRoom(payload.capacity())) {
            throw new IllegalStateException("the log has no room for one more entry;"
                    + " free some space on its disk");
        }
        if (votes.term() <= log.lastTerm() || votes.votedFor() != VoteStore.NOBODY) {
            throw new IllegalStateException("call prepare first, and close the storage after it");
        }
        log.append(votes.term(), EntryType.CONFIGURATION, 1, payload, 0, payload.capacity());
        log.storage.endBatch();
    }
}
