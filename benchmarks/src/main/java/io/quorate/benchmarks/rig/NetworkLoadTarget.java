package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.load.ClientTarget;
import java.util.List;

/**
 * Sends commands over the network, by a {@code QuorateClient} with a session. The client runs on
 * the thread that runs the rig and uses its media driver. A command crosses the network twice more
 * than by a {@link MemberLoadTarget}.
 */
public final class NetworkLoadTarget extends ClientTarget {
    private final ClusterRig rig;

    /** A target for so many commands at a time, to a rig that has a leader. */
    public NetworkLoadTarget(final ClusterRig rig, final int window) {
        super(rig.client(), List.of(), window);
        this.rig = rig;
    }

    @Override
    public void turn() {
        rig.turn();
        rig.idle(client.doWork());
    }

    @Override
    public String toString() {
        return rig.toString();
    }
}
