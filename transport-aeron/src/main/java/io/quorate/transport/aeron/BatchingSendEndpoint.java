package io.quorate.transport.aeron;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for sending. It sends the fragments of a message together
 * ({@link SegmentingSender}), reports the streams that have data to {@link OutgoingStreams}, and
 * reads all status messages that wait, where Aeron would read one in a cycle.
 */
abstract class BatchingSendEndpoint extends SendChannelEndpoint {
    /**
     * A run is at most this part of the receiver's window. A queue passes a run on as a whole, so
     * on a slow link, where the window is short, long runs would hold up heartbeats.
     */
    private static final int RUNS_PER_WINDOW = 8;

    private final OutgoingStreams streams;
    private final boolean usesOffload;
    private final SegmentingSender sender;
    private final Long2ObjectHashMap<OutgoingStreams.Stream> streamById =
            new Long2ObjectHashMap<>();
    private final UnsafeBuffer datagram = new UnsafeBuffer(0, 0);
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final StatusMessageFlyweight status = new StatusMessageFlyweight();
    private final RttMeasurementFlyweight roundTrip = new RttMeasurementFlyweight();
    private DriverConductorProxy conductor;      // Aeron reveals it with the first status message

    BatchingSendEndpoint(final UdpChannel channel, final AtomicCounter indicator,
            final MediaDriver.Context context, final OutgoingStreams streams,
            final boolean usesOffload) {
        super(channel, indicator, context);
        this.streams = streams;
        this.usesOffload = usesOffload;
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
        final boolean isData = data.headerType() == HeaderFlyweight.HDR_TYPE_DATA
                || data.headerType() == HeaderFlyweight.HDR_TYPE_PAD;
        final OutgoingStreams.Stream stream = !isData ? null
                : streamById.get(Hashing.compoundKey(data.sessionId(), data.streamId()));
        if (stream != null) {
            stream.onSent();
        }
        final boolean isContinued = stream != null && usesOffload
                && (data.flags() & FrameDescriptor.END_FRAG_FLAG) == 0;
        try {
            return sender.send(buffer, stream,
                    isContinued ? stream.receiverWindow / RUNS_PER_WINDOW : 0) ? length : 0;
        } catch (final IOException failure) {
            report(failure);
            return 0;
        }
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
