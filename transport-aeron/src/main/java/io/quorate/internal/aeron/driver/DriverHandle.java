package io.quorate.internal.aeron.driver;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.reports.LossReportUtil;
import io.aeron.exceptions.DriverTimeoutException;
import io.quorate.Idle;
import io.quorate.internal.aeron.sockets.ClientFlowControl;
import io.quorate.internal.aeron.sockets.DriverSocketWaiter;
import io.quorate.internal.aeron.sockets.IncomingStreams;
import io.quorate.internal.aeron.sockets.OutgoingStreams;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.sockets.PollBeforeSleep;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.port.TransportException;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * An embedded or external media driver, as the transports use it. It starts and owns the parts of
 * an embedded driver, and any number of transports may share it.
 *
 * <p>An external driver lacks those parts. It does not adapt the data in flight to the link. If
 * large datagrams fail to arrive, it logs no warning, and the connection stays blocked.
 */
public final class DriverHandle implements AutoCloseable {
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
    private final ApplicationClientDetector applicationClients;    // null if external
    private final SendSocketChooser sendSockets = new SendSocketChooser();
    private final Set<String> members = ConcurrentHashMap.newKeySet();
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
    private DriverHandle(final String directory) {
        final OutgoingStreams none = new OutgoingStreams(null);
        this.directory = directory;
        mediaDriver = null;
        selector = new DriverSocketWaiter(new IncomingStreams(), none, false);
        runner = new DriverRunner(null, false, selector, none);
        thread = null;
        lock = () -> {};
        clientFlowControl = null;
        streamMemory = null;
        applicationClients = null;
    }

    /**
     * Starts an embedded driver.
     *
     * @param idle      what its own thread does without work; null to wait for work
     * @param silenceNs after how long a silence it considers a peer gone
     */
    private DriverHandle(final Threading threading, final IdleStrategy idle, final long silenceNs,
            final boolean usesOffload) {
        final var fileTasks = DriverSettings.commandQueue();
        final MediaDriver.Context context =
                DriverSettings.context(AeronDirectory.unused(), silenceNs, fileTasks)
                        .threadingMode(ThreadingMode.INVOKER);
        final IncomingStreams incoming = new IncomingStreams();
        final OutgoingStreams outgoing = new OutgoingStreams(context);
        directory = context.aeronDirectoryName();
        clientFlowControl = new ClientFlowControl();
        incoming.attachTo(context, clientFlowControl, fileTasks);
        selector = new DriverSocketWaiter(incoming, outgoing, usesOffload);
        selector.attachTo(context);
        applicationClients = new ApplicationClientDetector(selector);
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
     * Starts an embedded driver on its own thread. It considers a peer gone after {@code silenceNs}
     * of silence.
     *
     * @param idle null to wait for work
     */
    public static DriverHandle embedded(final IdleStrategy idle, final long silenceNs) {
        return start(Threading.OWN_THREAD, idle, silenceNs, true);
    }

    /**
     * Starts an embedded driver that the polling threads run. It considers a peer gone after
     * {@code silenceNs} of silence.
     */
    public static DriverHandle invoked(final long silenceNs) {
        return start(Threading.INVOKED, null, silenceNs, true);
    }

    /** Starts an invoked driver whose transports tell by that clock how often they are polled. */
    public static DriverHandle invoked(final NanoClock pollClock) {
        final DriverHandle driver = invoked(DriverSettings.SILENCE_NS);
        driver.runner.useClock(pollClock);
        return driver;
    }

    /**
     * Starts the embedded driver that a transport's options ask for. It considers a peer gone after
     * {@code silenceNs} of silence.
     */
    public static DriverHandle of(final AeronOptions options, final long silenceNs) {
        return start(options.isInvoked() ? Threading.INVOKED_WITH_STAND_IN : Threading.OWN_THREAD,
                options.idle() == Idle.BACKOFF ? null : options.idle().strategy(),
                silenceNs, options.usesOffload());
    }

    private static DriverHandle start(final Threading threading, final IdleStrategy idle,
            final long silenceNs, final boolean usesOffload) {
        return Uninterrupted.get(() -> new DriverHandle(threading, idle, silenceNs, usesOffload));
    }

    /**
     * Uses the external media driver in {@code directory}; throws if none runs there.
     *
     * @throws TransportException if none is running in that directory
     */
    public static DriverHandle external(final String directory) {
        if (!Uninterrupted.get(() -> isExternalAlive(directory))) {
            throw new TransportException("no Aeron media driver is running in " + directory
                    + " (transport.aeron.directory); start one there, or remove the key to embed"
                    + " one");
        }
        return new DriverHandle(directory);
    }

    private static boolean isExternalAlive(final String directory) {
        try {
            return isAlive(directory);
        } catch (final IOException failure) {
            throw new TransportException("cannot open the files of the Aeron media driver in "
                    + directory + ": " + failure.getMessage()
                    + "; check their permissions and the open file limit", failure);
        }
    }

    private static MediaDriver launch(final MediaDriver.Context context) {
        SharedMemorySpaceCheck.requireForDriver(context.aeronDirectoryName());
        MediaDriver driver = null;
        try {
            driver = MediaDriver.launch(context);
            AeronDirectory.makePrivate(context.aeronDirectory().toPath());
            SharedMemorySpaceCheck.allocate(LossReportUtil.file(context.aeronDirectoryName())
                    .toPath());
            return driver;
        } catch (final IOException | RuntimeException failure) {
            CloseHelper.quietClose(driver);
            throw new TransportException("cannot start an Aeron media driver in "
                    + context.aeronDirectoryName() + ": " + failure.getMessage()
                    + "; free up space there, or set transport.aeron.directory to the directory of"
                    + " a running driver",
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
     * starts. Aeron may throw {@code IOException} without declaring it.
     */
    static boolean isAlive(final String directory) throws IOException {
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
    public boolean await(final long timeoutNs) {
        if (isExternal() || isClosed || !selector.hasOneClient()) {
            return false;
        }
        if (runner.isInvoked()) {
            return selector.awaitSockets(timeoutNs);
        }
        input.await(timeoutNs);
        return true;
    }

    /** The selector in which {@link #await} would wait now; null if it would use none. */
    public Selector selectorOfWait() {
        return isExternal() || isClosed || !selector.hasOneClient() || !runner.isInvoked() ? null
                : selector.selector();
    }

    /** Ends {@link #await}, or the next one. Any thread may call it. */
    public void wake() {
        if (runner.isInvoked()) {
            selector.wake();
        } else {
            input.raise();
        }
    }

    public String directory() {
        return directory;
    }

    /**
     * Creates the context for an Aeron client of this driver. The client has no thread; its owner
     * must run it.
     */
    public Aeron.Context clientContext() {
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

    /** Returns what runs an embedded driver. For an external one it does nothing. */
    public DriverRunner runner() {
        return runner;
    }

    /**
     * Returns the selector with which the thread that runs the driver waits for its sockets.
     */
    public DriverSocketWaiter selector() {
        return selector;
    }

    /**
     * Whether the driver's own thread has certainly kept its streams open from {@code sinceNs}
     * until now. False for a driver that is external, or that its transports run.
     */
    public boolean hasRunSince(final long sinceNs, final long nowNs) {
        return thread != null && thread.hasRunSince(sinceNs, nowNs);
    }

    ApplicationClientDetector applicationClients() {
        return applicationClients;
    }

    /** Returns the allocator of the streams' memory; null for an external driver. */
    public LogBufferAllocator streamMemory() {
        return streamMemory;
    }

    /** Returns the object that chooses the sockets from which this driver's transports send. */
    public SendSocketChooser sendSockets() {
        return sendSockets;
    }

    /**
     * Records that a member uses this driver; throws if that member is already open on it.
     *
     * @throws TransportException if it is registered already
     */
    public void register(final String member) {
        if (!members.add(member)) {
            throw new TransportException(member + " is already open on the Aeron media driver in "
                    + directory + "; close it first, or give this one another id");
        }
    }

    /** Removes a member. */
    public void unregister(final String member) {
        members.remove(member);
    }

    /** Makes the clients that send on {@code streamId} share the buffer of the member's socket. */
    public void shareAmongClients(final int streamId) {
        if (clientFlowControl != null) {
            clientFlowControl.share(streamId);
        }
    }

    /** Why this driver cannot be used any more; null while it can. */
    public String whyDead() {
        if (isClosed) {
            return "it was closed";
        }
        if (streamMemory != null && streamMemory.isDirectoryRemoved()) {
            return "its files were removed, which systemd does when their owner logs out (RemoveIPC"
                    + " in logind.conf)";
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
            mediaDriver.context().dirDeleteOnShutdown(false);    // the lock's file is still open
            Uninterrupted.run(mediaDriver::close);
            CloseHelper.quietCloseAll(lock, selector);
            AeronDirectory.remove(Path.of(directory));
        }
        isClosed = true;
        input.raise();
    }

    /**
     * Lets the thread of one transport sleep until the media driver's own thread has received
     * something. As a thread that runs the driver does, it polls first while messages follow each
     * other closely ({@link PollBeforeSleep}).
     */
    private static final class InputSignal {
        private final PollBeforeSleep polling =
                new PollBeforeSleep(System::nanoTime, Thread::yield);
        private final BooleanSupplier isRaisedNow = this::isRaised;
        private volatile boolean isRaised;
        private volatile Thread sleeper;

        /**
         * Waits until the signal is raised or the timeout expires, and lowers it. For one thread.
         */
        void await(final long timeoutNs) {
            if (!polling.poll(isRaisedNow)) {
                sleeper = Thread.currentThread();
                if (!isRaised) {
                    LockSupport.parkNanos(this, timeoutNs);
                }
                sleeper = null;
            }
            isRaised = false;                                // the caller now looks for its work
            polling.onWaitEnded(System.nanoTime());
        }

        private boolean isRaised() {
            return isRaised;
        }

        /** Ends the wait, or the next one. Any thread may call it. */
        void raise() {
            isRaised = true;
            LockSupport.unpark(sleeper);                     // does nothing for null
        }
    }
}
