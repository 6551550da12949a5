package io.quorate.transport.aeron;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.quorate.port.TransportException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

/** An Aeron client on a media driver, and the error that ended it. For one thread. */
final class DriverConnection implements AutoCloseable {
    private static final int CONNECT_ATTEMPTS = 3;
    private static final int PROBE_COUNTER_TYPE = 1_000;  // the first that Aeron leaves to others

    private final DriverLease lease;
    private final AeronErrors errors;
    private final AtomicReference<Throwable> end = new AtomicReference<>();
    private final Aeron aeron;
    private final StaleAeronClientRemover staleClients;        // null unless the driver is external
    private final ForeignAeronClientDetector applicationClients;  // null if it is external
    private DriverFileWatch fileWatch;                    // null unless it is external
    private boolean isClosed;

    /**
     * Connects to the driver. If that fails, the caller still has to give the lease back.
     *
     * @param name the client's name in logs and the driver's counters; {@link #tend} removes the
     *             clients of that name whose process has died
     * @throws TransportException if the driver does not answer
     */
    DriverConnection(final DriverLease lease, final String name) {
        this.lease = lease;
        errors = new AeronErrors(name);
        final AeronDriver driver = lease.driver();
        try {
            aeron = driver.isExternal() ? connectExternal(name) : Aeron.connect(context(name));
        } catch (final AeronException failure) {
            throw new TransportException("cannot reach the Aeron media driver in "
                    + driver.directory() + ": " + failure.getMessage() + "; start it again",
                    failure);
        }
        driver.selector().count(1);
        staleClients = driver.isExternal()
                ? new StaleAeronClientRemover(aeron, name, aeron.context().epochClock(),
                        System.nanoTime())
                : null;
        applicationClients = driver.isExternal() ? null
                : new ForeignAeronClientDetector(aeron, driver.selector());
    }

    private Aeron.Context context(final String name) {
        return lease.driver().clientContext().clientName(name).errorHandler(this::onError);
    }

    /**
     * Connects to an external driver, and checks that it answers: a killed driver's files look
     * alive for 10 s. Retries if the driver is replaced meanwhile.
     */
    private Aeron connectExternal(final String name) {
        for (int attempt = 1; true; attempt++) {
            fileWatch = new DriverFileWatch(lease.driver().directory());
            Aeron client = null;
            try {
                client = Aeron.connect(
                        context(name).awaitingIdleStrategy(fileWatch.awaitingStrategy()));
                client.addCounter(PROBE_COUNTER_TYPE, name).close();
                if (fileWatch.look()) {
                    throw new AeronException(fileWatch.change());
                }
                return client;
            } catch (final RuntimeException failure) {
                CloseHelper.quietCloseAll(client, fileWatch);
                end.set(null);
                if (attempt == CONNECT_ATTEMPTS || !fileWatch.look()) {
                    throw failure;
                }
            }
        }
    }

    /** Notices an application's own clients. Call it every 10 ms. */
    void countClients(final long nowNs) {
        if (applicationClients != null) {
            applicationClients.tend(nowNs);
        }
    }

    /**
     * Counts the driver's clients, and removes Aeron clients left by the member's dead processes.
     */
    void tend(final long nowNs) {
        countClients(nowNs);
        if (staleClients != null) {
            staleClients.tend(nowNs);
        }
    }

    private void onError(final Throwable error) {
        if (error instanceof AgentTerminationException && end.get() != null) {
            return;                              // follows from the error that ended the client
        }
        if (isOfEndedStream(error)) {
            return;                              // the driver reports its end next
        }
        errors.onError(error);
        if (AeronException.isFatal(error)) {
            end.set(error);
        }
    }

    /**
     * Whether {@code error} only means that a stream ended before this client could map its file.
     */
    private static boolean isOfEndedStream(final Throwable error) {
        return error instanceof AeronException && error.getCause() instanceof NoSuchFileException;
    }

    Aeron aeron() {
        return aeron;
    }

    AeronDriver driver() {
        return lease.driver();
    }

    /** Returns the handler that counts and logs errors. */
    ErrorHandler errors() {
        return errors;
    }

    /** Why the client or its driver is lost, for the user; null while it is not. */
    String whyLost() {
        final String reason = reason();
        return reason == null ? null : "the connection to the Aeron media driver in "
                + lease.driver().directory() + " is lost: " + reason;
    }

    private String reason() {
        final String driversEnd = lease.driver().whyDead();
        if (driversEnd != null) {
            return driversEnd;
        }
        if (fileWatch != null && fileWatch.change() != null) {
            return fileWatch.change();
        }
        final Throwable cause = end.get();
        if (cause != null) {
            return cause.getMessage();
        }
        return aeron.isClosed() || !aeron.conductorAgentInvoker().isRunning()
                ? "its client in this process has ended" : null;
    }

    /** Closes the client with all that is open on it, and gives the driver back. Idempotent. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            lease.driver().selector().count(-1);
            CloseHelper.close(fileWatch);
            try {
                aeron.close();
            } finally {
                lease.giveBack().run();
            }
        }
    }
}
