package io.quorate.internal.aeron.sockets;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.quorate.internal.sockets.PollBeforeSleep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Lets the thread that runs a media driver wait in the kernel until one of its sockets can be read.
 * The driver creates its endpoints through this class, which registers each socket.
 *
 * <p>The driver tries to read all of its sockets in each run, which costs a system call each. Those
 * that have no datagram, as their {@link SocketReadPredictor} knows, are left out. A run that only
 * sends reads none.
 */
public final class DriverSocketWaiter implements AutoCloseable {
    private final Map<DatagramChannel, SocketReadPredictor> open = new ConcurrentHashMap<>();
    private final Map<SocketAddress, SocketReadPredictor> receivers = new ConcurrentHashMap<>();
    private final Consumer<SelectionKey> onReadable = this::noteReadable;
    private final BooleanSupplier hasNews = this::hasNews;
    private final PollBeforeSleep polling = new PollBeforeSleep(System::nanoTime, Thread::yield);
    private final AtomicInteger clients = new AtomicInteger();
    private final IncomingStreams streams;
    private final OutgoingStreams outgoing;
    private final boolean usesOffload;
    private volatile boolean hasApplicationClients;
    private volatile boolean isOpen;                     // a thread that runs the driver may wait
    private volatile boolean isWoken;
    private volatile boolean isSleeping;                 // in the selector, or about to be
    private volatile Selector selector;                  // created by the first wait
    private String directory;                            // of the driver, for errors
    private long waits;
    private long waitedNs;                               // when the last wait ended
    private int receivedBytes;
    private boolean isSending;                           // the current run reads no socket

    /**
     * For the driver that receives and sends these streams.
     *
     * @param usesOffload whether its sockets ask for {@link UdpOffload}
     */
    public DriverSocketWaiter(final IncomingStreams streams, final OutgoingStreams outgoing,
            final boolean usesOffload) {
        this.streams = streams;
        this.outgoing = outgoing;
        this.usesOffload = usesOffload;
    }

    /**
     * Makes the driver create its UDP endpoints through this object. Call it before the driver
     * starts.
     */
    public void attachTo(final MediaDriver.Context context) {
        isOpen = true;
        directory = context.aeronDirectoryName();
        context.receiveChannelEndpointSupplier(Receiving::new)
                .sendChannelEndpointSupplier(Sending::new);
    }

    /** Adds {@code more}, 1 or -1, to the count of Aeron clients that belong to transports. */
    public void count(final int more) {
        clients.addAndGet(more);
    }

    /** Records the number of all the driver's Aeron clients, to detect those of an application. */
    public void onAllClients(final int all) {
        hasApplicationClients = all > clients.get();
    }

    public boolean hasApplicationClients() {
        return hasApplicationClients;
    }

    /** Whether one Aeron client alone uses the driver. */
    public boolean hasOneClient() {
        return clients.get() == 1 && !hasApplicationClients;
    }

    /**
     * Blocks until one of the driver's sockets is readable, {@link #wake} is called, or the timeout
     * expires. The wait is shortened while a lost datagram is being requested, or datagrams wait
     * for room in a socket. For one thread at a time.
     *
     * @return false, without waiting, if the driver is external or closed
     */
    public boolean awaitSockets(final long timeoutNs) {
        if (!isOpen) {
            return false;
        }
        final long timeoutMs = TimeUnit.NANOSECONDS.toMillis(hasGap() || outgoing.isBlocked()
                ? Math.min(timeoutNs, IncomingStreams.REPAIR_CHECK_NS) : timeoutNs);
        if (timeoutMs > 0) {                             // 0 would wait for ever
            select(timeoutMs);
        }
        return true;
    }

    /** Whether a stream waits for a lost datagram. */
    boolean hasGap() {
        return streams.hasGap();
    }

    private void select(final long timeoutMs) {
        try {
            if (selector == null) {
                open();
            }
            waits++;
            if (!polling.poll(hasNews)) {
                sleep(timeoutMs);
            }
            isWoken = false;                             // the caller now looks for its work
            waitedNs = System.nanoTime();
            polling.onWaitEnded(waitedNs);
        } catch (final ClosedSelectorException driverIsClosed) {
            isOpen = false;
        } catch (final IOException failure) {
            throw failed("wait for the sockets", failure);
        }
    }

    /** Sleeps unless {@link #wake} came first. Each sets its flag before it reads the other's. */
    private void sleep(final long timeoutMs) throws IOException {
        isSleeping = true;
        try {
            if (isWoken) {
                selector.selectNow(onReadable);
            } else {
                selector.select(onReadable, timeoutMs);
            }
        } finally {
            isSleeping = false;
        }
    }

    /** Whether a socket can be read or {@link #wake} was called; does not wait. */
    private boolean hasNews() {
        try {
            return selector.selectNow(onReadable) > 0 || isWoken;
        } catch (final IOException failure) {
            throw failed("poll the sockets", failure);
        }
    }

    @SuppressWarnings("unchecked")
    private void noteReadable(final SelectionKey key) {
        if (key.attachment() instanceof SocketReadPredictor socket) {
            socket.onReadable(waits);
        } else {
            ((Consumer<SelectionKey>) key.attachment()).accept(key);
        }
    }

    /** See {@code WaitsInSelector.selector}. */
    public Selector selector() {
        try {
            if (selector == null && isOpen) {
                open();
            }
            return isOpen ? selector : null;
        } catch (final IOException failure) {
            throw failed("open the selector", failure);
        }
    }

    /** How often a thread has waited in the selector. */
    public long waits() {
        return waits;
    }

    private void open() throws IOException {
        selector = Selector.open();
        open.forEach(this::register);
    }

    /** Ends a wait, or the next one. Any thread may call it. */
    public void wake() {
        isWoken = true;
        if (isSleeping) {
            selector.wakeup();
        }
    }

    /** Records whether the driver's next run only sends. Call it before each run. */
    public void beforeRun(final boolean onlySends) {
        streams.onCycle();
        isSending = onlySends;
        receivedBytes = 0;
    }

    /** How many bytes the last run has read. Aeron does not count those of a batch as work. */
    public int receivedBytes() {
        return receivedBytes;
    }

    /** Whether reading this socket can be skipped, as it would probably find nothing. */
    private boolean isEmpty(final SocketReadPredictor socket, final long nowNs) {
        if (isSending) {
            return true;
        }
        if (socket.hasDatagram(waits)) {
            return false;
        }
        final boolean isWaitedFor = waits > 0 && hasOneClient();
        return isWaitedFor && nowNs - waitedNs < SocketReadPredictor.AFTER_WAIT_NS
                || socket.isEmpty(nowNs, isWaitedFor);
    }

    private InetSocketAddress received(final SocketReadPredictor socket, final long nowNs,
            final InetSocketAddress from, final ByteBuffer buffer) {
        if (from == null) {
            socket.onEmpty(nowNs);
        } else {
            socket.onReceived(nowNs);
            receivedBytes += buffer.position();
        }
        return from;
    }

    private void opened(final DatagramChannel channel, final SocketReadPredictor socket) {
        open.put(channel, socket);
        if (selector != null) {
            register(channel, socket);
        }
    }

    private void register(final DatagramChannel channel, final SocketReadPredictor socket) {
        try {
            channel.register(selector, SelectionKey.OP_READ, socket);
        } catch (final ClosedChannelException closedMeanwhile) {
            open.remove(channel);
        }
    }

    /** Deregisters a closed socket; its port is free only after every selector has done so. */
    private void closed(final DatagramChannel channel) {
        if (channel != null && open.remove(channel) != null
                && selector != null && selector.isOpen()) {
            try {
                wake();                                  // a waiting thread holds the selector
                selector.selectNow();
            } catch (final IOException failure) {
                throw failed("release a closed socket", failure);
            }
        }
    }

    /** Ends all waiting. Call it before closing the driver, which a waiting thread would block. */
    public void end() {
        isOpen = false;
        wake();
    }

    @Override
    public void close() {
        if (selector != null) {
            try {
                selector.close();
            } catch (final IOException failure) {
                throw failed("close the selector", failure);
            }
        }
    }

    private UncheckedIOException failed(final String action, final IOException failure) {
        return new UncheckedIOException("cannot " + action + " of the media driver in " + directory
                + ": " + failure.getMessage(), failure);
    }

    /** Receives data. */
    private final class Receiving extends BatchingReceiveEndpoint {
        private final SocketReadPredictor socket = new SocketReadPredictor(true);
        private final NanoClock clock;
        private SocketAddress address;

        Receiving(final UdpChannel channel, final DataPacketDispatcher dispatcher,
                final AtomicCounter status, final MediaDriver.Context context) {
            super(channel, dispatcher, status, context, streams);
            clock = context.receiverCachedNanoClock();
        }

        @Override
        public void openChannel() {
            super.openChannel();
            address = receiveDatagramChannel().socket().getLocalSocketAddress();
            receivers.put(address, socket);
            if (usesOffload) {
                UdpOffload.coalesceReceived(receiveDatagramChannel());
            }
            opened(receiveDatagramChannel(), socket);
        }

        @Override
        InetSocketAddress receiveOne(final ByteBuffer buffer) {
            final long nowNs = clock.nanoTime();
            return isEmpty(socket, nowNs) ? null
                    : received(socket, nowNs, super.receiveOne(buffer), buffer);
        }

        @Override
        public void close() {
            super.close();
            if (address != null) {
                receivers.remove(address, socket);
            }
            closed(receiveDatagramChannel());
        }
    }

    /** Sends data, and receives status messages. */
    private final class Sending extends BatchingSendEndpoint {
        private final SocketReadPredictor socket = new SocketReadPredictor(false);
        private final NanoClock clock;

        Sending(final UdpChannel channel, final AtomicCounter status,
                final MediaDriver.Context context) {
            super(channel, status, context, outgoing, usesOffload);
            clock = context.senderCachedNanoClock();
        }

        @Override
        public void openChannel() {
            super.openChannel();
            opened(receiveDatagramChannel(), socket);
        }

        @Override
        int write(final ByteBuffer buffer) throws IOException {
            final SocketReadPredictor receiver = receivers.get(connectAddress);
            if (receiver != null) {
                receiver.onSent(clock.nanoTime());
            }
            socket.onWritten(buffer.remaining());
            return super.write(buffer);
        }

        @Override
        InetSocketAddress receiveOne(final ByteBuffer buffer) {
            final long nowNs = clock.nanoTime();
            return isEmpty(socket, nowNs) ? null
                    : received(socket, nowNs, super.receiveOne(buffer), buffer);
        }

        @Override
        public void close() {
            super.close();
            closed(receiveDatagramChannel());
        }
    }

    /**
     * What a media driver knows about the datagrams that wait in one of its sockets. A read that
     * would find none costs a system call, so it is left out.
     *
     * <p>A datagram that this driver has sent to its own socket is expected there. Others may come
     * at any time, and nothing tells but a wait or a read. So a socket counts as empty only for a
     * while, and not at all while another driver sends data to it, unless the thread waits for its
     * sockets.
     */
    static final class SocketReadPredictor {
        /**
         * How long a socket counts as empty to which others send data; and how late one's own is.
         */
        static final long EMPTY_NS = TimeUnit.MICROSECONDS.toNanos(20);
        /**
         * How long the sockets count as empty that a wait did not name: as long as it takes to
         * answer a message. A thread without work waits again by then, which tells of all sockets
         * in one call.
         */
        static final long AFTER_WAIT_NS = TimeUnit.MICROSECONDS.toNanos(60);
        /** How long any other socket does. Status messages may come so late: windows are large. */
        static final long QUIET_NS = TimeUnit.MICROSECONDS.toNanos(200);
        /** How long a socket does that has sent few bytes, as they cause no status message. */
        static final long CALM_NS = TimeUnit.MILLISECONDS.toNanos(2);
        static final int FEW_BYTES = 4 << 10;
        /** How long another driver counts as sending; it sends a heartbeat every 100 ms. */
        static final long SENDER_NS = TimeUnit.SECONDS.toNanos(1);
        private static final long NEVER = -1;

        private final boolean isForData;
        private long readableAfter = NEVER;          // the last wait that found a datagram
        private int expected;                        // sent by this driver, and not yet received
        private long sentNs;                         // when the last of them was sent
        private long emptyNs;                        // when it was last found empty
        private long otherSenderNs;                  // when another driver's datagram was received
        private long writtenBytes;                   // since then
        private boolean hasOtherSender;

        /** For a socket that receives data, which is urgent, or one for status messages. */
        SocketReadPredictor(final boolean isForData) {
            this.isForData = isForData;
        }

        /** Records that select number {@code wait} has found this socket readable. */
        void onReadable(final long wait) {
            readableAfter = wait;
        }

        /** Records that this driver has sent a datagram to this socket, which is one of its own. */
        void onSent(final long nowNs) {
            expected++;
            sentNs = nowNs;
        }

        /** Records that a read has received a datagram. */
        void onReceived(final long nowNs) {
            if (expected == 0) {
                hasOtherSender = isForData;
                otherSenderNs = nowNs;
            } else if (--expected == 0) {
                emptyNs = nowNs;
            }
        }

        /** Records that a read has found no datagram. */
        void onEmpty(final long nowNs) {
            readableAfter = NEVER;
            if (nowNs - sentNs >= EMPTY_NS) {
                expected = 0;                        // what was sent is lost
            }
            emptyNs = nowNs;
            writtenBytes = 0;
        }

        /** Records that data has left through this socket, which its receiver may answer. */
        void onWritten(final int bytes) {
            writtenBytes += bytes;
        }

        /**
         * Returns whether a datagram is known to be waiting: the select numbered {@code lastWait}
         * found one, or this driver sent one to itself.
         */
        boolean hasDatagram(final long lastWait) {
            return expected > 0 || readableAfter == lastWait;
        }

        /**
         * Whether the socket was recently found empty, and no datagram is likely to have arrived
         * since.
         *
         * @param isWaitedFor whether the thread waits for its sockets as soon as there is nothing
         *                    to do
         */
        boolean isEmpty(final long nowNs, final boolean isWaitedFor) {
            if (hasOtherSender(nowNs)) {
                return isWaitedFor && nowNs - emptyNs < EMPTY_NS;
            }
            final boolean isCalm = isWaitedFor && !isForData && writtenBytes < FEW_BYTES;
            return nowNs - emptyNs < (isCalm ? CALM_NS : QUIET_NS);
        }

        private boolean hasOtherSender(final long nowNs) {
            hasOtherSender &= nowNs - otherSenderNs < SENDER_NS;
            return hasOtherSender;
        }
    }
}
