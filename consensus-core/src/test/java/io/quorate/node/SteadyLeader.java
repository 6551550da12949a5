package io.quorate.node;

import io.quorate.Await;
import java.time.Duration;
import java.util.List;

/** Gives a test that is not about elections a leader that no pause of a thread deposes. */
public final class SteadyLeader {
    private static final Duration TIMEOUT = Await.TIMEOUT;

    private SteadyLeader() {}

    /** Sets an election timeout that no pause reaches. */
    public static NodeConfigBuilder configure(final NodeConfigBuilder config) {
        return config.electionTimeout(TIMEOUT, TIMEOUT.plusSeconds(1));
    }

    /** Elects the first of these new members at once, and waits until all follow it. */
    public static void elect(final List<RaftNode> nodes) {
        nodes.get(0).found().join();
        AwaitCluster.identity(nodes);
    }

    /** Closes the members. An interrupted caller waits only briefly for a successor. */
    public static void close(final List<RaftNode> nodes) {
        for (final RaftNode node : nodes) {
            Thread.currentThread().interrupt();
            node.close();
        }
        Thread.interrupted();
    }
}
