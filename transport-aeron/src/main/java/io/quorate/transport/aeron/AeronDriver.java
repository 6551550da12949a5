package io.quorate.transport.aeron;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.reports.LossReportUtil;
import io.aeron.exceptions.DriverTimeoutException;
import io.quorate.Idle;
import io.quorate.Uninterrupted;
import io.quorate.port.TransportException;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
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
    private final DriverThread thread;                   // null if it has none
    private final DriverSocketWaiter selector;
    private final InputSignal input = new InputSignal(); // raised by a thread that always runs it
    private final Closeable lock;                        // locks an embedded driver's directory
    private final ClientFlowControl clientFlowControl;   // null if external
    private final LogBufferAllocator streamMemory;       // null if external
    private final SendSocketChooser sendSockets = new SendSocketChooser();
    private final Set<String> members = ConcurrentHashMap.newKeySet();
    private NanoClock pollClock = System::nanoTime;
    private volatile boolean isClosed;

    /** Which threads run an embedded driver. */
    private enum Threading {
        /** Those that poll its transports. */
        INVOKED,
        /** The same, and its own thread while they are stalled. */
        INVOKED_WITH_STAND_IN,
        /** Its own thread. */
        OWN_THREAD
    }

    /** Uses the external driver in that directory. */
    private AeronDriver(final String directory) {
        final OutgoingStreams none = new OutgoingStreams(null);
        this.directory = directory;
        mediaDriver = null;
        selector = new DriverSocketWaiter(new IncomingStreams(), none, false);
        runner = new DriverRunner(null, false, selector, none);
        thread = null;
        lock = () -> {};
        clientFlowControl = null;
        streamMemory = null;
    }

    /**
     * Starts an embedded driver.
     *
     * @param idle      what its own thread does without work; null to wait for work
     * @param silenceNs after how long a silence it considers a peer gone
     */
    private AeronDriver(final Threading threading, final IdleStrategy idle, final long silenceNs,
            final boolean usesOffload) {
        final MediaDriver.Context context = DriverSettings
                .context(AeronDirectory.unused(), silenceNs).threadingMode(ThreadingMode.INVOKER);
        final IncomingStreams incoming = new IncomingStreams();
        final OutgoingStreams outgoing = new OutgoingStreams(context);
        directory = context.aeronDirectoryName();
        clientFlowControl = new ClientFlowControl();
        incoming.attachTo(context, clientFlowControl);
        selector = new DriverSocketWaiter(incoming, outgoing, usesOffload);
        selector.attachTo(context);
        mediaDriver = launch(context);
        runner = new DriverRunner(mediaDriver.sharedAgentInvoker(),
                threading != Threading.OWN_THREAD, selector, outgoing);
        lock = lock(mediaDriver, directory);
        streamMemory = new LogBufferAllocator(directory,
                new AeronErrors("the media driver in " + directory));
        thread = switch (threading) {
            case INVOKED -> null;
            case INVOKED_WITH_STAND_IN ->
                DriverThread.standingIn("quorate-stand-in", runner, selector, silenceNs);
            case OWN_THREAD ->
                DriverThread.running(directory, runner, selector, idle, input::raise);
        };
    }

    /**
     * Starts an embedded driver on its own daemon thread.
     *
     * @param idle what the thread does while there is no work
     * @throws TransportException if it cannot start
     */
    public static AeronDriver embedded(final IdleStrategy idle) {
        return embedded(Objects.requireNonNull(idle, "idle"), DriverSettings.SILENCE_NS);
    }

    /**
     * Starts an embedded driver on its own thread. It considers a peer gone after {@code silenceNs}
     * of silence.
     *
     * @param idle null to wait for work
     */
    static AeronDriver embedded(final IdleStrategy idle, final long silenceNs) {
        return start(Threading.OWN_THREAD, idle, silenceNs, true);
    }

    /**
     * Starts an embedded driver without a thread: polling a transport runs it. If no transport is
     * polled for a second, all connections must be made again.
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
        return start(Threading.INVOKED, null, silenceNs, true);
    }

    /** Starts an invoked driver whose transports tell by that clock how often they are polled. */
    static AeronDriver invoked(final NanoClock pollClock) {
        final AeronDriver driver = invoked();
        driver.pollClock = pollClock;
        return driver;
    }

    /**
     * Starts the embedded driver that a transport's options ask for. It considers a peer gone after
     * {@code silenceNs} of silence.
     */
    static AeronDriver of(final AeronOptions options, final long silenceNs) {
        return start(options.isInvoked() ? Threading.INVOKED_WITH_STAND_IN : Threading.OWN_THREAD,
                options.idle() == Idle.BACKOFF ? null : options.idle().strategy(),
                silenceNs, options.usesOffload());
    }

    private static AeronDriver start(final Threading threading, final IdleStrategy idle,
            final long silenceNs, final boolean usesOffload) {
        return Uninterrupted.get(() -> new AeronDriver(threading, idle, silenceNs, usesOffload));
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
        return new AeronDriver(directory);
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

    /**
     * Lets the thread of the driver's only transport wait until something arrives, {@link #wake} is
     * called, or the timeout expires.
     *
     * @return false, without waiting, if the driver is external or closed, or has other clients
     */
    boolean await(final long timeoutNs) {
        if (isExternal() || isClosed || !selector.hasOneClient()) {
            return false;
        }
        if (runner.isInvoked()) {
            return selector.awaitSockets(timeoutNs);
        }
        input.await(timeoutNs);
        return true;
    }

    /** Ends {@link #await}, or the next one. Any thread may call it. */
    void wake() {
        if (runner.isInvoked()) {
            selector.wake();
        } else {
            input.raise();
        }
    }

    /**
     * Returns the media driver's directory. An application may connect its own Aeron clients there,
     * but the transports then poll the driver and never wait for it.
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
                .awaitingIdleStrategy(YieldingIdleStrategy.INSTANCE);
        if (mediaDriver == null) {
            return context;
        }
        final MonotonicEpochClock clock = (MonotonicEpochClock) mediaDriver.context().epochClock();
        return context.epochClock(clock).nanoClock(clock)
                .driverAgentInvoker(
                        runner.guardedInvoker(mediaDriver.context().errorHandler(), directory))
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(DriverSettings.EMBEDDED_TIMEOUT_NS));
    }

    NanoClock pollClock() {
        return pollClock;
    }

    /** Returns what runs an embedded driver. For an external one it does nothing. */
    DriverRunner runner() {
        return runner;
    }

    /**
     * Returns the selector with which the thread that runs the driver waits for its sockets.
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
            CloseHelper.close(thread);
            runner.stop();
            streamMemory.close();
            selector.end();
            Uninterrupted.run(mediaDriver::close);
            CloseHelper.quietCloseAll(lock, selector);
        }
        isClosed = true;
        input.raise();
    }
}
