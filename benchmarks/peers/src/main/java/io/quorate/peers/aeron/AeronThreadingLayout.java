package io.quorate.peers.aeron;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** How the agents of Aeron Cluster share threads and media drivers. */
enum AeronThreadingLayout {
    /** Each agent has a thread. */
    THREADS("threads", false, false, Integer.MAX_VALUE),
    /**
     * One thread runs a media driver, and the archives and consensus modules of the members on it.
     * The client's thread runs a driver of the client's own. A driver runs again within a cycle
     * only after it has moved a full datagram.
     */
    ONE_THREAD("one-thread", true, true, 1024),
    /**
     * The same for many commands at once: the driver runs again within a cycle after any work, and
     * the client's thread runs none.
     */
    BATCHES("one-thread-batches", true, false, 1),
    /** Each agent has a thread, with Aeron's default idle strategy and terms of 64 MiB. */
    BACKOFF("threads-backoff", false, false, Integer.MAX_VALUE);

    private static final int DRIVER_RUNS_MAX = 64;

    private final String label;
    private final boolean isOneThread;
    private final boolean isClientInline;
    private final int workForAnotherRun;                 // the driver counts bytes as work

    AeronThreadingLayout(final String label, final boolean isOneThread,
            final boolean isClientInline, final int workForAnotherRun) {
        this.label = label;
        this.isOneThread = isOneThread;
        this.isClientInline = isClientInline;
        this.workForAnotherRun = workForAnotherRun;
    }

    /** The layout of that name. */
    static AeronThreadingLayout of(final String label) {
        return Arrays.stream(values()).filter(layout -> layout.label.equals(label)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown layout '" + label
                        + "'; choose from " + String.join(", ", labels(values()))));
    }

    static List<String> labels(final AeronThreadingLayout... layouts) {
        return Stream.of(layouts).map(AeronThreadingLayout::label).toList();
    }

    /** Returns the layout's name in tables. */
    String label() {
        return label;
    }

    /** Whether one thread runs a driver with all archives and consensus modules on it. */
    boolean isOneThread() {
        return isOneThread;
    }

    /** Returns what an agent's own thread does without work. */
    IdleStrategy newIdleStrategy() {
        return this == BACKOFF ? new BackoffIdleStrategy() : YieldingIdleStrategy.INSTANCE;
    }

    /** Whether the client has a media driver of its own that runs on the client's thread. */
    boolean isClientInline() {
        return isClientInline;
    }

    /**
     * Runs a media driver for one duty cycle, and returns its work count. Each run moves only one
     * datagram of each channel, so a busy driver runs several times.
     */
    int runDriver(final AgentInvoker driver) {
        int newWork = driver.invoke();
        int work = newWork;
        for (int runs = 1; runs < DRIVER_RUNS_MAX && newWork >= workForAnotherRun; runs++) {
            newWork = driver.invoke();
            work += newWork;
        }
        return work;
    }
}
