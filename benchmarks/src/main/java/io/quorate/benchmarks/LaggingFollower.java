package io.quorate.benchmarks;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;

/** A follower that is crashed, misses entries, and catches up with whichever member leads then. */
final class LaggingFollower {
    /** Under load a follower always lags, by the commands under way or by this many. */
    private static final int USUAL_LAG = 1024;

    private final ClusterRig rig;
    private final Member member;
    private final int allowedLag;
    private long lastMissedIndex;

    private LaggingFollower(final ClusterRig rig, final Member member, final int window) {
        this.rig = rig;
        this.member = member;
        allowedLag = Math.max(USUAL_LAG, window);
    }

    /** Crashes the first member other than the leader, whose load has the given window. */
    static LaggingFollower crash(final ClusterRig rig, final Member leader, final int window) {
        final Member member =
                rig.members().stream().filter(each -> each != leader).findFirst().orElseThrow();
        rig.crash(member);
        return new LaggingFollower(rig, member, window);
    }

    /** Returns whether no running member's log has the next entry that the follower needs. */
    boolean needsSnapshot() {
        return rig.members().stream().filter(Member::isAlive)
                .allMatch(other -> other.lowestIndex() > member.lastIndex() + 1);
    }

    void restart() {
        lastMissedIndex = commitIndex();
        rig.restart(member);
    }

    /** Returns whether it has applied all that it missed, and nearly all that came since. */
    boolean hasCaughtUp() {
        return member.appliedIndex() >= Math.max(lastMissedIndex, commitIndex() - allowedLag);
    }

    private long commitIndex() {
        long highest = 0;
        for (int id = 1; id <= rig.members().size(); id++) {
            highest = Math.max(highest, rig.member(id).commitIndex());
        }
        return highest;
    }
}
