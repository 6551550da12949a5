package io.quorate.internal.aeron.sockets;

import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Writes datagrams to one socket, and joins those of a stream into a <i>run</i>,
 * which one system call sends ({@link UdpOffload}). Nothing is copied, because the datagrams follow
 * each other in Aeron's term buffer. All datagrams of a run but the last have the same length.
 *
 * <p>Datagrams of other streams pass a run that is being collected, so a heartbeat never waits for
 * one. If the kernel, the device or the path refuses a run, it is sent datagram by datagram, and so
 * is all else for a while. For the thread that runs the media driver.
 */
final class SegmentingSender {
    /** The longest payload of a UDP datagram that is a multiple of Aeron's alignment. */
    static final int RUN_BYTES_MAX = 65_504;
    /** The limit of kernels before 6.9. */
    static final int RUN_DATAGRAMS_MAX = 64;
    /** How long runs are avoided after one was refused. The route may have changed by then. */
    static final long SUSPENSION_NS = TimeUnit.SECONDS.toNanos(10);

    /** A connected UDP socket that does not block. */
    interface Socket {
        /** Writes all of the buffer, or nothing if the socket is full; returns how much. */
        int write(ByteBuffer datagram) throws IOException;

        /** See {@link UdpOffload#segmentAt}. */
        void segmentAt(int length) throws IOException;
    }

    private final Socket socket;
    private final NanoClock clock;
    private int socketSegment;                   // as set on the socket; 0 is off
    private boolean isSuspended;
    private long suspendedNs;
    private ByteBuffer term;                     // that holds the run; null if there is none
    private Object stream;
    private int start;
    private int end;
    private int segment;                         // the length of the run's first datagram
    private boolean isComplete;                  // the run takes no more, and waits for room

    SegmentingSender(final Socket socket, final NanoClock clock) {
        this.socket = socket;
        this.clock = clock;
    }

    /**
     * Sends a datagram, or adds it to the run. Call {@link #flush} when no more datagrams are
     * ready, and before a term buffer is freed.
     *
     * @param of       identifies the stream, whose datagrams leave in order
     * @param runBytes the longest run that the datagram may be part of; 0 if it must end
     *                 the run or leave alone
     * @return false if the socket is full, and the datagram must be offered again
     */
    @SuppressWarnings("ReferenceEquality")       // the same buffer, whatever it holds
    boolean send(final ByteBuffer datagram, final Object of, final int runBytes)
            throws IOException {
        final int from = datagram.position();
        final int to = datagram.limit();
        if (datagram == term && !isComplete && from == end && to - from <= segment) {
            end = to;
            if (to - from < segment || !hasRoom(runBytes)) {
                flush();
            }
            return true;
        }
        final boolean beginsRun = 2 * (to - from) <= Math.min(runBytes, RUN_BYTES_MAX)
                && !isSuspended();
        if ((beginsRun || isComplete || of == stream) && !flush()) {
            return false;
        }
        if (!beginsRun) {
            return writeAlone(datagram.limit(to).position(from));
        }
        term = datagram;
        stream = of;
        start = from;
        end = to;
        segment = to - from;
        return true;
    }

    private boolean hasRoom(final int runBytes) {
        return end - start + segment
                <= Math.min(runBytes, Math.min(RUN_BYTES_MAX, RUN_DATAGRAMS_MAX * segment));
    }

    private boolean isSuspended() {
        isSuspended = isSuspended && clock.nanoTime() - suspendedNs < SUSPENSION_NS;
        return isSuspended;
    }

    /**
     * Sends the run, if there is one. If that throws, the run is lost as on the network, and the
     * receiver asks for it.
     *
     * @return false if the socket is full; the run is kept, and all else waits for it
     */
    boolean flush() throws IOException {
        if (term == null) {
            return true;
        }
        isComplete = false;
        try {
            isComplete = !writeRun();
            return !isComplete;
        } finally {
            if (!isComplete) {
                term = null;
                stream = null;
            }
        }
    }

    /** Forgets the run of a stream whose term buffers are about to be freed. */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    void abandon(final Object ended) {
        if (stream == ended) {
            term = null;
            stream = null;
            isComplete = false;
        }
    }

    private boolean writeRun() throws IOException {
        if (end - start > segment && !isSuspended()) {
            try {
                segmentAt(segment);
                return socket.write(term.limit(end).position(start)) > 0;
            } catch (final PortUnreachableException peerIsGone) {
                throw peerIsGone;
            } catch (final IOException refused) {
                suspend();
            }
        }
        for (; start < end; start += segment) {
            if (!writeAlone(term.limit(Math.min(end, start + segment)).position(start))) {
                return false;
            }
        }
        return true;
    }

    /** Writes one datagram. Some kernels refuse even that while the socket's option is set. */
    private boolean writeAlone(final ByteBuffer datagram) throws IOException {
        if (datagram.remaining() > socketSegment) {
            segmentAt(0);                        // or the kernel would cut through its frames
        }
        try {
            return socket.write(datagram) > 0;
        } catch (final IOException failure) {
            if (socketSegment == 0 || failure instanceof PortUnreachableException) {
                throw failure;
            }
            suspend();
            return socket.write(datagram) > 0;
        }
    }

    private void suspend() throws IOException {
        isSuspended = true;
        suspendedNs = clock.nanoTime();
        segmentAt(0);
    }

    private void segmentAt(final int length) throws IOException {
        if (length != socketSegment) {
            socket.segmentAt(length);
            socketSegment = length;
        }
    }
}
