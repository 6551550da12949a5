package io.quorate.transport.aeron.sockets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.transport.aeron.sockets.IncomingStreams.NewClientPacer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NewClientPacerTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private long nowNs = Long.MAX_VALUE - 500 * MS;      // the clock wraps around
    private final NewClientPacer pacer = new NewClientPacer(nowNs);

    /** Runs one cycle in which so many clients ask; returns how many are accepted. */
    private int cycle(final long afterNs, final int asking) {
        nowNs += afterNs;
        int accepted = 0;
        while (accepted < asking && pacer.hasRoom(nowNs)) {
            pacer.onAccepted(nowNs);
            accepted++;
        }
        return accepted;
    }

    private int cycles(final int count, final long apartNs, final int asking) {
        int accepted = 0;
        for (int i = 0; i < count; i++) {
            accepted += cycle(apartNs, asking);
        }
        return accepted;
    }

    @Test
    void clientsThatComeOneByOneNeverWait() {
        assertEquals(1_000, cycles(1_000, 10 * MS, 1));
    }

    @Test
    void ofACrowdSixtyFourAreAcceptedAtOnceAndThenAHundredASecond() {
        assertEquals(64, cycles(1_000, 1, 1_000));
        assertEquals(100, cycles(1_000, MS, 1_000));
    }

    @Test
    void aCycleAcceptsTwoHoweverLateItIs() {
        assertEquals(2, cycle(60_000 * MS, 1_000));
        assertEquals(2, cycle(60_000 * MS, 1_000));
    }

    @Test
    void aQuietTimeSavesUpNoMoreThanSixtyFour() {
        cycles(1_000, MS, 1_000);
        nowNs += 60_000 * MS;
        assertEquals(64, cycles(1_000, 1, 1_000));
    }
}
