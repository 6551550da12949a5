package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this learns from which entry on no member runs
 * an old build of Quorate; see docs/internals/formats.md. It may give later commands a new
 * meaning.
 */
public interface UpgradeListener {
    /**
     * Called once in each process, before the first command that follows the cluster's upgrade.
     * Commands from before the upgrade may still be applied after this call, so compare their
     * indexes with {@code index}.
     *
     * @param index commands with a higher index come after the upgrade. If the upgrade is older
     *              than the log, all remaining commands have a higher index
     */
    void onUpgrade(long index);

    /**
     * Called like {@link #onUpgrade(long)}, but for each upgrade, in ascending order. The first is
     * that to version 5. Later builds bring later versions, and a cluster may take several at one
     * entry.
     *
     * @param version the wire version that all members read from {@code index} on
     */
    default void onUpgrade(final int version, final long index) {
        // most state machines care for the first upgrade at most
    }
}
