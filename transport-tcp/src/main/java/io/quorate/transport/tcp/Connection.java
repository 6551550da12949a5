package io.quorate.transport.tcp;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.sealing.HandshakeFrameSender;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.transport.tcp.BufferPool.Buffer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import org.agrona.DirectBuffer;

/**
 * One non-blocking socket that carries frames: a length of four bytes, and that many bytes. A frame
 * without bytes is a <i>pulse</i>, which only shows that its sender is there.
 */
final class Connection extends WatchedChannel implements HandshakeFrameSender {
    /** The longest frame before the other end has shown who it is. */
    static final int HANDSHAKE_FRAME_MAX = 256;
    static final int FRAME_MAX = SealedFrameHeader.FRAME_MAX;

    private static final int PREFIX = Integer.BYTES;
    private static final int READ_MAX = 256 << 10;
    /** So many unsent bytes are written at once. If they stay, further frames are refused. */
    private static final int UNSENT_MAX = 128 << 10;

    /** What a connection is used for. */
    interface Owner {
        /**
         * Handles a frame or a pulse. Its bytes are valid only during the call.
         *
         * @return false to get it again after {@link Connection#resumeReading}
         */
        boolean onFrame(DirectBuffer buffer, int offset, int length);

        /** Called once, also if the owner itself has closed the connection. */
        void onClosed(End end);

        /** Called when the connection takes frames again after it was full. */
        default void onRoom() {
        }

        /** Called after each read, with the number of bytes that have arrived so far. */
        default void onRead(final long bytes) {
        }
    }

    /** Why a connection has ended. */
    enum End {
        /** This end needs it no longer. */
        CLOSED,
        /** It was refused, reset, or closed by the other end. */
        BROKEN,
        /** The other end has sent nothing for too long. */
        SILENT,
        /** The other end has sent what the protocol does not allow. */
        FOREIGN,
        /** The other end does not read, or holds room that others need. */
        SLOW
    }

    private enum State {
        OPEN,
        /** It takes no more frames, and ends behind the last. */
        ENDING,
        CLOSED
    }

    /** Whether the socket takes bytes. */
    private enum Output {
        CONNECTING, WRITABLE, BLOCKED
    }

    Owner owner;
    Lane lane = Lane.UPKEEP;
    int frameMax = HANDSHAKE_FRAME_MAX;
    /** When bytes were last received and written; until then, when the connection began. */
    long heardNs;
    long wroteNs;
    /** Reads that have ended within a frame. */
    long pieces;
    boolean isQueuedToRead;                      // both belong to Sockets
    boolean isQueuedToWrite;

    private final SocketChannel channel;
    private boolean isLimited;                   // its buffers count towards the clients' limit
    private Buffer in;                           // null while empty
    private Buffer out;                          // null while empty
    private int readLength = BufferPool.LENGTH_MIN;      // both follow the traffic
    private int writeLength = BufferPool.LENGTH_MIN;
    private int heldBytes;
    private long frameNs;                        // when the next frame began to arrive
    private long waitingNs;                      // since when the unsent bytes have not moved
    private long readBytes;
    private SendWindow window;                   // null if only TCP limits what is under way
    private State state = State.OPEN;
    private Output output = Output.WRITABLE;
    private boolean isReadable;
    private boolean isPaused;
    private boolean isDelivering;

    /** Takes over a channel, and closes it if it throws. */
    Connection(final Sockets sockets, final SocketChannel channel, final Owner owner,
            final boolean isLimited) throws IOException {
        super(sockets, channel);
        this.channel = channel;
        this.owner = owner;
        this.isLimited = isLimited;
        heardNs = sockets.nowNs;
        wroteNs = sockets.nowNs;
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            watch(channel.isConnected() ? SelectionKey.OP_READ : 0);
        } catch (final IOException e) {
            release();
            throw e;
        }
    }

    /** Begins to connect. Frames may be offered at once. */
    void connect(final InetSocketAddress address) {
        try {
            output = channel.connect(address) ? Output.WRITABLE : Output.CONNECTING;
            updateInterest();
        } catch (final IOException | UnsupportedAddressTypeException refusedOrNoIpv6) {
            close(End.BROKEN);
        }
    }

    @Override
    void onReady(final int operations) {
        if ((operations & SelectionKey.OP_READ) != 0) {
            isReadable = true;
            sockets.toRead(this);
        }
        if ((operations & (SelectionKey.OP_WRITE | SelectionKey.OP_CONNECT)) != 0) {
            sockets.toWrite(this);
        }
    }

    private void updateInterest() {
        final int read = isPaused ? 0 : SelectionKey.OP_READ;
        interest(switch (output) {
            case CONNECTING -> SelectionKey.OP_CONNECT;
            case WRITABLE -> read;
            case BLOCKED -> read | SelectionKey.OP_WRITE;
        });
    }

    // ---- reading --------------------------------------------------------------------------------

    /** Reads the socket once at most, and delivers frames up to the limit; returns how many. */
    int receive(final int limit) {
        final Lane startLane = lane;
        int frames = 0;
        isDelivering = true;
        try {
            if (isReadable && !isClosed() && !hasWholeFrame()) {
                read();
            }
            while (frames < limit && lane == startLane && !isPaused && hasWholeFrame()) {
                deliver();
                frames++;
            }
        } finally {
            isDelivering = false;
            releaseBuffers();
            if (!isClosed() && !isPaused && (isReadable || hasWholeFrame())) {
                sockets.toRead(this);
            }
        }
        return frames;
    }

    /** A long frame gets room as its bytes arrive, so that claiming a length costs nothing. */
    private void read() {
        final int kept = in == null ? 0 : in.size();
        if (kept == 0) {
            frameNs = sockets.nowNs;
        }
        if (in == null || in.capacity() - in.end < readLength / 2) {
            in = sockets.pool.resize(in, Math.max(readLength, kept + readLength / 2));
        }
        try {
            final int count = channel.read(in.room());
            if (count < 0) {
                close(End.BROKEN);
                return;
            }
            in.end += count;
            if (count > 0) {
                heardNs = sockets.nowNs;
            }
            isReadable = in.end == in.capacity();
            readLength = isReadable ? Math.min(READ_MAX, 4 * readLength)
                    : Math.max(BufferPool.LENGTH_MIN, Math.min(readLength, 4 * count));
            sockets.handledBytes += count;
            pieces += count > 0 && !hasWholeFrame() ? 1 : 0;
            readBytes += count;
            owner.onRead(readBytes);
        } catch (final IOException reset) {
            close(End.BROKEN);
        }
    }

    /** A frame of an impossible length counts as whole, because nothing more of it is needed. */
    private boolean hasWholeFrame() {
        if (isClosed() || in == null || in.size() < PREFIX) {
            return false;
        }
        final int length = in.bytes.getInt(in.start, LITTLE_ENDIAN);
        return length > frameMax || length <= in.size() - PREFIX;
    }

    private void deliver() {
        final int at = in.start;
        final int length = in.bytes.getInt(at, LITTLE_ENDIAN);
        if (length < 0 || length > frameMax) {
            close(End.FOREIGN);
            return;
        }
        sockets.handledBytes += length;
        frameNs = heardNs;
        in.start += PREFIX + length;             // first, in case the owner throws
        if (!isEnding() && !owner.onFrame(in.bytes, at + PREFIX, length) && !isClosed()) {
            in.start = at;
            isPaused = true;
            updateInterest();
        }
    }

    void resumeReading() {
        if (isPaused && !isClosed()) {
            isPaused = false;
            updateInterest();
            sockets.toRead(this);
        }
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Whether a frame has begun to arrive, or waits to be delivered. */
    boolean isReceiving() {
        return in != null;
    }

    /** The time from the first to the newest bytes of that frame; 0 if there is none. */
    long arrivingNs() {
        return isReceiving() ? heardNs - frameNs : 0;
    }

    // ---- writing --------------------------------------------------------------------------------

    /** Whether {@link #offer} would take a frame, however long. */
    boolean hasRoom() {
        return out == null || out.size() < UNSENT_MAX || isEnding();
    }

    @Override
    public boolean offer(final DirectBuffer frame, final int length) {
        return offer(frame, length, frame, 0, 0);
    }

    /** Copies a head and a body as one frame; returns false if there is no room now. */
    boolean offer(final DirectBuffer head, final int headLength, final DirectBuffer body,
            final int offset, final int length) {
        if (state != State.OPEN || !hasRoom()) {
            return state != State.OPEN;
        }
        final int total = PREFIX + headLength + length;
        makeRoom(total);
        out.bytes.putInt(out.end, headLength + length, LITTLE_ENDIAN);
        if (headLength > 0) {
            out.bytes.putBytes(out.end + PREFIX, head, 0, headLength);
        }
        if (length > 0) {
            out.bytes.putBytes(out.end + PREFIX + headLength, body, offset, length);
        }
        out.end += total;
        if (output == Output.WRITABLE) {
            if (hasRoom()) {
                sockets.toWrite(this);
            } else {
                write();
            }
        }
        return true;
    }

    private void makeRoom(final int bytes) {
        if (out == null) {
            waitingNs = sockets.nowNs;
            out = sockets.pool.resize(null, Math.max(bytes, writeLength));
        } else if (out.capacity() - out.end < bytes) {
            out = sockets.pool.resize(out, out.size() + bytes);
        }
        countBuffers();
    }

    /** Sends a pulse, unless other bytes are waiting anyway. */
    void pulse() {
        if (out == null) {
            offer(null, 0, null, 0, 0);
        }
    }

    /** Writes what the socket takes; returns whether that has made room in a full connection. */
    boolean flush() {
        final boolean wasFull = !hasRoom();
        write();
        if (wasFull && hasRoom() && !isClosed()) {
            owner.onRoom();
        }
        return wasFull && hasRoom();
    }

    private void write() {
        try {
            if (isClosed() || output == Output.CONNECTING && !channel.finishConnect()) {
                return;
            }
            final int allowed = out == null ? 0
                    : window == null ? out.size() : window.allow(out.size(), sockets.nowNs);
            final int count = allowed == 0 ? 0 : channel.write(out.content(allowed));
            if (count > 0) {
                writeLength = Math.min(out.end, 2 * UNSENT_MAX);
                out.start += count;
                wroteNs = sockets.nowNs;
                waitingNs = wroteNs;
            }
            if (window != null) {
                window.onWritten(count, sockets.nowNs);
            }
            output = count < allowed ? Output.BLOCKED : Output.WRITABLE;
            updateInterest();
            releaseBuffers();
            if (isEnding() && out == null) {
                channel.shutdownOutput();
            }
        } catch (final IOException refusedOrReset) {
            close(End.BROKEN);
        }
    }

    /** Limits what is under way from now on; so far, that many bytes were written. */
    void useWindow(final long written) {
        window = new SendWindow(written, sockets.nowNs);
    }

    /** Takes the other end's report of the bytes that it has read, which opens the window. */
    void onReport(final long read) {
        if (window != null) {
            window.onReport(read, sockets.nowNs);
            sockets.toWrite(this);
        }
    }

    /** How long the socket has taken none of the bytes that wait; 0 if none wait. */
    long blockedNs() {
        return output == Output.BLOCKED ? sockets.nowNs - waitingNs : 0;
    }

    // ---- memory and the end ---------------------------------------------------------------------

    /** The length of its buffers that counts towards the clients' limit. */
    int limitedBytes() {
        return isLimited ? heldBytes : 0;
    }

    /** When the bytes in those buffers last moved. */
    long movedNs() {
        return out != null ? waitingNs : heardNs;
    }

    /** The input stays during a delivery, because the owner may close and still read its frame. */
    private void releaseBuffers() {
        if (in != null && !isDelivering && (isClosed() || in.size() == 0)) {
            sockets.pool.giveBack(in);
            in = null;
        }
        if (out != null && (isClosed() || out.size() == 0)) {
            sockets.pool.giveBack(out);
            out = null;
        }
        countBuffers();
    }

    private void countBuffers() {
        final int held = (in == null ? 0 : in.capacity()) + (out == null ? 0 : out.capacity());
        sockets.clientBytes += isLimited ? held - heldBytes : 0;
        heldBytes = held;
    }

    /** Takes its buffers out of the clients' limit, as it has turned out to be a member's. */
    void liftLimit() {
        sockets.clientBytes -= isLimited ? heldBytes : 0;
        isLimited = false;
    }

    /** The address of the other end, for the log. */
    String remoteAddress() {
        final InetSocketAddress remote =
                (InetSocketAddress) channel.socket().getRemoteSocketAddress();
        return remote == null ? "" : Sockets.format(remote);
    }

    boolean isClosed() {
        return state == State.CLOSED;
    }

    /**
     * Sends what was offered, and then the end of the stream. What arrives is discarded until the
     * other end closes, because a reset could cost it the last frames.
     */
    void endBehindUnsent() {
        if (state == State.OPEN) {
            state = State.ENDING;
        }
        resumeReading();
        sockets.toWrite(this);
    }

    boolean isEnding() {
        return state == State.ENDING;
    }

    /** Hands the socket what it takes at once, and closes it. */
    void finish() {
        write();
        close(End.CLOSED);
    }

    /** Closes the socket and drops what is unsent. Idempotent. */
    void close(final End end) {
        if (!isClosed()) {
            state = State.CLOSED;
            release();
            releaseBuffers();
            owner.onClosed(end);
        }
    }
}
