package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.load.LoadTarget;

/** Hands a closed loop's commands to a rig's leader, in its process or over the network. */
public interface CommandTarget extends LoadTarget, AutoCloseable {
    /**
     * Creates the target that {@code client} names: {@code in-process} submits in the leader's
     * process, {@code network} over the members' network.
     *
     * @throws IllegalArgumentException if it is neither
     */
    static CommandTarget of(final String client, final ClusterRig rig, final int window) {
        return switch (client) {
            case "in-process" -> new LeaderTarget(rig, window);
            case "network" -> new NetworkTarget(rig, rig.awaitLeader(), window);
            default -> throw new IllegalArgumentException("client must be in-process or network,"
                    + " not '" + client + "'");
        };
    }

    /** The member that takes the commands. */
    Member leader();

    /**
     * Returns how many commands were offered again though the first attempt may have been executed.
     */
    default long repeated() {
        return 0;
    }

    /**
     * Requires that the leader has applied that many commands, each once. Only commands that were
     * offered again after an election may have been applied twice.
     *
     * @throws SafetyViolation if it has applied fewer or more
     */
    default void requireApplied(final long commands) {
        final long applied = leader().history().applied();
        if (applied < commands || applied > commands + repeated()) {
            throw new SafetyViolation(commands
                    + " commands were acknowledged, and the leader applied " + applied);
        }
    }

    @Override
    void close();
}
