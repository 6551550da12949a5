package io.quorate.internal.aeron.sockets;

import io.aeron.driver.CongestionControl;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticWindowCongestionControl;
import io.aeron.driver.media.UdpChannel;
import io.quorate.internal.aeron.sockets.IncomingStreams.NakTiming;
import java.util.BitSet;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * A sender that always has data unless it trickles, a link with a rate and a queue that drops at
 * its tail, and a receiver that uses {@link AdaptiveReceiverWindow} and {@link NakTiming} as
 * Aeron's driver does. All in virtual time; the way back has a delay, but no limit.
 */
final class VirtualLink {
    static final int LONGEST = 2 << 20;
    private static final long MS = 1_000_000;
    private static final int MTU = 1408;
    private static final long STACK_NS = 20_000;

    private record Event(long atNs, long order, boolean isAtReceiver, Runnable action) {
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::atNs).thenComparingLong(Event::order));
    private final AdaptiveReceiverWindow window =
            new AdaptiveReceiverWindow(new StaticWindowCongestionControl(0,
                    UdpChannel.parse("aeron:udp?endpoint=127.0.0.1:9100"), 0, 0, 8 * LONGEST, MTU,
                    null,
                    null, null, new MediaDriver.Context().initialWindowLength(LONGEST), null),
                    8 * LONGEST, MTU, () -> {});
    private final NakTiming repairs = new NakTiming();
    private final BitSet received = new BitSet();         // by the number of a datagram
    private final long queueBytes;
    private long delayNs;
    private SplittableRandom random = new SplittableRandom(0);
    private double lossRate;
    private boolean keepsRuns;
    private int datagram = MTU;
    private double mbits;
    private long nowNs;
    private long order;
    private long freeAtNs;                                // when the link's queue is empty
    private long pausedUntilNs;
    private int sent;
    private int offered = Integer.MAX_VALUE;              // datagrams that the sender has had
    private Runnable sendGranted = () -> {};
    private int complete;
    private int announced;                                // datagrams that a heartbeat told of
    private int gapAt = -1;
    private long reported;
    private int reportedWindow;

    private long sinceNs;
    private int completeSince;
    private int repeated;
    private int measurements;
    private long longestWaitNs;

    VirtualLink(final double mbits, final int queueKb, final int delayMs) {
        this.mbits = mbits;
        queueBytes = queueKb * 1000L;
        delayNs = delayMs * MS + STACK_NS;
        tick();
    }

    VirtualLink rate(final double nextMbits) {
        mbits = nextMbits;
        return this;
    }

    VirtualLink delay(final int nextMs) {
        delayNs = nextMs * MS + STACK_NS;
        return this;
    }

    /** Runs for that long; from now on the sender has only one new datagram in each interval. */
    VirtualLink trickle(final int everyMs, final int ms) {
        offered = Math.min(offered, Math.max(sent, 1));
        for (int passed = 0; passed < ms; passed += everyMs) {
            offered++;
            sendGranted.run();
            run(everyMs);
        }
        return this;
    }

    VirtualLink datagram(final int bytes) {
        datagram = bytes;
        return this;
    }

    /** Lets the link pass each run of datagrams on as a whole, as a shaper in the sender does. */
    VirtualLink keepingRuns() {
        keepsRuns = true;
        return this;
    }

    VirtualLink losing(final double share, final long seed) {
        lossRate = share;
        random = new SplittableRandom(seed);
        return this;
    }

    /** Runs for that long while the receiver reads nothing; it then reads all at once. */
    VirtualLink pauseReceiver(final int ms) {
        pausedUntilNs = nowNs + ms * MS;
        return run(ms);
    }

    VirtualLink run(final int ms) {
        final long endNs = nowNs + ms * MS;
        while (events.peek().atNs() <= endNs) {
            final Event event = events.remove();
            nowNs = event.atNs();
            if (event.isAtReceiver() && nowNs < pausedUntilNs) {
                events.add(new Event(pausedUntilNs, event.order(), true, event.action()));
            } else {
                event.action().run();
            }
        }
        nowNs = endNs;
        return this;
    }

    private void at(final long atNs, final boolean isAtReceiver, final Runnable action) {
        events.add(new Event(atNs, order++, isAtReceiver, action));
    }

    private void tick() {
        at(nowNs + IncomingStreams.REPAIR_CHECK_NS, true, () -> {
            track();
            tick();
        });
    }

    /** Puts a datagram into the link's queue, unless it is lost. */
    private void carry(final int bytes, final Runnable onArrival) {
        final long waitNs = Math.max(0, freeAtNs - nowNs);
        if (waitNs * mbits / 8_000 > queueBytes || random.nextDouble() < lossRate) {
            return;
        }
        longestWaitNs = Math.max(longestWaitNs, waitNs);
        freeAtNs = nowNs + waitNs + (long) (bytes * 8_000L / mbits);
        at(freeAtNs + delayNs, true, onArrival);
    }

    private void send(final int number, final int count) {
        carry(count * datagram, () -> {
            repeated += received.get(number, number + count).cardinality();
            received.set(number, number + count);
            track();
        });
    }

    /** Sends what the receiver has granted, and later a heartbeat that reveals a lost tail. */
    private void onStatus(final long grantedTo, final int granted) {
        sendGranted = () -> onStatus(grantedTo, granted);
        final long limit = Math.min(grantedTo, (long) offered * datagram);
        final int run = !keepsRuns ? 1 : Math.max(1, Math.min(SegmentingSender.RUN_BYTES_MAX,
                granted / BatchingSendEndpoint.RUNS_PER_WINDOW) / datagram);
        while ((sent + 1L) * datagram <= limit) {
            final int count = (int) Math.min(run, limit / datagram - sent);
            send(sent, count);
            sent += count;
        }
        final int last = sent - 1;
        at(nowNs + 100 * MS, false, () -> {
            if (last == sent - 1) {
                carry(32, () -> announced = Math.max(announced, last + 1));
            }
        });
    }

    /** One duty cycle of the receiver's driver. */
    private void track() {
        final long before = (long) complete * datagram;
        complete = received.nextClearBit(complete);
        final int highest = Math.max(announced, received.length());
        final boolean isNewGap = complete < highest && complete != gapAt;
        gapAt = complete < highest ? complete : -1;
        final long position = (long) complete * datagram;
        final int granted = CongestionControl.receiverWindowLength(window.onTrackRebuild(nowNs,
                position, reported, (long) highest * datagram, before, position, isNewGap));
        if (granted != reportedWindow || position > reported + granted / 4) {
            reported = position;
            reportedWindow = granted;
            at(nowNs + delayNs, false, () -> onStatus(position + granted, granted));
        }
        if (gapAt >= 0) {
            askFor(gapAt, received.length() > gapAt ? received.nextSetBit(gapAt) : highest);
        }
        if (window.shouldMeasureRtt(nowNs)) {
            measure(nowNs);
        }
    }

    private void askFor(final int from, final int to) {
        if (repairs.isDue(0, from, to - from, window.expectedRttNs(nowNs), nowNs)) {
            at(nowNs + delayNs, false, () -> {
                for (int number = from; number < to; number++) {
                    send(number, 1);
                }
            });
        }
    }

    private void measure(final long askedNs) {
        measurements++;
        window.onRttMeasurementSent(askedNs);
        at(askedNs + delayNs, false,
                () -> carry(40, () -> window.onRttMeasurement(nowNs, nowNs - askedNs, null)));
    }

    VirtualLink resetFigures() {
        sinceNs = nowNs;
        completeSince = complete;
        repeated = 0;
        measurements = 0;
        longestWaitNs = 0;
        return this;
    }

    int window() {
        return reportedWindow;
    }

    /** The share of the link's time in which it repeated new data. */
    double utilization() {
        return (complete - completeSince) * 8_000.0 * datagram / mbits / (nowNs - sinceNs);
    }

    /** Datagrams that arrived once more, as a share of the new ones. */
    double copies() {
        return (double) repeated / (complete - completeSince);
    }

    /** The longest time in the link's queue, which a heartbeat would have waited, too. */
    long longestWaitMs() {
        return longestWaitNs / MS;
    }

    int measurements() {
        return measurements;
    }

    @Override
    public String toString() {
        return "utilization " + utilization() + ", copies " + copies() + ", longest wait "
                + longestWaitMs() + " ms, window " + window();
    }
}
