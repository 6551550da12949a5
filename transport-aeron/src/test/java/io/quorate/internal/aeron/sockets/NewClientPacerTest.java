package io.quorate.internal.aeron.sockets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.aeron.sockets.IncomingStreams.NewClientPacer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NewClientPacerTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private long nowNs = Long.MAX_VALUE - 500 * MS;      // the clock wraps around
    private int waitingFiles;
    private final NewClientPacer pacer = new NewClientPacer(nowNs);

    /** Runs one cycle in which so many clients ask; returns how many are accepted. */
    private int cycle(final long afterNs, final int asking) {
        nowNs += afterNs;
        pacer.onCycle(waitingFiles);
        int accepted = 0;
        while (accepted < asking && pacer.admits(nowNs)) {
            pacer.onOpened(nowNs);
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
        for (int client = 0; client < 1_000; client++) {
            assertEquals(1, cycle(10 * MS, 1));
            cycles(2, 0, 0);                             // in which its stream is opened
        }
    }

    @Test
    void ofACrowdSixtyFourAreAcceptedAtOnceAndThenAHundredASecond() {
        assertEquals(64, cycles(1_000, 1, 1_000));
        assertEquals(100, cycles(1_000, MS, 1_000));
    }

    @Test
    void eightMayWaitAndThenOneMoreForEachThatTheDriverHasOpened() {
        assertEquals(8, cycle(60_000 * MS, 1_000));
        assertEquals(0, cycles(2, 60_000 * MS, 1_000));
        assertEquals(1, cycle(60_000 * MS, 1_000));
    }

    @Test
    void noMoreThanEightWaitWhileTheDriverFreesTheFilesOfEndedStreams() {
        waitingFiles = 1_000;
        assertEquals(8, cycles(1_000, MS, 1_000));
        waitingFiles = 0;
        assertEquals(10, cycles(30, MS, 1_000));
    }

    @Test
    void aQuietTimeSavesUpNoMoreThanSixtyFour() {
        cycles(1_000, MS, 1_000);
        nowNs += 60_000 * MS;
        assertEquals(64, cycles(1_000, 1, 1_000));
    }
}
