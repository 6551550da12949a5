package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.benchmarks.rig.Member;
import io.quorate.raft.Role;
import io.quorate.results.run.Measure;
import java.util.List;
import java.util.Map;

/**
 * Measures one election at a time: from its cause until a member other than the new leader receives
 * the new leader's first message. That is t5 - t0, the metric of the Raft thesis. The time until
 * the first entry of the term is committed (t6) is recorded apart.
 */
public final class ElectionTrial implements RepeatableTrial {
    /** What causes the election. */
    public enum Cause {
        /** The leader crashes in an idle cluster. */
        CRASH,
        /** All members start at once. Opening their logs is part of the time. */
        COLD_START;

        /**
         * The cause of that label.
         *
         * @throws IllegalArgumentException if there is none; the message lists the valid labels
         */
        public static Cause ofLabel(final String label) {
            return ParameterLabels.find("cause", label, values(), ParameterLabels::of);
        }
    }

    private final ClusterRig rig;
    private final Cause cause;
    private final TrialStartWaiter start;
    private Member victim;
    private boolean wasLeading;
    private long faultNs;

    /**
     * Trials on a launched rig.
     *
     * @param seed decides when each crash happens; see {@link FaultSchedule}
     */
    public ElectionTrial(final ClusterRig rig, final Cause cause, final long seed) {
        FailoverTrial.requireFailoverPossible(rig.config());
        this.rig = rig;
        this.cause = cause;
        start = new TrialStartWaiter(rig, seed);
    }

    /** Waits for the moment to crash the leader, or stops the whole cluster. */
    @Override
    public void prepare() {
        victim = start.await(() -> {});
        if (cause == Cause.COLD_START) {
            rig.stopAll();
        }
    }

    @Override
    public Map<Measure, Long> counts() {
        return start.counts();
    }

    /** Causes the election; returns when a member has received a message of the new leader. */
    @Override
    public void perform() {
        faultNs = System.nanoTime();
        if (cause == Cause.COLD_START) {
            rig.startAll();
        } else {
            wasLeading = rig.leader() == victim;
            rig.crash(victim);
        }
        rig.await("a new leader", this::isLeaderHeard);
    }

    private boolean isLeaderHeard() {
        final List<Member> members = rig.members();
        for (int i = 0; i < members.size(); i++) {
            final Member follower = members.get(i);
            if (follower.isAlive() && follower.role() == Role.FOLLOWER
                    && isAlive(follower.leaderId())) {
                return true;
            }
        }
        return false;
    }

    private boolean isAlive(final int id) {
        return id > 0 && rig.members().get(id - 1).isAlive();
    }

    /**
     * Waits for the new leader's first commit, restarts the crashed member, and waits until it has
     * caught up. Then checks that all members applied the same commands.
     *
     * @throws io.quorate.benchmarks.load.SafetyViolation if their states differ
     */
    @Override
    public Result recover() {
        rig.awaitLeader();
        final List<ElectionEvent> events = rig.eventsSince(faultNs);
        final Map<Measure, Long> times = ElectionPhases.ofFirst(events, faultNs)
                .filter(phases -> cause == Cause.COLD_START
                        || wasLeading && !rig.wasElectingAt(faultNs))
                .map(ElectionPhases::times).orElse(Map.of());
        final TrialEvents moments = new TrialEvents(faultNs);
        if (cause == Cause.CRASH) {
            moments.began(rig.members(), victim, true);
            rig.restart(victim);
        } else {
            moments.beganCold(rig.members());
        }
        moments.elections(events);
        rig.verify();
        return new Result(times, moments.all());
    }
}
