package io.quorate.peers.zookeeper;

import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.peers.adapter.Timeouts;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.Version;

/**
 * The configuration of an ensemble.
 *
 * @param endpoints {@value #PORTS} for each server: for clients, for followers and for elections
 * @param hasReads  whether clients also read, which the tuning for writes would delay
 */
public record ZooKeeperSettings(PeerSetup config, List<String> endpoints, boolean hasReads) {
    /** The timeouts that a user can replace. */
    public static final Timeouts TIMEOUTS =
            new Timeouts("zookeeper", ZooKeeperSettings::advisedTimeouts);

    /** Lines of {@code zoo.cfg} that turn off the work and the limits that no comparison needs. */
    public static final String TUNING = """
            admin.enableServer=false
            digest.enabled=false
            globalOutstandingLimit=100000
            maxClientCnxns=0
            metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider
            skipACL=yes
            snapCount=10000000
            snapSizeLimitInKb=-1
            """;

    static final int PORTS = 3;

    private static final int PATIENT_HEARTBEAT_MS = 1_000;
    private static final int PATIENT_TIMEOUT_MS = 10_000;

    /**
     * A leader pings every half tick, and followers give it up after {@code syncLimit} ticks. At
     * ten heartbeats the limits are those of {@code zoo_sample.cfg}. A client leaves a silent
     * server after two thirds of its session's timeout, so that is the common timeout. A session
     * lasts 750 ms at least, because a client has only a third of that to connect.
     */
    private static Map<String, String> advisedTimeouts(final int heartbeatMs, final int timeoutMs) {
        final int tickMs = 2 * heartbeatMs;
        final int syncLimit = Math.max(2, timeoutMs / tickMs);
        final Map<String, String> timeouts = new LinkedHashMap<>();
        timeouts.put("tickTime", Integer.toString(tickMs));
        timeouts.put("syncLimit", Integer.toString(syncLimit));
        timeouts.put("initLimit", Integer.toString(2 * syncLimit));
        timeouts.put("maxSessionTimeout", Integer.toString(Math.max(750, timeoutMs * 3 / 2)));
        // A server that hears nobody asks again after twice as long: by default up to a minute.
        timeouts.put("fastleader.maxNotificationInterval", "1000");
        return timeouts;
    }

    private Map<String, String> timeouts() {
        return config.keepsLog() ? TIMEOUTS.of(config)
                : advisedTimeouts(PATIENT_HEARTBEAT_MS, PATIENT_TIMEOUT_MS);
    }

    /**
     * Returns the session timeout that clients ask for. It must not exceed what they are granted,
     * because a new client waits a third of it for each server that is silent.
     */
    int sessionMs() {
        return Integer.parseInt(timeouts().get("maxSessionTimeout"));
    }

    /** Returns a server's {@code zoo.cfg}, in which unknown keys become system properties. */
    String file(final int node, final Path data) {
        final Map<String, String> all = new TreeMap<>(timeouts());
        all.put("forceSync", config.isSynced() ? "yes" : "no");
        if (!hasReads) {
            all.put("commitProcessor.numWorkerThreads", "0");
        }
        // Reads wait for a batch. Its documentation suggests the number of servers as the size.
        all.put("commitProcessor.maxCommitBatchSize",
                Integer.toString(hasReads ? PeerCluster.NODES : 1000));
        all.put("clientPortAddress", config.host(node).address());
        all.put("dataDir", data.toString().replace("\\", "\\\\"));
        all.put("clientPort", port(endpoints.get(node * PORTS)));
        for (int server = 0; server < PeerCluster.NODES; server++) {
            all.put("server." + (server + 1), endpoints.get(server * PORTS + 1) + ":"
                    + port(endpoints.get(server * PORTS + 2)));
        }
        final StringBuilder text = new StringBuilder(TUNING);
        all.forEach((key, value) -> text.append(key + "=" + value + "\n"));
        return text.toString();
    }

    private static String port(final String endpoint) {
        return endpoint.substring(endpoint.lastIndexOf(':') + 1);
    }

    /** Returns the address at which a server accepts clients. */
    String forClients(final int node) {
        return endpoints.get(node * PORTS);
    }

    /** See {@link PeerCluster#describeSettings}. */
    String describe() {
        return "version = " + Version.getVersion()
                + "\n\n# zoo.cfg; other keys have their defaults\n" + file(0, config.directory(0));
    }
}
