package io.quorate.peers.aeron;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** How the agents of Aeron Cluster share threads and media drivers. */
enum AeronThreadingLayout {
    /** Each agent has a thread. */
    THREADS("threads", false, false, 1),
    /**
     * One thread runs a media driver, and the archives and consensus modules of the members on it.
     * The client's thread runs a driver of the client's own.
     */
    ONE_THREAD("one-thread", true, true, 1),
    /**
     * The same for many commands at once: the driver, which receives one datagram of each channel
     * at a time, runs up to eight times in a cycle, and the client's thread runs none.
     */
    BATCHES("one-thread-batches", true, false, 8);

    private final String label;
    private final boolean isOneThread;
    private final boolean isClientInline;
    private final int driverRuns;

    AeronThreadingLayout(final String label, final boolean isOneThread,
            final boolean isClientInline, final int driverRuns) {
        this.label = label;
        this.isOneThread = isOneThread;
        this.isClientInline = isClientInline;
        this.driverRuns = driverRuns;
    }

    /** The layout of that name. */
    static AeronThreadingLayout of(final String label) {
        return Arrays.stream(values()).filter(layout -> layout.label.equals(label)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no layout '" + label + "'"));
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

    /** Whether the client has a media driver of its own that runs on the client's thread. */
    boolean isClientInline() {
        return isClientInline;
    }

    /** Returns how often, at most, the shared thread runs a busy media driver in one duty cycle. */
    int driverRuns() {
        return driverRuns;
    }
}
