package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.load.ClientTarget;
import java.util.List;

/**
 * Sends commands over the network, by a {@code QuorateClient} with a session. The client runs on
 * the thread that runs the rig and uses its media driver. A command crosses the network twice more
 * than by a {@link LeaderTarget}.
 */
final class NetworkTarget extends ClientTarget implements CommandTarget {
    private final ClusterRig rig;
    private final Member leader;

    NetworkTarget(final ClusterRig rig, final Member leader, final int window) {
        super(rig.client(), List.of(), window);
        this.rig = rig;
        this.leader = leader;
    }

    @Override
    public void turn() {
        rig.turn();
        rig.idle(client.doWork());
    }

    @Override
    public Member leader() {
        return leader;
    }

    @Override
    public String toString() {
        return rig.toString();
    }
}
