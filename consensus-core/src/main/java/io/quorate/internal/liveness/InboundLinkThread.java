package io.quorate.internal.liveness;

import io.quorate.internal.links.LivenessLinkTokens;
import io.quorate.internal.os.LinuxCalls;
import io.quorate.internal.os.SeccompCallCheck;
import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.security.Keyring;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;

/**
 * Accepts the connections of the processes that watch this one, as
 * {@link InboundLinks} does, but on a thread with a file descriptor table of its own.
 *
 * <p>A process that is killed frees its memory first, and closes what its threads share after that:
 * 20 to 130 ms later. A table that one thread has alone is closed when that thread ends, which is
 * at once. So the listening socket and all connections are in this thread's table and in no other:
 * after a kill the watchers see the end of the stream at once, and cannot connect again.
 *
 * <p>After {@link #unshare} the thread must load no class from a file and touch no channel of the
 * JDK's, for its descriptors mean other files than those of the other threads. So it calls the C
 * library, allocates nothing, and logs nothing.
 */
final class InboundLinkThread {
    private static final int STANDARD_MAX = 2;           // standard input, output and error
    private static final int CONTROL = 0;                // places in the list for poll
    private static final int LISTENER = 1;
    private static final int FIRST = 2;
    private static final int PLACES = FIRST + InboundLinkSlots.PLACES;
    private static final int PLACE_LENGTH = 8;           // int fd; short events; short revents
    private static final int EVENTS = 4;
    private static final int RETURNED_EVENTS = 6;
    private static final short POLLIN = 1;
    private static final int FREE = -1;                  // poll ignores such a place
    private static final int LAST_THREADS = 2;
    private static final int LAST_NICE = 5;
    private static final int RETRY_MS = 10;              // after a connection could not be accepted

    private final LinuxCalls linux;
    private final TcpKeepAlive keepAlive;
    private final Handshake self;
    private final InboundLinkSlots watchers;
    private final Pipe.SinkChannel control;   // a byte closes connections, its end the server
    private final Thread thread;
    private final CompletableFuture<Boolean> isServing = new CompletableFuture<>();
    private final ByteBuffer places = direct(PLACES * PLACE_LENGTH).order(ByteOrder.nativeOrder());
    private final ByteBuffer received = direct(PLACES * Handshake.LENGTH);
    private final ByteBuffer handshake = direct(Handshake.LENGTH);
    private final long placesAddress = BufferUtil.address(places);
    private final long receivedAddress = BufferUtil.address(received);
    private final long handshakeAddress = BufferUtil.address(handshake);
    private final int[] receivedBytes = new int[PLACES];

    private InboundLinkThread(final Handshake self, final Keyring keyring, final LinuxCalls linux,
            final int listener, final Pipe pipe, final AtomicInteger timesUnwatched)
            throws ReflectiveOperationException {
        this.self = self;
        this.linux = linux;
        keepAlive = new TcpKeepAlive(linux);
        keepAlive.enable(FREE);                          // fails, and links what it calls
        control = pipe.sink();
        watchers = new InboundLinkSlots(self, keyring, this::closeSocket, timesUnwatched);
        self.encode(LivenessLinkTokens.NONE, handshake);        // links what it calls
        place(CONTROL, LinuxCalls.descriptorOf(pipe.source()));
        place(LISTENER, listener);
        thread = new Thread(this::run, "quorate-watchers-" + self.member());
        thread.setDaemon(true);
    }

    private static ByteBuffer direct(final int length) {
        return ByteBuffer.allocateDirect(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Starts a server that takes over the listening socket, which must not be registered with a
     * selector. Returns null, leaving the channel open, if this JVM or host does not support it.
     */
    static InboundLinkThread start(final Handshake self, final Keyring keyring,
            final ServerSocketChannel listener, final AtomicInteger timesUnwatched) {
        try {
            final LinuxCalls linux = new LinuxCalls();
            linux.rehearse();
            final int descriptor = LinuxCalls.descriptorOf(listener);
            final Pipe pipe = Pipe.open();
            try {
                final InboundLinkThread server = new InboundLinkThread(self, keyring, linux,
                        descriptor, pipe, timesUnwatched);
                server.thread.start();
                if (server.isServing.join()) {
                    CloseHelper.quietClose(listener);
                    server.startLastThreads();
                    return server;
                }
                throw new UnsupportedOperationException("close_range needs Linux 5.9 or newer, and"
                        + " under a seccomp filter it also needs -D" + SeccompCallCheck.PROPERTY
                        + "=close_range");
            } catch (final ReflectiveOperationException | RuntimeException | Error e) {
                pipe.sink().close();
                throw e;
            } finally {
                pipe.source().close();
            }
        } catch (final ReflectiveOperationException | IOException | RuntimeException | Error e) {
            System.getLogger(InboundLinkThread.class.getPackageName()).log(
                    Level.INFO,
                    "others will notice a kill of member " + self.member() + " only after its"
                            + " memory is freed, because the faster way is not available: "
                            + e.getMessage());
            return null;
        }
    }

    /**
     * Starts idle, low-priority threads that outlive the server's thread when the process is
     * killed. The last thread to exit must free the process's memory, which would delay closing the
     * connections. Their priority is only slightly lower, or a busy host would take long to end the
     * process.
     */
    private void startLastThreads() {
        for (int i = 0; i < LAST_THREADS; i++) {
            final Thread last = new Thread(() -> {
                linux.setNice(0, LAST_NICE);
                ThreadJoiner.awaitEnd(thread);
            }, "quorate-last-" + self.member());
            last.setDaemon(true);
            last.start();
        }
    }

    /** Breaks the connections of the processes that watch this one, as a network may. For tests. */
    void breakConnections() throws IOException {
        control.write(ByteBuffer.allocate(1));
    }

    /** Closes the listening socket, then the connections. Returns when that is done. */
    void close() {
        CloseHelper.quietClose(control);
        ThreadJoiner.awaitEnd(thread);
    }

    // ---- the thread -----------------------------------------------------------------------------

    private void run() {
        try {
            if (unshare()) {
                isServing.complete(true);
                serve();
                linux.close(descriptor(LISTENER));       // first, as watchers reconnect at once
                linux.closeRange(STANDARD_MAX + 1, -1);
            }
        } finally {
            isServing.complete(false);
        }
    }

    /**
     * Gives this thread a private file descriptor table that holds only the listening socket, the
     * pipe and the standard streams. Returns whether that succeeded.
     */
    private boolean unshare() {
        final int low = Math.min(descriptor(CONTROL), descriptor(LISTENER));
        final int high = Math.max(descriptor(CONTROL), descriptor(LISTENER));
        return linux.unshareBelow(high + 1) == 0 && closeBetween(STANDARD_MAX, low)
                && closeBetween(low, high);
    }

    private boolean closeBetween(final int low, final int high) {
        return high - low <= 1 || linux.closeRange(low + 1, high - 1) == 0;
    }

    private void serve() {
        boolean isAccepting = true;
        while (true) {
            places.putShort(LISTENER * PLACE_LENGTH + EVENTS, isAccepting ? POLLIN : 0);
            final int waitMs = watchers.closeOverdue(System.nanoTime());
            final int ready = linux.poll(placesAddress, FIRST + watchers.count(),
                    isAccepting ? waitMs : RETRY_MS);
            isAccepting = true;
            if (ready < 0) {
                linux.poll(0, 0, 1);                     // a signal, or a lowered limit of files
            }
            if (ready <= 0) {
                continue;
            }
            if (isReady(CONTROL)) {
                if (linux.read(descriptor(CONTROL), receivedAddress, 1) <= 0) {
                    return;
                }
                watchers.closeAll();
                continue;
            }
            for (int watcher = 0; watcher < watchers.count(); watcher++) {
                if (isReady(FIRST + watcher)) {
                    onReady(watcher);
                }
            }
            isAccepting = !isReady(LISTENER) || accept();
        }
    }

    /** Accepts one connection; returns false if that failed, as with too many open files. */
    private boolean accept() {
        final int descriptor = linux.accept(descriptor(LISTENER));
        if (descriptor < 0) {
            return false;
        }
        final int watcher = watchers.take(System.nanoTime());
        if (watcher == InboundLinkSlots.NONE) {
            linux.close(descriptor);
        } else {
            keepAlive.enable(descriptor);
            place(FIRST + watcher, descriptor);
            receivedBytes[watcher] = 0;
        }
        return true;
    }

    /** Reads a watcher's handshake; any further input ends the connection. */
    private void onReady(final int watcher) {
        final int socket = descriptor(FIRST + watcher);
        final int offset = watcher * Handshake.LENGTH;
        final int before = receivedBytes[watcher];
        final int length = before == Handshake.LENGTH ? 0 : linux.receive(socket,
                receivedAddress + offset + before, Handshake.LENGTH - before);
        receivedBytes[watcher] = before + length;
        if (length <= 0 || before + length == Handshake.LENGTH
                && !(watchers.admit(watcher, received, offset, handshake) && answer(socket))) {
            watchers.close(watcher);
        }
    }

    private boolean answer(final int socket) {
        return linux.send(socket, handshakeAddress, Handshake.LENGTH) == Handshake.LENGTH;
    }

    private void closeSocket(final int watcher) {
        linux.close(descriptor(FIRST + watcher));
        place(FIRST + watcher, FREE);
    }

    private void place(final int place, final int descriptor) {
        places.putInt(place * PLACE_LENGTH, descriptor)
                .putShort(place * PLACE_LENGTH + EVENTS, POLLIN)
                .putShort(place * PLACE_LENGTH + RETURNED_EVENTS, (short) 0);
    }

    private int descriptor(final int place) {
        return places.getInt(place * PLACE_LENGTH);
    }

    private boolean isReady(final int place) {
        return places.getShort(place * PLACE_LENGTH + RETURNED_EVENTS) != 0;
    }
}
