package io.quorate.internal.aeron.driver;

import io.aeron.driver.MediaDriver;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.port.TransportException;
import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.status.CountersReader;

/**
 * The settings of an embedded media driver, for few members that must notice within milliseconds
 * that another one connects or ends.
 */
public final class DriverSettings {
    // The property lets the suite measure a host that grants less.
    private static final int WINDOW = Integer.getInteger("io.quorate.aeron.socketBytes", 2 << 20);

    // How often the driver runs its timers; the end of a stream is noticed that much later.
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(5);
    // The longest time between two status messages. Each wakes a member: at 20 ms they were nine in
    // ten of all messages between idle members.
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(100);
    // After this silence the other end is taken for gone. Heartbeats come every 100 ms.
    public static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(1_000);
    /** A driver that did not run for so long may have been given up by its peers. */
    public static final long PAUSE_NS = SILENCE_NS / 4 * 3;
    // How long a thread may be busy with something else before its driver takes it for dead. Time
    // in which the whole process is suspended does not count: see MonotonicEpochClock.
    static final long EMBEDDED_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    // Long enough to announce the end of a stream once, with a heartbeat.
    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(200);

    // Room for 16,384 counters: 12 for each client and up to 28 for each other member. Each byte is
    // written as a driver starts, with four of labels, and given back as its process dies, before
    // its sockets close: with the usual 8 MiB a killed node is missed later.
    private static final int COUNTERS_BYTES = 2 << 20;
    // One for each counter. A stream has more counters than its end causes commands.
    private static final int COMMANDS_MAX = COUNTERS_BYTES / CountersReader.COUNTER_LENGTH;

    private DriverSettings() {
    }

    /**
     * Returns the settings.
     *
     * @param fileTasks a {@link #commandQueue} for the files that wait to be made or freed
     */
    static MediaDriver.Context context(final String directory, final long silenceNs,
            final OneToOneConcurrentArrayQueue<Runnable> fileTasks) {
        final int window = grantedBuffer();
        return forOneThread(new MediaDriver.Context(), fileTasks)
                .aeronDirectoryName(directory)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .performStorageChecks(SharedMemorySpaceCheck.isVisibleToAeron(directory))
                .epochClock(new MonotonicEpochClock())   // its clients use the same one
                .errorHandler(new AeronErrors("the media driver in " + directory))
                .socketSndbufLength(window)
                .socketRcvbufLength(window)
                .initialWindowLength(window)
                .timerIntervalNs(TIMER_NS)
                .statusMessageTimeoutNs(STATUS_NS)
                .imageLivenessTimeoutNs(silenceNs)
                .publicationConnectionTimeoutNs(silenceNs)
                .publicationLingerTimeoutNs(LINGER_NS)
                .counterValuesBufferLength(COUNTERS_BYTES)
                .clientLivenessTimeoutNs(EMBEDDED_TIMEOUT_NS)
                .publicationUnblockTimeoutNs(EMBEDDED_TIMEOUT_NS + silenceNs);
    }

    /**
     * Lets one thread run all agents of the driver. They send each other commands, and one that
     * finds a queue full waits for room, which on one thread is for ever. Aeron's queues hold 1,024
     * commands, fewer than the end of a thousand clients causes, and their setters are not public.
     */
    private static MediaDriver.Context forOneThread(final MediaDriver.Context context,
            final OneToOneConcurrentArrayQueue<Runnable> fileTasks) {
        setQueue(context, "receiverCommandQueue", commandQueue());
        setQueue(context, "senderCommandQueue", commandQueue());
        setQueue(context, "nativeResourceAgentCommandQueue", fileTasks);
        return context;
    }

    static OneToOneConcurrentArrayQueue<Runnable> commandQueue() {
        return new OneToOneConcurrentArrayQueue<>(COMMANDS_MAX);
    }

    private static void setQueue(final MediaDriver.Context context, final String name,
            final OneToOneConcurrentArrayQueue<Runnable> queue) {
        try {
            final Method setter = MediaDriver.Context.class.getDeclaredMethod(name,
                    OneToOneConcurrentArrayQueue.class);
            setter.setAccessible(true);
            setter.invoke(context, queue);
        } catch (final ReflectiveOperationException | InaccessibleObjectException failure) {
            throw new TransportException("cannot configure the Aeron media driver: " + failure
                    + "; use the version of Aeron in docs/operate/plan.md#platforms", failure);
        }
    }

    /** The socket buffer that the system grants; Aeron warns if it gets less than it asks for. */
    public static int grantedBuffer() {
        try (DatagramChannel probe = DatagramChannel.open()) {
            probe.setOption(StandardSocketOptions.SO_SNDBUF, WINDOW);
            probe.setOption(StandardSocketOptions.SO_RCVBUF, WINDOW);
            return Math.min(WINDOW, Math.min(
                    probe.getOption(StandardSocketOptions.SO_SNDBUF),
                    probe.getOption(StandardSocketOptions.SO_RCVBUF)));
        } catch (final IOException failure) {
            throw new TransportException("cannot open a UDP socket: " + failure.getMessage()
                    + "; allow this process to use the network", failure);
        }
    }
}
