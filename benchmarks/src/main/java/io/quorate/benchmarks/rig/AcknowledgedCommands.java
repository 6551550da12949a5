package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.load.SafetyViolation;
import org.agrona.collections.LongArrayQueue;

/**
 * Checks that the members of a rig applied each acknowledged command at the index that its client
 * was told.
 *
 * <p>A command is compared with every member that remembers its index, and at least one must. That
 * normally happens in {@link #verify}, outside the timed part. In a long trial the oldest commands
 * are compared earlier, before the members forget them.
 */
public final class AcknowledgedCommands {
    private static final int AGE_MAX = RecordingStateMachine.REMEMBERED / 2;     // in entries

    private final ClusterRig rig;
    private final LongArrayQueue unchecked = new LongArrayQueue();       // index, number, ...
    private long newestIndex;

    /** For the commands of one client of that rig. */
    public AcknowledgedCommands(final ClusterRig rig) {
        this.rig = rig;
    }

    /** Notes that a command was acknowledged at an index. */
    public void add(final long number, final long index) {
        unchecked.addLong(index);
        unchecked.addLong(number);
        newestIndex = Math.max(newestIndex, index);
    }

    /**
     * Checks the commands that the members will soon forget. Call it in every cycle of the load.
     *
     * @throws SafetyViolation if one of them was lost
     */
    public void checkOld() {
        while (!unchecked.isEmpty() && newestIndex - unchecked.peekLong() > AGE_MAX) {
            checkOldest(null);
        }
    }

    /**
     * Waits until the cluster is at rest. Then checks that its members agree, and that they have
     * applied all commands acknowledged since the last call.
     *
     * @throws SafetyViolation if they disagree, or if a command was lost
     */
    public void verify() {
        rig.verify();
        final Member leader = rig.awaitLeader();
        while (!unchecked.isEmpty()) {
            checkOldest(leader);
        }
    }

    /** {@code leader} is null while the cluster is under load, when members may lag. */
    private void checkOldest(final Member leader) {
        final long index = unchecked.pollLong();
        final long number = unchecked.pollLong();
        boolean isCompared = false;
        for (final Member member : rig.members()) {
            if (member.appliedIndex() >= index
                    || (leader != null && leader.isInConfiguration(member.id()))) {
                member.history().requireHolds(index, number);
                isCompared |= member.history().remembers(index);
            }
        }
        if (!isCompared) {
            throw new IllegalStateException("cannot tell whether command " + number + " was kept,"
                    + " as no member remembers index " + index + "; lower the rate: " + rig);
        }
    }
}
