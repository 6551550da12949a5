package io.quorate.internal.raft;

import io.quorate.raft.Configuration;

/**
 * Orders the members by their priorities. These can delay an election (see {@link Candidacy}), but
 * have no influence on votes, so any voter can be elected. A leader of priority 0 hands over at
 * once, see {@link PreferredLeaderPolicy}.
 */
final class ElectionPriority {
    private ElectionPriority() {
    }

    /**
     * Returns the extra delay before member {@code id} starts an election: {@code rangeNs} for each
     * voter of higher priority. Those voters thus always time out first.
     */
    static long delayNs(final Configuration configuration, final int id, final long rangeNs) {
        final Configuration.Member self = configuration.member(id);
        return self == null ? 0 : rangeNs * votersAbove(configuration, self.priority(), id);
    }

    /** Returns the {@link #delayNs} of the voters with the lowest priority. */
    static long longestDelayNs(final Configuration configuration, final long rangeNs) {
        long longestNs = 0;
        for (int i = 0; i < configuration.members().size(); i++) {
            final Configuration.Member member = configuration.members().get(i);
            if (member.isVoter()) {
                longestNs = Math.max(longestNs, delayNs(configuration, member.id(), rangeNs));
            }
        }
        return longestNs;
    }

    /** Whether this member is unhealthy or of priority 0, while there are other voters. */
    static boolean isLastResort(final RaftState state) {
        return hasOtherVoter(state) && (state.fitness() != Fitness.FIT
                || !mayStartElection(state.configuration(), state.id));
    }

    /**
     * Returns how many voters are preferred to member {@code id} as the next leader, not counting
     * the lost leader {@code goneId}.
     */
    static int rank(final Configuration configuration, final int id, final int goneId) {
        int rank = 0;
        for (int i = 0; i < configuration.members().size(); i++) {
            final Configuration.Member other = configuration.members().get(i);
            rank += other.isVoter() && other.id() != goneId
                    && isPreferred(configuration, other.id(), id) ? 1 : 0;
        }
        return rank;
    }

    /**
     * Whether member {@code oneId} starts an election before {@code otherId}: the higher priority
     * goes first, then the lower id.
     */
    static boolean isPreferred(final Configuration configuration, final int oneId,
            final int otherId) {
        final int one = priority(configuration, oneId);
        final int other = priority(configuration, otherId);
        return one > other || one == other && oneId < otherId;
    }

    /**
     * Returns whether the priority of member {@code id} lets it start elections normally. Priority
     * 0 does only if all voters have it.
     */
    static boolean mayStartElection(final Configuration configuration, final int id) {
        return priority(configuration, id) > 0 || votersAbove(configuration, 0, id) == 0;
    }

    static boolean hasOtherVoter(final RaftState state) {
        return votersAbove(state.configuration(), -1, state.id) > 0;
    }

    /** A member's priority; the default one for an id that is no member. */
    static int priority(final Configuration configuration, final int id) {
        final Configuration.Member member = configuration.member(id);
        return member == null ? Configuration.DEFAULT_PRIORITY : member.priority();
    }

    /** Counts the voters other than member {@code id} whose priority is above that one. */
    private static int votersAbove(final Configuration configuration, final int priority,
            final int id) {
        int count = 0;
        for (int i = 0; i < configuration.members().size(); i++) {
            final Configuration.Member other = configuration.members().get(i);
            count += other.isVoter() && other.id() != id && other.priority() > priority ? 1 : 0;
        }
        return count;
    }
}
