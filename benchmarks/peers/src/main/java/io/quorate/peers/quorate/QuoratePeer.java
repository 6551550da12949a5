package io.quorate.peers.quorate;

import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.rig.RigCustomizer;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Quorate's members, without a client. Under load they live in the caller's loop, and their media
 * driver has a thread of its own, as other systems use several cores too. Where logs are synced the
 * driver runs in the loop, since syncs want a core. For failovers each member has a thread, as a
 * pause of one loop would let the timeouts of all survivors run out together.
 */
abstract class QuoratePeer implements PeerCluster {
    final ClusterRig rig;
    private final Map<String, String> params;

    /**
     * Starts the members.
     *
     * @param transport by which members reach each other
     */
    QuoratePeer(final PeerSetup config, final String transport) {
        params = new TreeMap<>(params(config, transport));
        rig = ClusterRig.launch(RigConfig.of(params), new RigCustomizer() {
            @Override
            public boolean keepsLog() {
                return config.keepsLog();
            }
        });
    }

    private static Map<String, String> params(final PeerSetup config, final String transport) {
        final boolean isInMemory = config.durability() == Durability.MEMORY;
        final Map<String, String> params = new HashMap<>(Map.of(
                "heartbeat", config.heartbeatMs() + "ms",
                "election-timeout",
                config.electionTimeoutMs() + "ms.." + 2 * config.electionTimeoutMs() + "ms",
                "transport", transport,
                "storage", isInMemory ? "memory" : "mapped",
                "durability", config.durability().label(),
                "threading", config.keepsLog() ? "thread-per-node" : "inline",
                "payload", Integer.toString(config.payload()),
                "window", Integer.toString(config.window()),
                "dir", config.directory().toString()));
        params.put(Links.KEY, config.links().label());
        params.put(MemberSettings.LINK, hasLinks(config, transport) ? "tcp" : "none");
        if (!config.isSynced() && !config.keepsLog()) {
            params.put(MemberSettings.DRIVER, "shared");
        }
        return params;
    }

    /** Whether members use TCP liveness links, which only failover runs over UDP do. */
    private static boolean hasLinks(final PeerSetup config, final String transport) {
        return config.keepsLog() && transport.equals("aeron-udp");
    }

    @Override
    public final String describeSettings() {
        return "# parameters of the suite; the others have their defaults\n" + params.entrySet()
                .stream().map(Object::toString).collect(Collectors.joining("\n"));
    }

    @Override
    public final int leader() {
        final Member leader = rig.leader();
        return leader == null ? -1 : leader.id() - 1;
    }

    @Override
    public final void kill(final int node) {
        rig.crash(rig.members().get(node));
    }

    @Override
    public final void restart(final int node) {
        rig.restart(rig.members().get(node));
    }

    @Override
    public final long applied() {
        final Member leader = rig.leader();
        return leader == null ? 0 : leader.history().applied();
    }
}
