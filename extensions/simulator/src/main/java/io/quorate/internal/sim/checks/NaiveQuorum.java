package io.quorate.internal.sim.checks;

import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import java.util.function.IntPredicate;

/** Counts a quorum in the simplest way, independent of the code that is checked (§6). */
public final class NaiveQuorum {
    private NaiveQuorum() {
    }

    /**
     * Whether the members that satisfy {@code holds} are a majority of the voters, both before and
     * after a change of members.
     */
    public static boolean areReached(final Configuration configuration, final IntPredicate holds) {
        int before = 0;
        int after = 0;
        int holdBefore = 0;
        int holdAfter = 0;
        for (final Configuration.Member member : configuration.members()) {
            final int counts = holds.test(member.id()) ? 1 : 0;
            if (member.before() == MemberRole.VOTER) {
                before++;
                holdBefore += counts;
            }
            if (member.after() == MemberRole.VOTER) {
                after++;
                holdAfter += counts;
            }
        }
        return holdBefore > before / 2 && holdAfter > after / 2;
    }

    static boolean areReached(final Configuration configuration, final int bits) {
        return areReached(configuration, id -> (bits >> id & 1) != 0);
    }

    /** Whether member {@code id} is a quorum by itself. */
    public static boolean isAlone(final Configuration configuration, final int id) {
        return areReached(configuration, 1 << id);
    }

    /** Whether member {@code id} is a voter before or after a change of members. */
    public static boolean isVoter(final Configuration configuration, final int id) {
        final Configuration.Member member = configuration.member(id);
        return member != null && member.isVoter();
    }
}
