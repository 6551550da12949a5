package io.quorate.node;

import io.quorate.Await;
import java.util.List;

/** Waits for a state of a whole cluster. */
public final class AwaitCluster {
    private AwaitCluster() {}

    /**
     * Waits until all members of a new cluster know its identity to be committed. A first write can
     * come before that, and a member that is recovered without it founds another cluster.
     */
    public static void identity(final List<RaftNode> nodes) {
        Await.until("the cluster's identity", () -> nodes.stream().allMatch(node -> {
            final long index = node.counters().get(NodeCounter.CONFIGURATION_INDEX);
            return index > 0 && node.counters().get(NodeCounter.COMMIT_INDEX) >= index;
        }));
    }
}
