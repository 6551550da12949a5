package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.MemberTarget;

/** What a JVM has executed before its first trial; cold and warm code give different results. */
public enum WarmupMode {
    /** Nothing: not even the code of a commit is compiled. */
    NONE("none", 0),
    /** Commits, as in a process that has served clients and never had an election. */
    COMMITS("commits", 0),
    /** Commits, and 20 trials of the same kind. */
    ELECTIONS("elections", 20),
    /** Commits, and 1,000 trials, after which the code of an election is compiled too. */
    HOT("hot", 1_000);

    private static final int COMMITTED = 20_000;
    private static final int WINDOW = 64;

    private final String label;
    private final int trials;

    WarmupMode(final String label, final int trials) {
        this.label = label;
        this.trials = trials;
    }

    /**
     * The value of that label.
     *
     * @throws IllegalArgumentException naming the valid labels
     */
    public static WarmupMode ofLabel(final String label) {
        for (final WarmupMode warm : values()) {
            if (warm.label.equals(label)) {
                return warm;
            }
        }
        throw new IllegalArgumentException(
                "warm must be none, commits, elections or hot, not '" + label + "'");
    }

    /** Warms up a cluster with this mode's commits and trials. */
    public void warm(final ClusterRig rig, final RepeatableTrial experiment) {
        if (this != NONE) {
            commit(rig);
        }
        for (int i = 0; i < trials; i++) {
            experiment.prepare();
            experiment.perform();
            experiment.recover();
        }
    }

    private static void commit(final ClusterRig rig) {
        try (MemberTarget target = MemberTarget.commands(rig, WINDOW)) {
            final ClosedLoop client = new ClosedLoop(target, WINDOW, rig.config().payload());
            client.complete(COMMITTED);
            client.drain();
        }
    }
}
