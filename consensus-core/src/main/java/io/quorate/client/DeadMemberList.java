package io.quorate.client;

import java.util.Arrays;

/**
 * The members that a client does not ask for a while because they have failed. After its n-th
 * failure in a row, counted from 0, a member is dead for {@code min x 2^(n/2)}, at most
 * {@code max}, as in Elasticsearch's client; any reply from it ends that.
 *
 * <p>If all members are dead, the one whose last failure is oldest is asked, so that each is tried
 * in turn. A reply after all have failed clears the whole list, since the failures had a common
 * cause. A dead member that another one names as leader is asked, unless it has failed just now.
 */
final class DeadMemberList {
    private final int[] ids;
    private final int[] failures;
    private final long[] failedNs;
    private final long[] deadUntilNs;
    private final long minNs;
    private final long maxNs;

    DeadMemberList(final int[] ids, final long minNs, final long maxNs) {
        this.ids = ids.clone();
        this.minNs = minNs;
        this.maxNs = maxNs;
        failures = new int[ids.length];
        failedNs = new long[ids.length];
        deadUntilNs = new long[ids.length];
    }

    /** Returns a new list for {@code members} that keeps the failures recorded in this one. */
    DeadMemberList of(final int[] members) {
        final DeadMemberList next = new DeadMemberList(members, minNs, maxNs);
        for (int i = 0; i < members.length; i++) {
            final int at = indexOf(members[i]);
            if (at >= 0) {
                next.failures[i] = failures[at];
                next.failedNs[i] = failedNs[at];
                next.deadUntilNs[i] = deadUntilNs[at];
            }
        }
        return next;
    }

    /** Records that the member did not answer in time, or is gone. */
    void failed(final int id, final long nowNs) {
        final int at = indexOf(id);
        if (at >= 0) {
            failedNs[at] = nowNs;
            deadUntilNs[at] = nowNs + deadNs(failures[at]);
            failures[at]++;
        }
    }

    private long deadNs(final int earlierFailures) {
        return Math.min(maxNs, (long) ((double) minNs * Math.pow(2, earlierFailures / 2.0)));
    }

    /** Records a reply of the member. */
    void answered(final int id) {
        final int at = indexOf(id);
        if (at < 0 || failures[at] == 0) {
            return;
        }
        if (haveAllFailed()) {
            Arrays.fill(failures, 0);
        }
        failures[at] = 0;
    }

    private boolean haveAllFailed() {
        for (final int count : failures) {
            if (count == 0) {
                return false;
            }
        }
        return true;
    }

    boolean isDead(final int id, final long nowNs) {
        final int at = indexOf(id);
        return at >= 0 && failures[at] > 0 && nowNs - deadUntilNs[at] < 0;
    }

    /**
     * Whether the member failed within the last {@code freshNs}. If so, members that name it as
     * leader may be wrong.
     */
    boolean hasJustFailed(final int id, final long nowNs, final long freshNs) {
        final int at = indexOf(id);
        return at >= 0 && failures[at] > 0 && nowNs - failedNs[at] < freshNs;
    }

    boolean isMember(final int id) {
        return indexOf(id) >= 0;
    }

    /** Returns the member to ask after member {@code id}; an id of 0 starts at the first. */
    int nextAfter(final int id, final long nowNs) {
        final int from = indexOf(id) + 1;
        int best = from % ids.length;
        for (int i = 0; i < ids.length; i++) {
            final int next = (from + i) % ids.length;
            if (!isDead(ids[next], nowNs)) {
                return ids[next];
            }
            if (failedNs[next] - failedNs[best] < 0) {
                best = next;
            }
        }
        return ids[best];
    }

    /**
     * Returns the member to ask after member {@code id}, which does not lead and knows no leader.
     * If all others are marked dead, picks the one whose failure is oldest. They may be healthy, as
     * one member alone is no majority: they failed only because they forwarded requests to a failed
     * leader.
     */
    int nextAfterRefusal(final int id, final long nowNs) {
        final int next = nextAfter(id, nowNs);
        if (next != id) {
            return next;
        }
        final int self = indexOf(id);
        int best = self;
        for (int i = 0; i < ids.length; i++) {
            if (i != self && (best == self || failedNs[i] - failedNs[best] < 0)) {
                best = i;
            }
        }
        return ids[best];
    }

    private int indexOf(final int id) {
        for (int i = 0; i < ids.length; i++) {
            if (ids[i] == id) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public String toString() {
        return Arrays.toString(ids) + " failed " + Arrays.toString(failures) + " times";
    }
}
