package io.quorate.transport.aeron;

import io.quorate.internal.aeron.streams.AeronResources;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.port.TransportException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;

/**
 * Holds a transport's connections and reopens them after their media driver or Aeron client was
 * lost: at once, then every {@value #RETRY_MS} ms until it succeeds or a timeout is over. For one
 * thread.
 */
final class ConnectionReopener<C extends AeronResources> {
    private static final int RETRY_MS = 500;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(RETRY_MS);

    private final Supplier<C> opener;
    private final long timeoutNs;
    private final ErrorHandler errors;
    private final NanoClock clock;
    private volatile C current;                          // threads that wake the owner read it, too
    private String reason;
    private long lostAtNs;
    private long triedAtNs;

    /**
     * Opens the connections for the first time.
     *
     * @param opener     opens them, or throws
     * @param timeoutNs how long to retry after a loss
     * @param errors     counts and logs each loss and each attempt that fails
     */
    ConnectionReopener(final Supplier<C> opener, final long timeoutNs, final ErrorHandler errors,
            final NanoClock clock) {
        this.opener = opener;
        this.timeoutNs = timeoutNs;
        this.errors = errors;
        this.clock = clock;
        current = Uninterrupted.get(opener);
        triedAtNs = clock.nanoTime();
    }

    /** The open connections; null while they are lost. Does not reopen them. */
    C current() {
        return current;
    }

    /**
     * The connections, reopened if they were lost and the next attempt is due.
     *
     * @return null while they cannot be opened
     * @throws TransportException after the timeout, with the reason of the loss
     */
    C renewed() {
        return current != null && !current.isLost() ? current : renew(clock.nanoTime());
    }

    private C renew(final long nowNs) {
        if (current != null) {
            lose(nowNs);
        }
        if (nowNs - triedAtNs < RETRY_NS) {
            return null;
        }
        triedAtNs = nowNs;
        try {
            current = opener.get();
        } catch (final Exception failure) {      // Aeron also throws undeclared checked ones
            errors.onError(failure);
            if (nowNs - lostAtNs >= timeoutNs) {
                throw new TransportException(reason + "; check that the driver is running and is"
                        + " not starved of CPU time, then restart this node", failure);
            }
        }
        return current;
    }

    private void lose(final long nowNs) {
        lostAtNs = nowNs;
        reason = current.whyLost();
        errors.onError(new TransportException(reason + "; reconnecting"));
        final C lost = current;
        current = null;
        try {
            lost.close();
        } catch (final RuntimeException failure) {
            errors.onError(failure);
        }
    }

    /** Closes what is open. */
    void close() {
        if (current != null) {
            Uninterrupted.run(current::close);
        }
    }
}
