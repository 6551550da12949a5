package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this learns from which entry on no member runs
 * an old build of Quorate; see docs/authors/COMPATIBILITY.md. It may give later commands a new
 * meaning.
 */
public interface UpgradeListener {
    /**
     * Called once in each process when the cluster is upgraded, before any command after the
     * upgrade is applied. Earlier commands may still follow, so compare each command's index with
     * {@code index}.
     *
     * @param index commands with a higher index come after the upgrade. If the log begins behind
     *              the upgrade, it is an index before all commands that follow
     */
    void onUpgrade(long index);
}
