package io.quorate.client;

import java.util.Collection;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Chooses the member that a client asks next, and avoids those that have failed. After its n-th
 * failure in a row, counted from 0, a member is dead for {@code min x 2^(n/2)}, at most
 * {@code max}, as in Elasticsearch's client; a reply from it, or its election, ends that.
 *
 * <p>If all members are dead, the one whose last failure is oldest is asked, so that each is tried
 * in turn. A reply after all have failed clears the whole list, since the failures had a common
 * cause. A dead member that another one names as leader is asked, unless it has failed just now.
 *
 * <p>If a member that was named as leader is of no use, the search resumes after the one that named
 * it. Resuming after the named one could lead back there again and again, and never to the rest.
 */
final class MemberChooser {
    private final long minNs;
    private final long maxNs;
    private List<Member> members = List.of();
    private int leader;                          // that has last committed a command; 0 before
    private int redirectedBy;                    // where the search was left for a named leader

    private static final class Member {
        private final int id;
        private int failures;                    // in a row
        private long failedNs;
        private long deadUntilNs;
        private long owedFrom;                   // the rounds that it has left unanswered
        private long owedTo = -1;

        Member(final int id) {
            this.id = id;
        }
    }

    MemberChooser(final Collection<Integer> ids, final long minNs, final long maxNs) {
        this.minNs = minNs;
        this.maxNs = maxNs;
        members(ids);
    }

    /** Sets the members to choose from. Those that stay keep their failures. */
    void members(final Collection<Integer> ids) {
        members = ids.stream().map(id -> isMember(id) ? find(id) : new Member(id)).toList();
    }

    boolean isMember(final int id) {
        return indexOf(id) >= 0;
    }

    /** Records that the member did not answer in time, or is gone. */
    void failed(final int id, final long nowNs) {
        final Member member = find(id);
        member.failedNs = nowNs;
        member.deadUntilNs = nowNs
                + Math.min(maxNs, (long) ((double) minNs * Math.pow(2, member.failures / 2.0)));
        member.failures++;
    }

    /** Records the rounds of requests that a member was sent before it failed. */
    void owes(final int id, final long firstRound, final long lastRound) {
        find(id).owedFrom = firstRound;
        find(id).owedTo = lastRound;
    }

    /**
     * Returns whether a reply to that round is a late one of member {@code id}. That member was
     * only slow then, and is no longer dead.
     */
    boolean forgivesSilence(final int id, final long round) {
        if (!isMember(id) || round < find(id).owedFrom || round > find(id).owedTo) {
            return false;
        }
        owes(id, 0, -1);
        answered(id);
        return true;
    }

    /** Lets no late reply count: there is a new leader, and the old one may be silent by now. */
    void expectNoLateReply() {
        members.forEach(member -> owes(member.id, 0, -1));
    }

    /** Records a reply of the member. */
    void answered(final int id) {
        final Member member = find(id);
        if (member.failures > 0 && members.stream().allMatch(each -> each.failures > 0)) {
            members.forEach(each -> each.failures = 0);
        }
        member.failures = 0;
    }

    /**
     * Records which leader has committed a command. One that has taken over from another is no
     * longer dead: it has probably restarted, and the way through a follower is slower.
     */
    void onLeader(final int id, final long nowNs) {
        redirectedBy = 0;
        if (id != leader && isMember(id)) {
            if (leader != 0) {
                find(id).deadUntilNs = nowNs;
            }
            leader = id;
            expectNoLateReply();
        }
    }

    /** Records that the client leaves member {@code id} for the leader that it names. */
    void onRedirect(final int id) {
        redirectedBy = redirectedBy == 0 ? id : redirectedBy;
    }

    boolean isDead(final int id, final long nowNs) {
        return find(id).failures > 0 && nowNs - find(id).deadUntilNs < 0;
    }

    /**
     * Returns whether member {@code id} has failed within the last {@code freshNs}. Others may then
     * still name it as leader by mistake.
     */
    boolean hasJustFailed(final int id, final long nowNs, final long freshNs) {
        return find(id).failures > 0 && nowNs - find(id).failedNs < freshNs;
    }

    /** Returns the member to ask after member {@code id}; an id of 0 starts at the first. */
    int nextAfter(final int id, final long nowNs) {
        return choose(id, 0, nowNs);
    }

    /**
     * Returns another member to ask after member {@code id} has said that it knows no leader. It
     * may return one that is marked dead, as that one may only have forwarded requests to a failed
     * leader.
     */
    int nextAfterRefusal(final int id, final long nowNs) {
        return choose(id, id, nowNs);
    }

    /**
     * Returns whom to ask if the live members have known no leader for a long time: they may be cut
     * off from a majority that is marked dead. Each dead member is asked once in {@code everyNs}.
     */
    int nextAfterManyRefusals(final int id, final long nowNs, final long everyNs) {
        for (final Member member : members) {
            if (isDead(member.id, nowNs) && !hasJustFailed(member.id, nowNs, everyNs)) {
                return member.id;
            }
        }
        return nextAfterRefusal(id, nowNs);
    }

    /**
     * Returns the first other member after member {@code id} that is not dead and fits; {@code id}
     * itself if there is none.
     */
    int otherThat(final IntPredicate fits, final int id, final long nowNs) {
        final int from = resumeIndex(id);
        for (int i = 0; i < members.size(); i++) {
            final int other = members.get((from + i) % members.size()).id;
            if (other != id && !isDead(other, nowNs) && fits.test(other)) {
                redirectedBy = 0;
                return other;
            }
        }
        return id;
    }

    /**
     * Returns the first member after {@code after} that is not dead, or else the one with the
     * oldest failure. That is {@code except} only if there is no other member.
     */
    private int choose(final int after, final int except, final long nowNs) {
        final int from = resumeIndex(after);
        redirectedBy = 0;
        Member best = null;
        for (int i = 0; i < members.size(); i++) {
            final Member next = members.get((from + i) % members.size());
            if (next.id == except) {
                continue;
            }
            if (!isDead(next.id, nowNs)) {
                return next.id;
            }
            best = best == null || next.failedNs - best.failedNs < 0 ? next : best;
        }
        return best == null ? except : best.id;
    }

    /** Returns the place in the list where the search resumes when it leaves member {@code id}. */
    private int resumeIndex(final int id) {
        return indexOf(isMember(redirectedBy) ? redirectedBy : id) + 1;
    }

    private Member find(final int id) {
        return members.get(indexOf(id));
    }

    private int indexOf(final int id) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).id == id) {
                return i;
            }
        }
        return -1;
    }
}
