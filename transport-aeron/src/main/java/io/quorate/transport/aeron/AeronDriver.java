package io.quorate.transport.aeron;

import io.quorate.internal.aeron.driver.DriverHandle;
import io.quorate.internal.aeron.driver.DriverSettings;
import io.quorate.port.TransportException;
import java.util.Objects;
import org.agrona.concurrent.IdleStrategy;

/**
 * An Aeron media driver: embedded with its own thread, embedded and invoked by the threads that
 * poll the transports, or external, in a process of its own.
 *
 * <p>Any number of transports may share a driver, and on few cores should. If several members are
 * polled in one loop on an invoked driver, the next member receives what one has sent in the same
 * round. If several threads poll, one at a time runs the driver, for all of them. {@link #close}
 * removes the files of an embedded driver.
 */
public final class AeronDriver implements AutoCloseable {
    private final DriverHandle handle;

    AeronDriver(final DriverHandle handle) {
        this.handle = handle;
    }

    /**
     * Starts an embedded driver on its own daemon thread.
     *
     * @param idle what the thread does while there is no work
     * @throws TransportException if it cannot start
     */
    public static AeronDriver embedded(final IdleStrategy idle) {
        return new AeronDriver(DriverHandle.embedded(Objects.requireNonNull(idle, "idle"),
                DriverSettings.SILENCE_NS));
    }

    /**
     * Starts an embedded driver without a thread: polling a transport runs it. If no transport is
     * polled for a second, all connections must be made again.
     *
     * @throws TransportException if it cannot start
     */
    public static AeronDriver invoked() {
        return new AeronDriver(DriverHandle.invoked(DriverSettings.SILENCE_NS));
    }

    /**
     * Uses the external media driver in {@code directory}; throws if none runs there.
     *
     * @throws TransportException if none is running in that directory
     */
    public static AeronDriver external(final String directory) {
        return new AeronDriver(DriverHandle.external(directory));
    }

    /**
     * Returns the media driver's directory. An application may connect its own Aeron clients there,
     * but the transports then poll the driver and never wait for it.
     */
    public String directory() {
        return handle.directory();
    }

    /** Stops an embedded driver and removes its files; leaves an external one alone. Idempotent. */
    @Override
    public void close() {
        handle.close();
    }

    DriverHandle handle() {
        return handle;
    }
}
