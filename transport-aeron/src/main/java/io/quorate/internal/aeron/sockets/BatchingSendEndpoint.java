package io.quorate.internal.aeron.sockets;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.aeron.status.ChannelEndpointStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for sending. It sends long datagrams of a stream together
 * ({@link SegmentingSender}), reports the streams that have data to {@link OutgoingStreams}, and
 * reads all status messages that wait, where Aeron would read one in a cycle.
 */
abstract class BatchingSendEndpoint extends SendChannelEndpoint {
    /**
     * A run is at most this part of the receiver's window. A queue passes a run on as a whole, so
     * on a slow link, where the window is short, long runs would hold up heartbeats.
     */
    static final int RUNS_PER_WINDOW = 8;
    /** Others of its length may follow such a datagram, as forwarded requests do. */
    static final int LONG_DATAGRAM = 512;

    private final OutgoingStreams streams;
    private final boolean usesOffload;
    private final SegmentingSender sender;
    private final Long2ObjectHashMap<OutgoingStreams.Stream> streamById =
            new Long2ObjectHashMap<>();
    private final UnsafeBuffer datagram = new UnsafeBuffer(0, 0);
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final DataHeaderFlyweight heartbeat =
            new DataHeaderFlyweight(ByteBuffer.allocateDirect(DataHeaderFlyweight.HEADER_LENGTH));
    private final RecentLoss losses = new RecentLoss();
    private final StatusMessageFlyweight status = new StatusMessageFlyweight();
    private final RttMeasurementFlyweight roundTrip = new RttMeasurementFlyweight();
    private DriverConductorProxy conductor;      // Aeron reveals it with the first status message

    BatchingSendEndpoint(final UdpChannel channel, final AtomicCounter indicator,
            final MediaDriver.Context context, final OutgoingStreams streams,
            final boolean usesOffload) {
        super(channel, indicator, context);
        this.streams = streams;
        this.usesOffload = usesOffload;
        heartbeat.version(HeaderFlyweight.CURRENT_VERSION).headerType(HeaderFlyweight.HDR_TYPE_DATA)
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
        sender = new SegmentingSender(new SegmentingSender.Socket() {
            @Override
            public int write(final ByteBuffer bytes) throws IOException {
                return BatchingSendEndpoint.this.write(bytes);
            }

            @Override
            public void segmentAt(final int length) throws IOException {
                UdpOffload.segmentAt(sendDatagramChannel, length);
            }
        }, context.senderCachedNanoClock());
    }

    @Override
    public final void registerForSend(final NetworkPublication publication) {
        streamById.put(Hashing.compoundKey(publication.sessionId(), publication.streamId()),
                streams.new Stream(publication, this));
        super.registerForSend(publication);
    }

    @Override
    public final void unregisterForSend(final NetworkPublication publication) {
        final OutgoingStreams.Stream ended = streamById
                .remove(Hashing.compoundKey(publication.sessionId(), publication.streamId()));
        if (ended != null) {
            ended.onEnded();
            sender.abandon(ended);
        }
        super.unregisterForSend(publication);
    }

    /** Else the driver would add a publication with this tag to a socket that it is closing. */
    @Override
    public final boolean matchesTag(final UdpChannel channel) {
        return status() != ChannelEndpointStatus.CLOSING && super.matchesTag(channel);
    }

    /** Makes one system call that sends; returns the bytes sent. */
    int write(final ByteBuffer bytes) throws IOException {
        return sendDatagramChannel.write(bytes);
    }

    @Override
    public final int send(final ByteBuffer buffer) {
        if (!isOrdinary()) {
            return super.send(buffer);
        }
        final int length = buffer.remaining();
        data.wrap(buffer, buffer.position(), length);
        try {
            final OutgoingStreams.Stream stream = streamOfData();
            return (stream == null ? sender.send(buffer, null, 0) : sendData(buffer, stream))
                    ? length : 0;
        } catch (final IOException failure) {
            report(failure);
            return 0;
        }
    }

    /** Returns the stream of the datagram that is being sent; null if that is no data frame. */
    private OutgoingStreams.Stream streamOfData() {
        final boolean isData = data.headerType() == HeaderFlyweight.HDR_TYPE_DATA
                || data.headerType() == HeaderFlyweight.HDR_TYPE_PAD;
        return isData ? streamById.get(Hashing.compoundKey(data.sessionId(), data.streamId()))
                : null;
    }

    /**
     * Sends Aeron's heartbeat, or the part of a term buffer from its position to its limit. Repairs
     * leave one by one, because something on the path may drop datagrams while they are joined.
     */
    private boolean sendData(final ByteBuffer term, final OutgoingStreams.Stream stream)
            throws IOException {
        final int end = term.limit();
        final boolean mayJoinRun = usesOffload && stream.isNew(data.termId(), end)
                && (term.remaining() >= LONG_DATAGRAM
                        || (data.flags() & FrameDescriptor.END_FRAG_FLAG) == 0);
        if (!sender.send(term, stream, mayJoinRun ? stream.receiverWindow / RUNS_PER_WINDOW : 0)) {
            return false;
        }
        if (data.frameLength() != 0) {
            final boolean isTermFull = end == term.capacity();
            stream.onSent(isTermFull ? data.termId() + 1 : data.termId(), isTermFull ? 0 : end);
        }
        return true;
    }

    /**
     * On a link that loses datagrams, sends Aeron's heartbeat right behind a burst. It tells where
     * the burst ends, so the receiver asks at once for what is missing.
     */
    final void onBurstEnded(final NetworkPublication publication, final int termId,
            final int offset) {
        if (losses.guardsNext()) {
            heartbeat.sessionId(publication.sessionId()).streamId(publication.streamId())
                    .termId(termId).termOffset(offset);
            send(heartbeat.byteBuffer().clear());
        }
    }

    @Override
    public final void onNakMessage(final NakFlyweight message, final UnsafeBuffer buffer,
            final int length, final InetSocketAddress from) {
        losses.onLoss();
        super.onNakMessage(message, buffer, length, from);
    }

    /** False for what only an application's own channels have: several receivers, time stamps. */
    private boolean isOrdinary() {
        return connectAddress != null && sendDatagramChannel != null && !isMulticast()
                && !udpChannel.isChannelSendTimestampEnabled();
    }

    /** Sends the datagrams that were collected; returns false if they must wait for room. */
    final boolean flush() {
        try {
            return sender.flush();
        } catch (final IOException failure) {
            report(failure);
            return true;
        }
    }

    private void report(final IOException failure) {
        if (!(failure instanceof PortUnreachableException)) {
            onSendError(failure, connectAddress, errorHandler);
        }
    }

    /** Reads one datagram; returns its sender, or null if there is none. */
    InetSocketAddress receiveOne(final ByteBuffer buffer) {
        return super.receive(buffer);
    }

    /** Handles the datagrams that wait, up to one of a rare type, which it leaves to the driver. */
    @Override
    public final InetSocketAddress receive(final ByteBuffer buffer) {
        InetSocketAddress from = receiveOne(buffer);
        for (int taken = 1; from != null && taken < BatchingReceiveEndpoint.BATCH_MAX
                && handle(buffer, from); taken++) {
            from = receiveOne(buffer);
        }
        return from;
    }

    /** Returns false for a datagram that ends the batch: one of a rare type. */
    private boolean handle(final ByteBuffer buffer, final InetSocketAddress from) {
        final int length = buffer.position();
        datagram.wrap(buffer);
        if (!isValidFrame(datagram, length)) {
            return true;
        }
        final int type = FrameDescriptor.frameType(datagram, 0);
        if (type == HeaderFlyweight.HDR_TYPE_SM && conductor != null) {
            status.wrap(buffer);
            onStatusMessage(status, datagram, length, from, conductor);
            return true;
        }
        if (type == HeaderFlyweight.HDR_TYPE_RTTM) {     // each new stream measures once
            roundTrip.wrap(buffer);
            onRttMeasurement(roundTrip, datagram, length, from);
            return true;
        }
        return false;
    }

    @Override
    public final void onStatusMessage(final StatusMessageFlyweight message,
            final UnsafeBuffer buffer, final int length, final InetSocketAddress from,
            final DriverConductorProxy conductorProxy) {
        conductor = conductorProxy;
        final OutgoingStreams.Stream stream =
                streamById.get(Hashing.compoundKey(message.sessionId(), message.streamId()));
        if (stream != null) {
            stream.receiverWindow = message.receiverWindowLength();
        }
        super.onStatusMessage(message, buffer, length, from, conductorProxy);
    }
}
