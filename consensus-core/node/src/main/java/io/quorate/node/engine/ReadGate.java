package io.quorate.node.engine;

import io.quorate.raft.Reads;

/**
 * Releases confirmed reads once the entries that they must see are applied. While one group of
 * reads waits for the state machine, later ones gather in a second group. So a read index that
 * keeps rising does not delay the first group.
 */
final class ReadGate {
    private long released;               // reads up to this number may be answered
    private long first;                  // and up to this one, once firstIndex is applied
    private long firstIndex;
    private long firstAsOfNs;
    private long seen;                   // confirmed; those above first are the second group
    private long secondIndex;
    private long secondAsOfNs;
    private boolean isCurrent;           // whether currentAsOfNs can be trusted
    private long currentAsOfNs;
    private boolean hasSlept;            // the machine was suspended, at trustedFromNs
    private long trustedFromNs;

    /** Discards the read confirmations after a change of leader; the state's age stays known. */
    void nextEpoch() {
        released = 0;
        first = 0;
        seen = 0;
    }

    /** Updates which reads may be answered, from the confirmed reads and the applied index. */
    void update(final Reads reads, final long appliedIndex) {
        if (reads.confirmed() > seen) {
            seen = reads.confirmed();
            secondIndex = reads.readIndex();
            secondAsOfNs = reads.currentAsOfNs();
        }
        if (first > released && appliedIndex >= firstIndex) {
            release();
        }
        if (first <= released && seen > first) {
            first = seen;
            firstIndex = secondIndex;
            firstAsOfNs = secondAsOfNs;
            if (appliedIndex >= firstIndex) {
                release();
            }
        }
    }

    private void release() {
        released = first;
        currentAsOfNs = firstAsOfNs;
        isCurrent = !hasSlept || firstAsOfNs - trustedFromNs >= 0;
    }

    /** Returns the number of the last read that may be answered. */
    long released() {
        return released;
    }

    /** Whether the state is at most {@code stalenessNs} behind what the cluster has committed. */
    boolean isFresh(final long nowNs, final long stalenessNs) {
        return isCurrent && nowNs - currentAsOfNs <= stalenessNs;
    }

    /** Treats the state's age as unknown until a later confirmation, as the host was suspended. */
    void distrustClock(final long nowNs) {
        isCurrent = false;
        hasSlept = true;
        trustedFromNs = nowNs;
    }
}
