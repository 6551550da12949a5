package io.quorate.transport.aeron;

import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticDelayGenerator;
import io.quorate.port.TransportException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.collections.ArrayUtil;

/**
 * The streams that an embedded media driver receives, each with its {@link AdaptiveReceiverWindow}
 * and its {@link NakTiming}. It decides whether a new one is accepted, and gives up one with a
 * {@link LastingGap}. Only the thread that runs the driver uses it, but a waiting thread may call
 * {@link #hasGap}.
 */
final class IncomingStreams {
    /** How often the driver looks whether a gap must be asked for again. */
    static final long REPAIR_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int IP_AND_UDP = 28;                    // bytes of their headers

    private final NewClientPacer pacer = new NewClientPacer(System.nanoTime());
    private final List<Stream> held = new ArrayList<>();         // by a gap, for a while already
    private ClientFlowControl clients;
    private ErrorHandler errors;
    private long ignoredNs;                      // for a stream that was given up
    private volatile Stream[] streams = {};

    /** One Aeron image. */
    private final class Stream {
        private final int sessionId;
        private final int streamId;
        private final int mtu;
        private final AdaptiveReceiverWindow window;
        private final NakTiming repairs = new NakTiming();
        private final LastingGap gap;
        private boolean isHeld;
        private boolean isGivenUp;
        private long givenUpNs;

        Stream(final int sessionId, final int streamId, final CongestionControl limit,
                final int termLength, final int mtu) {
            this.sessionId = sessionId;
            this.streamId = streamId;
            this.mtu = mtu;
            gap = new LastingGap(mtu);
            window = new AdaptiveReceiverWindow(limit, termLength, mtu, this::remove);
        }

        private boolean isRepairDue(final int termId, final int offset, final int length,
                final long nowNs) {
            hold(gap.onGap(termId, offset, nowNs));
            final boolean isDue =
                    repairs.isDue(termId, offset, length, window.expectedRttNs(nowNs), nowNs);
            if (isDue) {
                gap.onRequest();
            }
            return isDue;
        }

        private void hold(final boolean isHeldNow) {
            if (isHeldNow && !isHeld) {
                held.add(this);
            } else if (isHeld && !isHeldNow) {
                held.remove(this);
            }
            isHeld = isHeldNow;
        }

        private boolean takesWhileHeld(final int length, final InetSocketAddress from,
                final long nowNs) {
            if (isGivenUp) {
                return false;
            }
            hold(window.hasGap());
            isGivenUp = isHeld && gap.onFrame(length, window.rttNs(), nowNs);
            if (isGivenUp) {
                givenUpNs = nowNs;
                errors.onError(new TransportException("a message from " + from.getHostString()
                        + " does not arrive although short ones do, so it is dropped. The path"
                        + " probably drops long datagrams: see that every link and switch port"
                        + " carries packets of " + (mtu + IP_AND_UDP) + " bytes, or lower the"
                        + " sender's transport.aeron.mtu"));
            }
            return !isGivenUp;
        }

        private void remove() {
            streams = ArrayUtil.remove(streams, this);
            hold(isGivenUp);             // else its sender would go on with a new image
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
        errors = driver.errorHandler();
        ignoredNs = 10 * driver.imageLivenessTimeoutNs();        // both ends time out, in turn
        final CongestionControlSupplier limits = flowControl.supplier();
        driver.unicastFeedbackDelayGenerator(new StaticDelayGenerator(0, REPAIR_CHECK_NS));
        driver.congestControlSupplier((registrationId, channel, streamId, sessionId, termLength,
                mtu, control, source, clock, context, counters) -> {
            final Stream stream = new Stream(sessionId, streamId, limits.newInstance(registrationId,
                    channel, streamId, sessionId, termLength, mtu, control, source, clock, context,
                    counters), termLength, mtu);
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
                return !stream.isGivenUp && stream.isRepairDue(termId, offset, length, nowNs);
            }
        }
        return true;
    }

    /**
     * Whether the driver should get this data frame or heartbeat. It gets none of a stream that was
     * given up, so that stream ends as if its link were cut, and the sender connects anew.
     */
    boolean takes(final int sessionId, final int streamId, final int length,
            final InetSocketAddress from, final long nowNs) {
        for (int i = held.size() - 1; i >= 0; i--) {
            final Stream stream = held.get(i);
            if (stream.isGivenUp && nowNs - stream.givenUpNs > ignoredNs) {
                stream.hold(false);
            } else if (stream.sessionId == sessionId && stream.streamId == streamId) {
                return stream.takesWhileHeld(length, from, nowNs);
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
