package io.quorate.internal.aeron.driver;

import io.aeron.Aeron;
import org.agrona.concurrent.AgentInvoker;

/**
 * Decides when polling a transport also runs its Aeron client and the invoked media driver, which
 * all transports of a loop may share. Each run costs system calls, so a poll runs the driver only
 * if
 * <ul>
 * <li>no other transport has run it since the last poll of this one,
 * <li>much data is on its way, or more than one datagram for this transport, or
 * <li>the poll received nothing and messages wait to be sent.
 * </ul>
 * One run delivers one datagram to each receiver. Where two wait for a leader, the second comes
 * with the next run: the first has completed its majority.
 */
public final class DriverInvocationPolicy {
    private static final int NEWS_MAX = 100;
    private static final int POLLS_PER_CHECK = 4;         // between two checks of the driver's news
    private static final long SLOW_NS = 10_000_000;       // between two checks without a wait
    private static final int SLOW_RUNS_MAX = 32;

    private final DriverHandle driver;
    private final DriverRunner runner;
    private final AgentInvoker client;
    private final int receiver;
    private long seenRuns;
    private boolean isFresh;
    private int polls;                                    // since the last check
    private boolean isCheckDue;
    private boolean hasAwaited;                           // since the last check
    private long checkedNs;
    private boolean isRefused;        // the newest message was refused: it will be resent soon

    /** For the transport of that member, or of a client (0). */
    public DriverInvocationPolicy(final DriverHandle driver, final Aeron aeron,
            final int receiver) {
        this.receiver = receiver;
        this.driver = driver;
        runner = driver.runner();
        client = aeron.conductorAgentInvoker();
        seenRuns = runner.runs();
    }

    /**
     * Runs the driver before a poll, if it has not run lately or data waits; returns the work done.
     */
    public int beforePoll() {
        polls = (polls + 1) % POLLS_PER_CHECK;
        isCheckDue = polls == 0;
        final boolean isDue = runner.runs() == seenRuns && !isFresh || runner.isBusy()
                || runner.pending(receiver) > 1;
        final long nowNs = runner.nanoTime();
        final int work = isDue ? runDriver(nowNs) : skip();
        return work + (isCheckDue ? catchUpIfSlow(nowNs) + runClient() : 0);
    }

    /**
     * Lets a thread that polls seldom do all that waits, and check again in its next poll. A run of
     * the driver takes one command, so they would queue up for longer than an attempt to connect
     * lasts, and each new attempt would add more.
     */
    private int catchUpIfSlow(final long nowNs) {
        final boolean isSlow = !hasAwaited && nowNs - checkedNs > SLOW_NS;
        checkedNs = nowNs;
        hasAwaited = false;
        int runs = 0;
        if (isSlow) {
            polls = POLLS_PER_CHECK - 1;
            while (runs < SLOW_RUNS_MAX && runner.hasTimeLeft(nowNs) && runDriver(nowNs) > 0) {
                runs++;
            }
            checkedNs = runner.nanoTime();       // else this would make the next poll a slow one
        }
        return runs;
    }

    /** Whether this poll should also run the occasional checks of state that seldom changes. */
    public boolean isCheckDue() {
        return isCheckDue;
    }

    /**
     * Sends the queued messages after a poll that received nothing. Returns the work done; 0 means
     * that polling again would not help.
     */
    public int afterEmptyPoll() {
        if (runner.hasToSend() && runner.isInvoked() && !driver.selector().hasOneClient()) {
            return runDriver(runner.nanoTime());
        }
        flush();
        return 0;
    }

    /** Sends the queued messages; see {@link DriverRunner#send}. */
    public void flush() {
        if (runner.hasToSend() && (!runner.isInvoked() || driver.selector().hasOneClient())) {
            runner.send();
            seenRuns = runner.runs();
        }
    }

    /**
     * Records that a message for member {@code to} was accepted, or refused for now; returns
     * {@code isTaken}.
     */
    public boolean sent(final int to, final boolean isTaken) {
        runner.onOffered(to);
        isRefused |= !isTaken;
        return isTaken;
    }

    /** Records that a poll has read that many fragments; returns {@code fragments}. */
    public int read(final int fragments) {
        if (fragments > 0) {
            runner.onRead();
        }
        return fragments;
    }

    /** Waits for messages; the next poll runs the driver. False if it can't wait. */
    public boolean await(final long timeoutNs) {
        if (isRefused) {
            isRefused = false;
            return false;
        }
        if (!runner.isSettled() || runner.hasToSend()) {
            runner.send();                       // else it would wait for the next message
        }
        final boolean isIdle = !runner.hasToSend() && !runner.isBusy();
        final boolean hasWaited = driver.await(isIdle ? timeoutNs : 0);
        isFresh = false;
        seenRuns = runner.runs();
        polls = POLLS_PER_CHECK - 1;
        hasAwaited = true;
        return hasWaited;
    }

    private int runDriver(final long startNs) {
        int work = 0;
        int moved;
        do {
            moved = runner.run();                          // 0 while another thread runs it
            work += moved;
            // Else datagrams would queue up in a socket.
        } while (moved > 0 && runner.pending(receiver) > 1 && runner.hasTimeLeft(startNs));
        seenRuns = runner.runs();
        isFresh = true;
        return work;
    }

    private int skip() {
        isFresh = runner.runs() != seenRuns;
        seenRuns = runner.runs();
        return 0;
    }

    /**
     * Runs the Aeron client to handle the driver's pending events, which the driver broadcasts to
     * all clients.
     */
    private int runClient() {
        int news = 0;
        while (client.invoke() > 0 && news < NEWS_MAX) {
            news++;
        }
        return news;
    }
}
