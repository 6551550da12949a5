package io.quorate.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Tells a client when to replace a publication that is not connected. Aeron itself asks the member
 * ten times a second, so a new publication helps only where it needs another socket. Each costs a
 * file, and a crowded member lets clients wait for seconds: so the waits double, up to 4 s.
 */
final class ConnectRetryTimer {
    private static final long FIRST_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(4);

    private long waitNs = FIRST_NS;
    private long startNs;

    /** Starts the wait; call it again when the driver has made the publication. */
    void start(final long nowNs) {
        startNs = nowNs;
    }

    /** Whether the wait is over. If so, the next one is longer. */
    boolean expire(final long nowNs) {
        if (nowNs - startNs <= waitNs) {
            return false;
        }
        waitNs = Math.min(2 * waitNs, LONGEST_NS);
        return true;
    }

    void onConnected() {
        waitNs = FIRST_NS;
    }
}
