package io.quorate.sim.cluster;

/** Pauses a leader as soon as one of its duty cycles has sent something. */
public final class LeaderPause {
    /** Is told that it stands, and for how long. */
    public interface Watcher {
        void onAsleep(SimulatedNode node, long durationNs);
    }

    private long durationNs;                             // 0 while it is to stay awake
    private Watcher watcher;
    private long saidBefore;

    void plan(final long sleepsNs, final Watcher told) {
        durationNs = sleepsNs;
        watcher = told;
        saidBefore = Long.MAX_VALUE;
    }

    /** Returns whether the leader's planned pause begins now. Called after each duty cycle. */
    boolean begins(final SimulatedNode node, final long sent) {
        if (durationNs == 0 || node.sim().isHealed || !node.isLeader()) {
            durationNs = 0;
            return false;
        }
        if (sent <= saidBefore) {
            saidBefore = sent;
            return false;
        }
        node.stand(durationNs, false);
        watcher.onAsleep(node, durationNs);
        durationNs = 0;
        return true;
    }
}
