package io.quorate.peers.aeron;

import static io.aeron.driver.Configuration.DEFAULT_TIMER_INTERVAL_NS;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.quorate.peers.PeerConfig;
import io.quorate.results.Links;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.YieldingIdleStrategy;

/** The settings that the media drivers of all members and clients have. */
final class MediaDriverSettings {
    private static final int SOCKET_BYTES = 2 << 20;
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private MediaDriverSettings() {
    }

    /**
     * Returns the channel parameter for ingress, egress and log. With short datagrams the slower
     * follower lags by more than a term of 1 MiB, drops out of the log and has to join again.
     */
    static String termLength(final PeerConfig config) {
        return "term-length=" + (config.links() == Links.LOOPBACK_64K ? "1m" : "16m");
    }

    /**
     * Returns the settings of the members' driver, which has its own thread or shares one with all
     * other agents.
     */
    static MediaDriver.Context ofMembers(final PeerConfig config,
            final AeronThreadingLayout layout) {
        return context(config).threadingMode(
                layout.isOneThread() ? ThreadingMode.INVOKER : ThreadingMode.SHARED);
    }

    /** The settings of a media driver with its own thread, with fast timers for failover runs. */
    static MediaDriver.Context context(final PeerConfig config) {
        return new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnStart(true).dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(YieldingIdleStrategy.INSTANCE)
                .termBufferSparseFile(true)
                .performStorageChecks(false)
                .timerIntervalNs(config.keepsLog() ? TIMER_NS : DEFAULT_TIMER_INTERVAL_NS)
                .spiesSimulateConnection(true)
                .mtuLength(config.links().datagramBytes())
                .socketSndbufLength(SOCKET_BYTES).socketRcvbufLength(SOCKET_BYTES)
                .initialWindowLength(SOCKET_BYTES)
                .errorHandler(error -> {});
    }
}
