package io.quorate.peers.aeron;

import static io.aeron.driver.Configuration.DEFAULT_TIMER_INTERVAL_NS;

import io.aeron.cluster.ConsensusModule.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.quorate.benchmarks.process.Host;
import io.quorate.internal.aeron.driver.AeronDirectory;
import io.quorate.internal.aeron.driver.DriverSettings;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.peers.adapter.Timeouts;
import io.quorate.results.Links;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The cluster's timeouts, and the settings that the media drivers of members and clients have. */
public final class AeronSettings {
    /** The timeouts that a user can replace. */
    public static final Timeouts TIMEOUTS =
            new Timeouts("aeron-cluster", AeronSettings::advisedTimeouts);

    private static final int BALLOT_MIN_MS = 100;
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private AeronSettings() {
    }

    /**
     * Returns system properties for a member. Aeron's documentation gives defaults and no rule for
     * other heartbeats. A ballot always waits its whole timeout for a member that is gone, so it is
     * as short as it can be: a new channel may need 100 ms to connect. Its status interval is a
     * tenth of that, as by default.
     */
    private static Map<String, String> advisedTimeouts(final int heartbeatMs, final int timeoutMs) {
        final int ballotMs = Math.max(BALLOT_MIN_MS, timeoutMs / 5);
        final Map<String, String> timeouts = new LinkedHashMap<>();
        timeouts.put(Configuration.LEADER_HEARTBEAT_INTERVAL_PROP_NAME, heartbeatMs + "ms");
        timeouts.put(Configuration.LEADER_HEARTBEAT_TIMEOUT_PROP_NAME, timeoutMs + "ms");
        timeouts.put(Configuration.ELECTION_TIMEOUT_PROP_NAME, ballotMs + "ms");
        timeouts.put(Configuration.ELECTION_STATUS_INTERVAL_PROP_NAME, ballotMs / 10 + "ms");
        timeouts.put(Configuration.SESSION_TIMEOUT_PROP_NAME, "60s");
        return timeouts;
    }

    /**
     * Returns the channel parameter for ingress, egress and log. With short datagrams the slower
     * follower lags by more than a term of 1 MiB, drops out of the log and has to join again.
     */
    static String termLength(final PeerSetup config, final AeronThreadingLayout layout) {
        return "term-length=" + (config.links() == Links.LOOPBACK_64K ? "1m"
                : layout == AeronThreadingLayout.BACKOFF ? "64m" : "16m");
    }

    /**
     * Returns whether the pages of term buffers are allocated and mapped before their first use, as
     * in Aeron's {@code low-latency.properties}. Failovers keep sparse files, because the driver
     * creates new buffers during an election, and does nothing else meanwhile.
     */
    static boolean touchesPagesAhead(final PeerSetup config) {
        return !config.keepsLog();
    }

    /** Names a new directory for a driver on a host, by the same rule as for Quorate's drivers. */
    static Path newDriverDirectory(final Host host) {
        return host.call(() -> Path.of(AeronDirectory.unused()));
    }

    /**
     * Returns the settings of the members' driver, which has its own thread or shares one with all
     * other agents.
     */
    static MediaDriver.Context ofMembers(final PeerSetup config,
            final AeronThreadingLayout layout, final Path directory) {
        return context(config, layout, directory).threadingMode(
                layout.isOneThread() ? ThreadingMode.INVOKER : ThreadingMode.SHARED);
    }

    /** The settings of a media driver with its own thread, with fast timers for failover runs. */
    static MediaDriver.Context context(final PeerSetup config, final AeronThreadingLayout layout,
            final Path directory) {
        final int socketBytes = DriverSettings.grantedBuffer();
        return new MediaDriver.Context()
                .aeronDirectoryName(directory.toString())
                .dirDeleteOnStart(true).dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(layout.newIdleStrategy())
                .termBufferSparseFile(!touchesPagesAhead(config))
                .performStorageChecks(false)
                .timerIntervalNs(config.keepsLog() ? TIMER_NS : DEFAULT_TIMER_INTERVAL_NS)
                .spiesSimulateConnection(true)
                .mtuLength(config.links().datagramBytes())
                .socketSndbufLength(socketBytes).socketRcvbufLength(socketBytes)
                .initialWindowLength(socketBytes)
                .errorHandler(error -> {});
    }
}
