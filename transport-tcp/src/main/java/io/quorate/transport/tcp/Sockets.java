package io.quorate.transport.tcp;

import io.quorate.internal.sockets.PollBeforeSleep;
import io.quorate.internal.sockets.WaitsInSelector;
import io.quorate.port.TransportException;
import io.quorate.port.Wakeable;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/**
 * The sockets of one transport. It knows which of them have work, so an idle one costs nothing, and
 * it limits the system calls of each step, so a crowd cannot stall the duty cycle. For one thread;
 * any thread may call {@link #wake}.
 */
final class Sockets implements Wakeable {
    private static final int READS_MAX = 256;            // of one lane in one poll
    private static final int BYTES_MAX = 2 << 20;        // read or delivered, likewise
    private static final int WRITES_MAX = 256;           // in one flush
    /** For so long after a wait, another look at the selector would be a wasted system call. */
    private static final long AFTER_WAIT_NS = TimeUnit.MICROSECONDS.toNanos(60);
    /** How long a first connection may go unnoticed by a thread that is too busy to wait. */
    private static final long LISTEN_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** After so long a time between two polls, the process may have been paused in its wait. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final Selector selector;
    final BufferPool pool = new BufferPool();
    /** When the current poll began. */
    long nowNs;
    /** The length of the buffers that a member's clients have borrowed. */
    long clientBytes;
    /** What was read and delivered since the current lane's turn began. */
    int handledBytes;
    /** Whether there is no connection, so that a poll could only find a new one. */
    boolean isOnlyListening;

    private final Map<Lane, ArrayDeque<Connection>> readable = new EnumMap<>(Lane.class);
    private final ArrayDeque<Connection> unsent = new ArrayDeque<>();
    private final NanoClock clock;
    private final PollBeforeSleep polling;
    private final BooleanSupplier hasNews = this::hasNews;
    private Selector shared;                     // another transport's; null if there is none
    private Thread selecting;
    private long waitedNs;
    private long lookedNs;                       // when a poll last ran the selector
    private int queuedToRead;
    private int progress;                        // work that no poll has reported yet
    private int released;                        // closed channels that may hold a descriptor
    private volatile boolean isWoken;
    private volatile boolean isSleeping;

    Sockets(final NanoClock clock) {
        this.clock = clock;
        polling = new PollBeforeSleep(clock, Thread::yield);
        nowNs = clock.nanoTime();
        waitedNs = nowNs - LISTEN_NS;
        lookedNs = waitedNs;
        for (final Lane lane : Lane.ALL) {
            readable.put(lane, new ArrayDeque<>());
        }
        try {
            selector = Selector.open();
        } catch (final IOException e) {
            throw new TransportException("transport = tcp cannot open a selector: " + e.getMessage()
                    + "; raise the open file limit (ulimit -n)", e);
        }
    }

    static String format(final InetSocketAddress address) {
        final String host = address.getAddress().getHostAddress();
        return (address.getAddress() instanceof Inet6Address ? "[" + host + "]" : host) + ":"
                + address.getPort();
    }

    /** Begins a poll: reads the clock, finds the sockets that have work, and sends what waits. */
    void beginPoll() {
        final long earlierNs = nowNs;
        nowNs = clock.nanoTime();
        if (isLookDue() || nowNs - earlierNs >= PAUSE_NS) {
            lookedNs = nowNs;
            select(0);
        }
        flush();
    }

    private boolean isLookDue() {
        return isOnlyListening ? nowNs - waitedNs >= LISTEN_NS && nowNs - lookedNs >= LISTEN_NS
                : nowNs - waitedNs >= AFTER_WAIT_NS;
    }

    /** Delivers frames of a lane up to the limit; returns how many. */
    int receive(final Lane lane, final int limit) {
        final ArrayDeque<Connection> queue = readable.get(lane);
        int frames = 0;
        handledBytes = 0;
        for (int left = Math.min(queue.size(), READS_MAX);
                left > 0 && frames < limit && handledBytes < BYTES_MAX; left--) {
            final Connection connection = queue.remove();
            connection.isQueuedToRead = false;
            queuedToRead--;
            frames += connection.receive(limit - frames);
        }
        return frames;
    }

    void toRead(final Connection connection) {
        if (!connection.isQueuedToRead) {
            connection.isQueuedToRead = true;
            queuedToRead++;
            readable.get(connection.lane).add(connection);
        }
    }

    /** Queues a connection for the next flush. Those of members go before those of clients. */
    void toWrite(final Connection connection) {
        if (!connection.isQueuedToWrite) {
            connection.isQueuedToWrite = true;
            if (connection.lane == Lane.CLIENT || connection.limitedBytes() > 0) {
                unsent.addLast(connection);
            } else {
                unsent.addFirst(connection);
            }
        }
    }

    void flush() {
        for (int left = Math.min(unsent.size(), WRITES_MAX); left > 0; left--) {
            final Connection connection = unsent.remove();
            connection.isQueuedToWrite = false;
            progress += connection.flush() ? 1 : 0;
        }
    }

    /** Notes something that may let the transport's owner go on, such as a new connection. */
    void onProgress() {
        progress++;
    }

    /** Returns 1 if there was progress since the last call, else 0. */
    int takeProgress() {
        final int work = Math.min(progress, 1);
        progress = 0;
        return work;
    }

    private boolean hasWork() {
        return queuedToRead > 0 || progress > 0 || !unsent.isEmpty();
    }

    // ---- waiting --------------------------------------------------------------------------------

    @Override
    public boolean await(final long timeoutNs) {
        final long timeoutMs = TimeUnit.NANOSECONDS.toMillis(timeoutNs);
        if (hasWork() || timeoutMs == 0) {
            return hasWork();
        }
        if (!polling.poll(hasNews)) {
            isSleeping = true;                   // before it reads isWoken; wake() does the reverse
            select(isWoken ? 0 : timeoutMs);
            isSleeping = false;
        }
        isWoken = false;
        waitedNs = clock.nanoTime();
        polling.onWaitEnded(waitedNs);
        return true;
    }

    private boolean hasNews() {
        return select(0) > 0 || isWoken;
    }

    @Override
    public void wake() {
        isWoken = true;
        if (isSleeping) {
            selector.wakeup();
        }
    }

    /** Waits for these sockets and for those of another transport, in the latter's selector. */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    boolean awaitWith(final WaitsInSelector other, final long timeoutNs) {
        final Selector its = other.selector();
        if (hasWork()) {
            return true;
        }
        if (its != shared) {
            shared = its;
            for (final SelectionKey key : selector.keys()) {
                ((WatchedChannel) key.attachment()).share(its);
            }
        }
        final long waits = other.waits();
        selecting = Thread.currentThread();
        try {
            return other.await(timeoutNs);
        } finally {
            selecting = null;
            waitedNs = other.waits() == waits ? waitedNs : clock.nanoTime();
        }
    }

    Selector sharedSelector() {
        return shared;
    }

    /** Whether the calling thread is in a selector for these sockets, as their owner. */
    boolean isSelecting() {
        return selecting == Thread.currentThread();
    }

    private int select(final long timeoutMs) {
        selecting = Thread.currentThread();
        try {
            return timeoutMs == 0 ? selector.selectNow(Sockets::onReady)
                    : selector.select(Sockets::onReady, timeoutMs);
        } catch (final IOException e) {
            throw new TransportException("transport = tcp cannot wait for its sockets: "
                    + e.getMessage(), e);
        } finally {
            selecting = null;
        }
    }

    private static void onReady(final SelectionKey key) {
        ((WatchedChannel) key.attachment()).accept(key);
    }

    // ---- closing --------------------------------------------------------------------------------

    void onReleased() {
        released++;
    }

    /** Frees the descriptors that selectors keep of closed channels, if there are so many. */
    void freeReleased(final int count) {
        if (released >= count) {
            released = 0;
            select(0);
            runSharedSelector();
        }
    }

    private void runSharedSelector() {
        try {
            if (shared != null) {
                shared.selectNow(key -> {});
            }
        } catch (final IOException | ClosedSelectorException itsTransportHasLostIt) {
            shared = null;
        }
    }

    /** Sends what the sockets take at once, and closes them. */
    void close() {
        for (final SelectionKey key : List.copyOf(selector.keys())) {
            if (key.attachment() instanceof Connection connection) {
                connection.finish();
            } else {
                ((WatchedChannel) key.attachment()).release();
            }
        }
        CloseHelper.quietClose(selector);
        runSharedSelector();
        pool.clear();
    }
}
