package io.quorate.peers.aeron;

import static io.aeron.driver.Configuration.DEFAULT_TIMER_INTERVAL_NS;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.quorate.peers.PeerConfig;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.YieldingIdleStrategy;

/** The settings that the media drivers of all members and clients have. */
final class MediaDriverSettings {
    private static final int MTU = 65_504;
    private static final int SOCKET_BYTES = 2 << 20;
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private MediaDriverSettings() {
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
                .mtuLength(MTU)
                .socketSndbufLength(SOCKET_BYTES).socketRcvbufLength(SOCKET_BYTES)
                .initialWindowLength(SOCKET_BYTES)
                .errorHandler(error -> {});
    }
}
