package io.quorate.transport.aeron;

import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticDelayGenerator;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.ArrayUtil;

/**
 * The streams that an embedded media driver receives, each with its {@link AdaptiveReceiverWindow}
 * and its {@link NakTiming}. It decides whether a new one is accepted. Only the thread that runs
 * the driver uses it, but a waiting thread may call {@link #hasGap}.
 */
final class IncomingStreams {
    /** How often the driver looks whether a gap must be asked for again. */
    static final long REPAIR_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final NewClientPacer pacer = new NewClientPacer(System.nanoTime());
    private ClientFlowControl clients;
    private volatile Stream[] streams = {};

    /** One Aeron image. */
    private final class Stream {
        private final int sessionId;
        private final int streamId;
        private final AdaptiveReceiverWindow window;
        private final NakTiming repairs = new NakTiming();

        Stream(final int sessionId, final int streamId, final CongestionControl limit,
                final int mtu) {
            this.sessionId = sessionId;
            this.streamId = streamId;
            window = new AdaptiveReceiverWindow(limit, mtu, this::remove);
        }

        private void remove() {
            streams = ArrayUtil.remove(streams, this);
        }
    }

    /**
     * Makes {@code driver} create its receiver windows here, and report a gap in the cycle that
     * finds it. Call it before the driver starts.
     *
     * @param flowControl knows the streams of clients, and gives each stream its longest window
     */
    void attachTo(final MediaDriver.Context driver, final ClientFlowControl flowControl) {
        clients = flowControl;
        final CongestionControlSupplier limits = flowControl.supplier();
        driver.unicastFeedbackDelayGenerator(new StaticDelayGenerator(0, REPAIR_CHECK_NS));
        driver.congestControlSupplier((registrationId, channel, streamId, sessionId, termLength,
                mtu, control, source, clock, context, counters) -> {
            final Stream stream = new Stream(sessionId, streamId, limits.newInstance(registrationId,
                    channel, streamId, sessionId, termLength, mtu, control, source, clock, context,
                    counters), mtu);
            streams = ArrayUtil.add(streams, stream);
            if (clients.isOfClients(streamId)) {
                pacer.onAccepted(clock.nanoTime());
            }
            return stream.window;
        });
    }

    /** Whether a new sender may open that stream now. Only clients ever have to wait. */
    boolean accepts(final int streamId, final long nowNs) {
        return pacer.hasRoom(nowNs) || !clients.isOfClients(streamId);
    }

    int count() {
        return streams.length;
    }

    /** Whether the driver should send a NAK for this gap now. */
    boolean isRepairDue(final int sessionId, final int streamId, final int termId, final int offset,
            final int length, final long nowNs) {
        for (int i = streams.length - 1; i >= 0; i--) {   // an older one of that id has ended
            final Stream stream = streams[i];
            if (stream.sessionId == sessionId && stream.streamId == streamId) {
                return stream.repairs.isDue(termId, offset, length, stream.window.rttNs(), nowNs);
            }
        }
        return true;
    }

    /** Whether any stream waits for a lost datagram. */
    boolean hasGap() {
        for (final Stream stream : streams) {
            if (stream.window.hasGap()) {
                return true;
            }
        }
        return false;
    }
}
