package io.quorate.benchmarks.rig;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Remembers the leader of each term and checks election safety: at most one (§5.2). Any thread. */
final class LeadersByTerm {
    private final ConcurrentMap<Long, Integer> byTerm = new ConcurrentHashMap<>();

    /**
     * Notes that a member leads in a term.
     *
     * @throws SafetyViolation if another member has led in that term
     */
    void note(final long term, final int member) {
        final Integer other = byTerm.putIfAbsent(term, member);
        if (other != null && other != member) {
            throw new SafetyViolation(
                    "members " + other + " and " + member + " both led in term " + term);
        }
    }
}
