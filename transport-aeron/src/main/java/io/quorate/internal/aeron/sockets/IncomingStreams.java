package io.quorate.internal.aeron.sockets;

import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticDelayGenerator;
import io.quorate.port.TransportException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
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
public final class IncomingStreams {
    /** How often the driver looks whether a gap must be asked for again. */
    static final long REPAIR_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int IP_AND_UDP = 28;                    // bytes of their headers

    private final NewClientPacer pacer = new NewClientPacer(System.nanoTime());
    private final List<Stream> held = new ArrayList<>();         // by a gap, for a while already
    private Collection<Runnable> fileTasks = List.of();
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
                errors.onError(new TransportException("dropped a message from "
                        + from.getHostString() + " that failed to arrive although short messages"
                        + " do; the network path probably drops large datagrams: check that every"
                        + " link and switch port carries packets of " + (mtu + IP_AND_UDP)
                        + " bytes, or lower the sender's transport.aeron.mtu"));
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
     * @param tasks       the files that the driver has yet to make or free, one in each cycle
     */
    public void attachTo(final MediaDriver.Context driver, final ClientFlowControl flowControl,
            final Collection<Runnable> tasks) {
        fileTasks = tasks;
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
                pacer.onOpened(clock.nanoTime());
            }
            return stream.window;
        });
    }

    /** Call it before each cycle of the driver. */
    void onCycle() {
        pacer.onCycle(fileTasks.size());
    }

    /** Whether the driver gets a request to open that stream. Only clients ever have to wait. */
    boolean accepts(final int streamId, final long nowNs) {
        return !clients.isOfClients(streamId) || pacer.admits(nowNs);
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

    /**
     * Tells when a gap in one incoming stream will never be filled, because the path drops long
     * datagrams. Aeron would ask for the repair for ever, and hold back everything behind it.
     *
     * <p>Only that time counts in which short frames of the stream arrive. So neither a link that
     * is cut nor a suspended process looks like such a path. Nor does a link that loses much: there
     * a datagram of full length arrives now and then, and one of many requests is answered.
     */
    static final class LastingGap {
        /**
         * For how long short frames must arrive and the repair must not, beyond two round trips.
         */
        static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(3);
        /** Every path carries a frame of this length. */
        static final int SHORT_FRAME = 512;
        /** How often the repair must have been asked for. */
        static final int REQUESTS_MIN = 20;
        private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(200);    // two heartbeats

        private final int mtu;
        private int termId;
        private int offset = -1;
        private long foundNs;
        private long heardNs;
        private long waitedNs;
        private int requests;

        /** For a stream whose longest frames have {@code mtu} bytes. */
        LastingGap(final int mtu) {
            this.mtu = mtu;
        }

        /** Records that the stream's first gap begins there; returns whether it has for a while. */
        boolean onGap(final int gapTermId, final int gapOffset, final long nowNs) {
            if (gapTermId != termId || gapOffset != offset) {
                termId = gapTermId;
                offset = gapOffset;
                foundNs = nowNs;
                heardNs = nowNs;
                waitedNs = 0;
                requests = 0;
            }
            return nowNs - foundNs > STEP_NS;
        }

        /** Records that the repair was asked for. */
        void onRequest() {
            requests++;
        }

        /** Records a frame that has arrived while the gap is open; returns whether to give up. */
        boolean onFrame(final int length, final long rttNs, final long nowNs) {
            if (length <= SHORT_FRAME) {
                waitedNs += Math.min(STEP_NS, nowNs - heardNs);
                heardNs = nowNs;
            } else if (length >= mtu) {
                waitedNs = 0;
            }
            return waitedNs > PATIENCE_NS + 2 * rttNs && requests >= REQUESTS_MIN;
        }
    }

    /**
     * Decides when the receiver of one stream asks for lost datagrams (Aeron's NAK): at once for a
     * new gap, and again only when nothing of it has come for more than a round trip.
     *
     * <p>Aeron alone asks again whenever a part of the gap is filled, whatever the round trip. A
     * slow link then carries each lost datagram many times.
     */
    static final class NakTiming {
        private static final long MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(5);
        private static final long WAIT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);

        private int termId;
        private int missingFrom;              // offsets in that term, of what was asked for
        private int missingTo;
        private long progressNs;              // when it was asked for, or a part of it arrived

        /** Whether to send a NAK for this gap now. If so, records the NAK as sent. */
        boolean isDue(final int gapTermId, final int offset, final int length, final long rttNs,
                final long nowNs) {
            final boolean wasAskedFor = gapTermId == termId && offset >= missingFrom
                    && offset < missingTo;
            if (wasAskedFor && offset > missingFrom) {
                missingFrom = offset;
                progressNs = nowNs;
            }
            if (wasAskedFor
                    && nowNs - progressNs < Math.min(WAIT_MAX_NS, rttNs + rttNs / 2 + MARGIN_NS)) {
                return false;
            }
            termId = gapTermId;
            missingFrom = offset;
            missingTo = offset + length;
            progressNs = nowNs;
            return true;
        }
    }

    /**
     * Limits how fast a media driver opens the streams of new clients: {@value #AT_ONCE} at once,
     * and then 100 a second. Each client costs two files, a socket and a handshake, which is some
     * milliseconds of a processor. One that is turned away costs nothing, and Aeron repeats its
     * request after 100 ms.
     *
     * <p>The driver opens one stream after the other, in {@value #CYCLES_PER_STREAM} cycles each.
     * So only {@value #WAITING_MAX} clients may wait there, or a member would wait behind a crowd.
     */
    static final class NewClientPacer {
        static final int AT_ONCE = 64;
        static final int WAITING_MAX = 8;
        static final int CYCLES_PER_STREAM = 3;
        static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

        private long paidUntilNs;                    // each opened stream adds an interval
        private int busyCycles;                      // until the driver has handled all requests

        NewClientPacer(final long nowNs) {
            paidUntilNs = nowNs;
        }

        /** Whether the driver may get a client's request now. If so, counts it as waiting. */
        boolean admits(final long nowNs) {
            if (paidUntilNs - nowNs > (AT_ONCE - 1) * INTERVAL_NS
                    || busyCycles > (WAITING_MAX - 1) * CYCLES_PER_STREAM) {
                return false;
            }
            busyCycles += CYCLES_PER_STREAM;
            return true;
        }

        /** No stream is opened while the files of many that have ended wait to be freed. */
        void onCycle(final int waitingFiles) {
            if (busyCycles > 0 && waitingFiles <= 1) {
                busyCycles--;
            }
        }

        /** Records a new stream. A request that repeats an earlier one opens none. */
        void onOpened(final long nowNs) {
            paidUntilNs = nowNs + Math.max(0, paidUntilNs - nowNs) + INTERVAL_NS;
        }
    }
}
