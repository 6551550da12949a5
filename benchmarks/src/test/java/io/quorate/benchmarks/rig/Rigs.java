package io.quorate.benchmarks.rig;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Clusters for tests: in memory, over loopback, in the test's own thread. */
public final class Rigs {
    private Rigs() {}

    /** Three members with timeouts of 50 to 100 ms, and what else is given as name, value, ... */
    public static ClusterRig launch(final String... more) {
        return ClusterRig.launch(config(more));
    }

    /** Starts the first election at once. The members would else wait for a timeout. */
    public static ClusterRig electAtOnce(final ClusterRig rig) {
        var _ = rig.member(1).node().found(Set.of());     // refused if a timeout came first
        return rig;
    }

    /** What such a cluster is made of. */
    public static RigConfig config(final String... more) {
        final Map<String, String> params = new TreeMap<>(Map.of("transport", "loopback",
                "storage", "memory", "durability", "memory"));
        for (int i = 0; i < more.length; i += 2) {
            params.put(more[i], more[i + 1]);
        }
        return RigConfig.of(params);
    }
}
