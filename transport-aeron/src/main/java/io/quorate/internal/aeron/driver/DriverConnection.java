package io.quorate.internal.aeron.driver;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.DriverProxy;
import io.aeron.exceptions.AeronException;
import io.aeron.status.HeartbeatTimestamp;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.port.TransportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/** An Aeron client on a media driver, and the error that ended it. For one thread. */
public final class DriverConnection implements AutoCloseable {
    private static final int CONNECT_ATTEMPTS = 3;
    private static final int PROBE_COUNTER_TYPE = 1_000;  // the first that Aeron leaves to others

    private final DriverLease lease;
    private final AeronErrors errors;
    private final AtomicReference<Throwable> end = new AtomicReference<>();
    private final Aeron aeron;
    private final UnmappedImages unmapped;
    private final StaleAeronClientRemover staleClients;        // null unless the driver is external
    private DriverFileWatch fileWatch;                    // null unless it is external
    private boolean isClosed;

    /**
     * Connects to the driver. If that fails, the caller still has to give the lease back.
     *
     * @param name the client's name in logs and the driver's counters; {@link #tendAsMember}
     *             removes the clients of that name whose process has died
     * @throws TransportException if the driver does not answer
     */
    public DriverConnection(final DriverLease lease, final String name) {
        this.lease = lease;
        errors = new AeronErrors(name);
        final DriverHandle driver = lease.driver();
        try {
            aeron = driver.isExternal() ? connectExternal(name) : Aeron.connect(context(name));
        } catch (final Exception failure) {      // Aeron also throws undeclared checked ones
            throw new TransportException("cannot reach the Aeron media driver in "
                    + driver.directory() + ": " + failure.getMessage() + "; start it again",
                    failure);
        }
        unmapped = new UnmappedImages(aeron);
        driver.selector().count(1);
        staleClients = driver.isExternal()
                ? new StaleAeronClientRemover(aeron, name, aeron.context().epochClock(),
                        System.nanoTime())
                : null;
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
            } catch (final Exception failure) {
                CloseHelper.quietCloseAll(client, fileWatch);
                end.set(null);
                if (attempt == CONNECT_ATTEMPTS || !fileWatch.look()) {
                    throw failure;
                }
            }
        }
    }

    /** Frees unmapped images and notices an application's own clients. Call it every 10 ms. */
    public void tend(final long nowNs) {
        if (!aeron.isClosed()) {                 // or else its counters are unmapped
            unmapped.skipReceived();
        }
        if (!lease.driver().isExternal()) {
            lease.driver().applicationClients().tend(aeron, nowNs);
        }
    }

    /** As {@link #tend}, and removes Aeron clients left by the member's dead processes. */
    public void tendAsMember(final long nowNs) {
        tend(nowNs);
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
        } else if (unmapped != null) {           // null while it connects
            unmapped.onError(error);
        }
    }

    /**
     * Whether {@code error} only means that a stream ended before this client could map its file.
     */
    private static boolean isOfEndedStream(final Throwable error) {
        return error instanceof AeronException && error.getCause() instanceof NoSuchFileException;
    }

    public Aeron aeron() {
        return aeron;
    }

    public DriverHandle driver() {
        return lease.driver();
    }

    /** Returns the handler that counts and logs errors. */
    public ErrorHandler errors() {
        return errors;
    }

    /** Why the client or its driver is lost, for the user; null while it is not. */
    public String whyLost() {
        final String reason = reason();
        return reason == null ? null : "the connection to the Aeron media driver in "
                + lease.driver().directory() + " was lost: " + reason;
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
                ? "the Aeron client in this process has stopped" : null;
    }

    /**
     * Closes the client after a failed start, and returns the exception to throw. If the driver was
     * lost, it says so, because {@code failure} then blames whichever step came next.
     */
    public RuntimeException closeAfter(final RuntimeException failure) {
        final String whyLost = whyLost();
        close();
        return whyLost == null ? failure : new TransportException(
                whyLost + "; make sure that the driver runs, and try again", failure);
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

    /**
     * Notices, on a thread of its own, that the control file of an external media driver was
     * replaced or removed. A client keeps the old file mapped, and by itself believes in a killed
     * driver until the last heartbeat in that file is 10 s old.
     */
    private static final class DriverFileWatch implements AutoCloseable {
        private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);
        private static final Object NO_FILE = new Object();

        private final Path file;
        private final Object firstKey;
        private final Thread thread = new Thread(this::run, "quorate-driver-watch");
        private volatile String change;
        private volatile boolean isClosed;

        /** Starts to watch the file that is in that directory now. */
        DriverFileWatch(final String directory) {
            file = Path.of(directory, CncFileDescriptor.CNC_FILE);
            firstKey = key();
            thread.setDaemon(true);
            thread.start();
        }

        private void run() {
            while (!isClosed && !look()) {
                LockSupport.parkNanos(LOOK_NS);
            }
        }

        /** Checks the driver's control file now; returns whether it was replaced or removed. */
        boolean look() {
            final Object key = key();
            if (change == null && !Objects.equals(key, firstKey)) {
                change = key == NO_FILE ? "its files were removed" : "it was restarted";
            }
            return change != null;
        }

        private Object key() {
            try {
                return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            } catch (final NoSuchFileException removed) {
                return NO_FILE;
            } catch (final IOException unreadable) {
                return firstKey;                     // no evidence of a change
            }
        }

        /** What has happened to the driver, for the user; null while its file is the same. */
        String change() {
            return change;
        }

        /**
         * Returns the idle strategy of a client that waits for the driver. It yields, and throws
         * once the driver was replaced or removed.
         */
        IdleStrategy awaitingStrategy() {
            return new IdleStrategy() {
                @Override
                public void idle(final int workCount) {
                    if (workCount == 0) {
                        idle();
                    }
                }

                @Override
                public void idle() {
                    if (change != null) {
                        throw new AeronException(change);
                    }
                    YieldingIdleStrategy.INSTANCE.idle();
                }

                @Override
                public void reset() {
                    // it has no state
                }
            };
        }

        @Override
        public void close() {
            isClosed = true;
            LockSupport.unpark(thread);
        }
    }

    /**
     * Removes the Aeron clients that earlier processes of the same member left on an external media
     * driver. The driver would keep such a client for 10 s, and the streams to the member would
     * stop as soon as they are full of what the dead process has not read.
     *
     * <p>A client is stale if its heartbeat, written twice a second, is a second old. It looks for
     * them during the first 5 s only.
     */
    private static final class StaleAeronClientRemover {
        private static final long STALE_MS = 1_000;
        private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);
        private static final long LAST_LOOK_NS = TimeUnit.SECONDS.toNanos(5);

        private final Aeron aeron;
        private final String label;
        private final EpochClock clock;
        private final long startNs;
        private long lookAtNs;
        private boolean isDone;

        /**
         * Looks for stale clients on the driver of that client.
         *
         * @param name  the name of all clients of the member
         * @param clock the clock of the heartbeats
         */
        StaleAeronClientRemover(final Aeron aeron, final String name, final EpochClock clock,
                final long nowNs) {
            this.aeron = aeron;
            this.clock = clock;
            label = " name=" + name + " ";
            startNs = nowNs;
            lookAtNs = nowNs;
        }

        /** Removes stale Aeron clients, if a check is due. */
        void tend(final long nowNs) {
            if (isDone || nowNs - lookAtNs < 0) {
                return;
            }
            lookAtNs = nowNs + LOOK_NS;
            isDone = nowNs - startNs > LAST_LOOK_NS;
            final long nowMs = clock.time();
            final CountersReader counters = aeron.countersReader();
            counters.forEach((counterId, typeId, key, text) -> {
                if (typeId == HeartbeatTimestamp.HEARTBEAT_TYPE_ID && text.contains(label)) {
                    remove(key.getLong(HeartbeatTimestamp.REGISTRATION_ID_OFFSET),
                            nowMs - counters.getCounterValue(counterId));
                }
            });
        }

        private void remove(final long clientId, final long silentMs) {
            if (clientId != aeron.clientId() && silentMs > STALE_MS) {
                new DriverProxy(aeron.context().toDriverBuffer(), clientId).clientClose();
            }
        }
    }

    /**
     * A media driver in use by one transport.
     *
     * @param driver   the driver
     * @param giveBack run once, when the transport no longer needs the driver
     */
    public record DriverLease(DriverHandle driver, Runnable giveBack) {
    }
}
