package io.quorate.internal.aeron.sockets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.CongestionControl;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticWindowCongestionControl;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.LogBufferDescriptor;
import org.agrona.BitUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The window and the repairs of one stream, on links in virtual time. */
class AdaptiveReceiverWindowTest {
    @ParameterizedTest(name = "{0} Mbit/s, a queue of {1} KB, {2} ms each way")
    @CsvSource({"20, 100, 0", "20, 100, 10", "20, 10000, 1", "2, 10000, 5", "100, 100, 1",
        "100, 2000, 40"})
    void aLinkIsKeptBusyWithDataAndItsQueueShort(final int mbits, final int queueKb,
            final int delayMs) {
        final VirtualLink link = new VirtualLink(mbits, queueKb, delayMs).run(3_000);
        link.resetFigures().run(3_000);

        assertTrue(link.utilization() > 0.8, link::toString);
        assertTrue(link.copies() < 0.05, link::toString);
        assertTrue(link.longestWaitMs() < 75 + delayMs, link::toString);
    }

    @ParameterizedTest(name = "{0} Mbit/s, {1} ms each way")
    @CsvSource({"2, 5", "20, 1", "20, 10", "100, 1"})
    void aQueueThatPassesRunsOfDatagramsAsAWholeStaysShortToo(final int mbits, final int delayMs) {
        final VirtualLink link = new VirtualLink(mbits, 10_000, delayMs).keepingRuns().run(3_000);
        link.resetFigures().run(3_000);

        assertTrue(link.utilization() > 0.8, link::toString);
        assertTrue(link.longestWaitMs() < 75 + delayMs, link::toString);
    }

    @ParameterizedTest(name = "{0} Mbit/s, a queue of {1} KB")
    @CsvSource({"0.3, 30", "0.3, 1000", "1, 30"})
    void aVerySlowLinkRecoversFromTheFirstWindowAndLetsHeartbeatsPass(final double mbits,
            final int queueKb) {
        final VirtualLink link = new VirtualLink(mbits, queueKb, 1).run(4_000);
        link.resetFigures().run(6_000);

        assertTrue(link.utilization() > 0.9, link::toString);
        assertTrue(link.copies() < 0.05, link::toString);
        assertTrue(link.longestWaitMs() < 250, link::toString);
    }

    @ParameterizedTest(name = "{0} ms each way at first, then {1}; a datagram of {2} B in {3} ms")
    @CsvSource({"150, 150, 128, 30", "0, 150, 160, 25", "0, 150, 128, 10", "0, 150, 1408, 20"})
    void steadyLightTrafficOnALongLinkIsNotTakenForAQueue(final int firstMs, final int delayMs,
            final int datagram, final int everyMs) {
        final VirtualLink link = new VirtualLink(100, 10_000, firstMs).datagram(datagram)
                .trickle(everyMs, 2_000).delay(delayMs).trickle(everyMs, 30_000);

        assertTrue(link.window() >= AdaptiveReceiverWindow.FIRST, link::toString);
    }

    @Test
    void aFastLinkGetsTheLongestWindowWithinMilliseconds() {
        assertEquals(VirtualLink.LONGEST, new VirtualLink(10_000, 10_000, 0).run(20).window());
    }

    @Test
    void aLinkThatBecomesSlowGetsAShortWindow() {
        final VirtualLink link = new VirtualLink(1_000, 10_000, 1).run(200);
        link.rate(20).run(4_000).resetFigures().run(1_000);
        assertTrue(link.longestWaitMs() < 40, link::toString);
    }

    @Test
    void aReceiverThatPausesIsNotTakenForASlowLink() {
        final VirtualLink link = new VirtualLink(1_000, 10_000, 0);
        for (int i = 0; i < 50; i++) {
            link.run(1).pauseReceiver(40);
        }
        assertEquals(VirtualLink.LONGEST, link.window());
    }

    @Test
    void aSlowLinkIsRecognizedByAReceiverThatSeldomRuns() {
        final VirtualLink link = new VirtualLink(2, 10_000, 1);
        for (int i = 0; i < 400; i++) {
            link.pauseReceiver(20);
        }
        assertTrue(link.window() <= AdaptiveReceiverWindow.FIRST && link.utilization() > 0.8,
                link::toString);
    }

    @Test
    void oneDatagramInAHundredIsLostAndSentAgainOnce() {
        final VirtualLink link = new VirtualLink(20, 100, 2).losing(0.01, 7).run(5_000);
        assertTrue(link.utilization() > 0.8, link::toString);
        assertTrue(link.copies() < 0.02, link::toString);
    }

    @Test
    void aLostMeasurementDoesNotDelayTheRepairsOfAFastLink() {
        final VirtualLink link = new VirtualLink(1_000, 10_000, 0).losing(0.01, 1).run(5_000);
        assertTrue(link.utilization() > 0.9, link::toString);
    }

    @Test
    void smallCommitsCauseNoMeasurementOnceTheWindowHasGrown() {
        final VirtualLink link = new VirtualLink(1_000, 10_000, 0).datagram(800).run(200);
        assertEquals(VirtualLink.LONGEST, link.window());
        assertEquals(0, link.resetFigures().run(1_100).measurements());
    }

    @Test
    void paddingNeverTakesTheSenderMoreThanHalfATermAhead() {
        final int term = 2 * AdaptiveReceiverWindow.FIRST;
        final int mtu = 1408;
        final int padding = LogBufferDescriptor.computeFragmentedFrameLength(term / 8, mtu - 32);
        final CongestionControl window = new AdaptiveReceiverWindow(
                new StaticWindowCongestionControl(0,
                        UdpChannel.parse("aeron:udp?endpoint=127.0.0.1:9100"), 0, 0, term, mtu,
                        null, null, null, new MediaDriver.Context(), null),
                term, mtu, () -> {});

        for (int at = 0; at < 2 * term; at += 32) {
            final int limit = at + CongestionControl.receiverWindowLength(
                    window.onTrackRebuild(0, at, at, at, at, at, false));
            final int termEnd = BitUtil.align(limit, term);
            final int ahead = (limit > termEnd - padding ? termEnd : limit) - at;

            assertTrue(ahead >= term / 3 && ahead <= term / 2, ahead + " ahead of " + at);
        }
    }
}
