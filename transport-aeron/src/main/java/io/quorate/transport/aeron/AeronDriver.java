package io.quorate.transport.aeron;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.reports.LossReportUtil;
import io.aeron.exceptions.DriverTimeoutException;
import io.quorate.Uninterrupted;
import io.quorate.port.TransportException;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.YieldingIdleStrategy;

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
    static final long ALIVE_MS = 10_000;

    private final String directory;
    private final MediaDriver mediaDriver;
    private final DriverRunner runner;
    private final Thread thread;
    private final DriverSocketWaiter selector;
    private final Closeable lock;                        // locks an embedded driver's directory
    private final ClientFlowControl clientFlowControl;   // null if external
    private final LogBufferAllocator streamMemory;       // null if external
    private final SendSocketChooser sendSockets = new SendSocketChooser();
    private final Set<String> members = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    private AeronDriver(final String directory, final MediaDriver mediaDriver,
            final Thread thread, final ClientFlowControl clientFlowControl,
            final DriverSocketWaiter selector) {
        this.clientFlowControl = clientFlowControl;
        this.selector = selector;
        this.directory = directory;
        this.mediaDriver = mediaDriver;
        runner = new DriverRunner(mediaDriver == null ? null : mediaDriver.sharedAgentInvoker(),
                selector);
        this.thread = thread;
        this.lock = mediaDriver == null ? () -> {} : lock(mediaDriver, directory);
        streamMemory = mediaDriver == null ? null : new LogBufferAllocator(directory,
                new AeronErrors("the media driver in " + directory));
    }

    /**
     * Starts an embedded driver on its own daemon thread.
     *
     * @param idle what the thread does while there is no work
     * @throws TransportException if it cannot start
     */
    public static AeronDriver embedded(final IdleStrategy idle) {
        return embedded(idle, DriverSettings.SILENCE_NS);
    }

    /**
     * Starts an embedded driver on its own thread. It considers a peer gone after {@code silenceNs}
     * of silence.
     */
    static AeronDriver embedded(final IdleStrategy idle, final long silenceNs) {
        final Thread[] thread = new Thread[1];
        return start(DriverSettings.context(AeronDirectory.unused(), silenceNs)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(idle)
                .sharedThreadFactory(agent -> {
                    thread[0] = new Thread(agent);   // Aeron names it after the directory
                    thread[0].setDaemon(true);
                    return thread[0];
                }), () -> thread[0]);
    }

    /**
     * Starts an embedded driver without a thread: polling a transport runs it.
     *
     * @throws TransportException if it cannot start
     */
    public static AeronDriver invoked() {
        return invoked(DriverSettings.SILENCE_NS);
    }

    /**
     * Starts an embedded driver that the polling threads run. It considers a peer gone after
     * {@code silenceNs} of silence.
     */
    static AeronDriver invoked(final long silenceNs) {
        return start(DriverSettings.context(AeronDirectory.unused(), silenceNs)
                .threadingMode(ThreadingMode.INVOKER), () -> null);
    }

    private static AeronDriver start(final MediaDriver.Context context,
            final Supplier<Thread> thread) {
        final ClientFlowControl windows = new ClientFlowControl();
        final IncomingStreams streams = new IncomingStreams();
        streams.attachTo(context, windows);
        final DriverSocketWaiter selector = new DriverSocketWaiter(streams);
        selector.attachTo(context, context.threadingMode() == ThreadingMode.INVOKER);
        return Uninterrupted.get(() -> new AeronDriver(context.aeronDirectoryName(),
                launch(context), thread.get(), windows, selector));
    }

    /**
     * Uses the external media driver in {@code directory}; throws if none runs there.
     *
     * @throws TransportException if none is running in that directory
     */
    public static AeronDriver external(final String directory) {
        if (!Uninterrupted.get(() -> isAlive(directory))) {
            throw new TransportException("no Aeron media driver is running in " + directory
                    + " (transport.aeron.directory); start one there, or remove the key to embed"
                    + " one");
        }
        return new AeronDriver(directory, null, null, null,
                new DriverSocketWaiter(new IncomingStreams()));
    }

    private static MediaDriver launch(final MediaDriver.Context context) {
        SharedMemorySpaceCheck.requireForDriver(context.aeronDirectoryName());
        MediaDriver driver = null;
        try {
            driver = MediaDriver.launch(context);
            SharedMemorySpaceCheck.allocate(LossReportUtil.file(context.aeronDirectoryName())
                    .toPath());
            return driver;
        } catch (final IOException | RuntimeException failure) {
            CloseHelper.quietClose(driver);
            throw new TransportException("cannot start an Aeron media driver in "
                    + context.aeronDirectoryName() + ": " + failure.getMessage()
                    + "; make room there or name a running driver by transport.aeron.directory",
                    failure);
        }
    }

    private static Closeable lock(final MediaDriver mediaDriver, final String directory) {
        try {
            return AeronDirectory.lock(directory);
        } catch (final TransportException failure) {
            mediaDriver.close();
            throw failure;
        }
    }

    /**
     * Whether a driver runs in {@code directory}. May take {@link #ALIVE_MS} while the driver
     * starts.
     */
    static boolean isAlive(final String directory) {
        try {
            return new File(directory, "cnc.dat").exists()
                    && CommonContext.isDriverActive(new File(directory), ALIVE_MS, ignored -> {});
        } catch (final DriverTimeoutException hasNotStarted) {
            return false;
        }
    }

    /**
     * Whether the driver runs by itself, in another process or started by other code of this one.
     */
    boolean isExternal() {
        return mediaDriver == null;
    }

    /** Whether the threads that poll the transports run the driver. */
    boolean isInvoked() {
        return runner.isInvoked();
    }

    /**
     * Returns the media driver's directory. An application may connect its own Aeron clients there,
     * but an invoked driver is then polled and never waited for.
     */
    public String directory() {
        return directory;
    }

    /**
     * Creates the context for an Aeron client of this driver. The client has no thread; its owner
     * must run it.
     */
    Aeron.Context clientContext() {
        final Aeron.Context context = new Aeron.Context()
                .aeronDirectoryName(directory)
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .awaitingIdleStrategy(YieldingIdleStrategy.INSTANCE)
                .driverAgentInvoker(!isInvoked() ? null
                        : runner.guardedInvoker(mediaDriver.context().errorHandler(), directory));
        if (mediaDriver == null) {
            return context;
        }
        final MonotonicEpochClock clock = (MonotonicEpochClock) mediaDriver.context().epochClock();
        return context.epochClock(clock).nanoClock(clock)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(DriverSettings.EMBEDDED_TIMEOUT_NS));
    }

    /** Returns what runs an invoked driver. For any other driver it does nothing. */
    DriverRunner runner() {
        return runner;
    }

    /**
     * Returns the selector with which the thread that runs an invoked driver waits for its sockets.
     */
    DriverSocketWaiter selector() {
        return selector;
    }

    /** Returns the allocator of the streams' memory; null for an external driver. */
    LogBufferAllocator streamMemory() {
        return streamMemory;
    }

    /** Returns the object that chooses the sockets from which this driver's transports send. */
    SendSocketChooser sendSockets() {
        return sendSockets;
    }

    /**
     * Records that a member uses this driver; throws if that member is already open on it.
     *
     * @throws TransportException if it is registered already
     */
    void register(final String member) {
        if (!members.add(member)) {
            throw new TransportException(member + " is already open on the Aeron media driver in "
                    + directory + "; close it first, or give this one another id");
        }
    }

    /** Removes a member. */
    void unregister(final String member) {
        members.remove(member);
    }

    /** Makes the clients that send on {@code streamId} share the buffer of the member's socket. */
    void shareAmongClients(final int streamId) {
        if (clientFlowControl != null) {
            clientFlowControl.share(streamId);
        }
    }

    /** Why this driver cannot be used any more; null while it can. */
    String whyDead() {
        if (isClosed) {
            return "it was closed";
        }
        if (streamMemory != null && streamMemory.isDirectoryRemoved()) {
            return "its files were removed, as systemd does when their user logs out (RemoveIPC in"
                    + " logind.conf)";
        }
        if (runner.hasTerminated()) {
            return "it has terminated";          // as after an interrupt of the thread that ran it
        }
        return thread != null && !thread.isAlive() ? "its thread has ended" : null;
    }

    /** Stops an embedded driver and removes its files; leaves an external one alone. Idempotent. */
    @Override
    public void close() {
        if (!isClosed && mediaDriver != null) {
            runner.stop();
            streamMemory.close();
            selector.end();
            Uninterrupted.run(mediaDriver::close);
            CloseHelper.quietCloseAll(lock, selector);
        }
        isClosed = true;
    }
}
