package io.quorate.tools.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SystemCallCounterTest {
    private static final String YIELD = "71    sched_yield()                     = 0";
    private static final String EMPTY_POLL = "71    epoll_wait(0x20, 0x7f90, 0x400, 0) = 0";
    private static final String POLL = "71    epoll_wait(0x20, 0x7f90, 0x400, 0) = 0x1";
    private static final String SLEEP = "71    epoll_wait(0x20, 0x7f90, 0x400, 0x14) = 0x1";

    private static long calls(final String... trace) {
        return SystemCallCounter.callsIn(List.of(trace));
    }

    @Test
    void aWaitCountsOnceWhetherTheThreadPollsOrSleeps() {
        assertEquals(1, calls(SLEEP));
        assertEquals(1, calls(YIELD, EMPTY_POLL, YIELD, POLL));
        assertEquals(1, calls(YIELD, EMPTY_POLL, YIELD, EMPTY_POLL, SLEEP));
    }

    @Test
    void callsThatFindNothingCountOutsideAWait() {
        assertEquals(3, calls(YIELD, POLL, EMPTY_POLL, "71    recvfrom(0xd, 0x7f90, 0xffe0, 0,"
                + " 0x7f91, 0x7f92) = -1 EAGAIN (Resource temporarily unavailable)"));
    }

    @Test
    void theYieldOfOneThreadHidesNoCallOfAnother() {
        assertEquals(1, calls(YIELD, "72    epoll_wait(0x21, 0x7f90, 0x400, 0) = 0"));
    }

    @Test
    void aCallOnTwoLinesCountsOnce() {
        assertEquals(1, calls("71    sched_yield( <unfinished ...>",
                "72    epoll_wait(0x21, 0x7f90, 0x400, 0x14 <unfinished ...>",
                "71    <... sched_yield resumed>)        = 0",
                "72    <... epoll_wait resumed>)         = 0x1", EMPTY_POLL));
    }

    @Test
    void signalsAndTheEndsOfThreadsAreNoCalls() {
        assertEquals(0, calls("71    --- SIGSEGV {si_signo=SIGSEGV, si_addr=NULL} ---",
                "72    +++ exited with 0 +++"));
    }
}
