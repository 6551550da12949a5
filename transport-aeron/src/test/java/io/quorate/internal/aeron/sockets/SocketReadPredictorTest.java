package io.quorate.internal.aeron.sockets;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.aeron.sockets.DriverSocketWaiter.SocketReadPredictor;
import org.junit.jupiter.api.Test;

/** A read is left out only if it would find nothing, or for a moment. */
class SocketReadPredictorTest {
    private static final long START_NS = 1_000_000_000_000L;
    private static final long SOON_NS = START_NS + SocketReadPredictor.EMPTY_NS / 2;
    private static final long LATER_NS = START_NS + SocketReadPredictor.EMPTY_NS;
    private static final long QUIET_NS = START_NS + SocketReadPredictor.QUIET_NS;
    private static final long LAST_WAIT = 7;

    private final SocketReadPredictor data = new SocketReadPredictor(true);
    private final SocketReadPredictor status = new SocketReadPredictor(false);

    @Test
    void aSocketThatWasNeverReadIsRead() {
        assertFalse(data.isEmpty(START_NS, false));
        assertFalse(data.hasDatagram(0));
    }

    @Test
    void anEmptySocketIsLeftOutForAWhile() {
        data.onEmpty(START_NS);
        assertTrue(data.isEmpty(LATER_NS, false));
        assertFalse(data.isEmpty(QUIET_NS, false));
    }

    @Test
    void aStatusSocketIsReadSeldomUntilMuchDataHasLeftThroughIt() {
        status.onEmpty(START_NS);
        status.onWritten(SocketReadPredictor.FEW_BYTES - 1);
        assertTrue(status.isEmpty(QUIET_NS, true));
        assertFalse(status.isEmpty(QUIET_NS, false), "no wait would tell of a datagram");
        assertFalse(status.isEmpty(START_NS + SocketReadPredictor.CALM_NS, true));
        status.onWritten(1);
        assertFalse(status.isEmpty(QUIET_NS, true));
    }

    @Test
    void everyDatagramThatThisDriverHasSentIsRead() {
        data.onEmpty(START_NS);
        data.onSent(START_NS);
        data.onSent(START_NS);
        assertTrue(data.hasDatagram(LAST_WAIT));
        data.onReceived(START_NS);
        assertTrue(data.hasDatagram(LAST_WAIT));
        data.onReceived(START_NS);
        assertFalse(data.hasDatagram(LAST_WAIT));
        assertTrue(data.isEmpty(SOON_NS, false));
    }

    @Test
    void aLostDatagramIsNotExpectedForEver() {
        data.onSent(START_NS);
        data.onEmpty(SOON_NS);
        assertTrue(data.hasDatagram(LAST_WAIT));     // it may be late
        data.onEmpty(LATER_NS);
        assertFalse(data.hasDatagram(LAST_WAIT));
    }

    @Test
    void aSocketToWhichAnotherDriverSendsIsAlwaysRead() {
        data.onReceived(START_NS);
        data.onEmpty(START_NS);
        assertFalse(data.isEmpty(SOON_NS, false));

        final long silentNs = START_NS + SocketReadPredictor.SENDER_NS;
        data.onEmpty(silentNs);
        assertTrue(data.isEmpty(silentNs + 1, false));
    }

    @Test
    void aThreadThatWaitsForItsSocketsNeedNotReadThemAllTheTime() {
        data.onReceived(START_NS);
        data.onEmpty(START_NS);
        assertTrue(data.isEmpty(SOON_NS, true));
        assertFalse(data.isEmpty(LATER_NS, true));
    }

    @Test
    void statusMessagesOfOtherDriversMayWaitForAWhile() {
        status.onReceived(START_NS);
        status.onEmpty(START_NS);
        assertTrue(status.isEmpty(LATER_NS, false));
    }

    @Test
    void whatTheLastWaitHasFoundIsRead() {
        data.onReadable(LAST_WAIT);
        assertTrue(data.hasDatagram(LAST_WAIT));
        assertFalse(data.hasDatagram(LAST_WAIT + 1));
        data.onEmpty(START_NS);
        assertFalse(data.hasDatagram(LAST_WAIT));
    }
}
