package io.quorate.internal.aeron.sockets;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for data, which reads all that waits in one cycle. Aeron takes one
 * datagram in a cycle, and a cycle visits every stream. Then a batch of entries takes dozens of
 * cycles, and the heartbeats of a thousand clients fill the socket, so that the other members'
 * messages wait in it for seconds.
 *
 * <p>It reads until the socket is empty. If it stopped after one short message, acknowledgements
 * could form a standing queue, and each cycle would then answer one client and send one entry.
 *
 * <p>With receive offload, one read returns several datagrams of a sender without their
 * boundaries. They may be of any stream and type, so each frame is handled by itself.
 *
 * <p>It also drops the requests of new clients that come too fast ({@link NewClientPacer}).
 */
abstract class BatchingReceiveEndpoint extends ReceiveChannelEndpoint {
    /** About as many short datagrams as a socket holds, so that none waits for a second cycle. */
    static final int BATCH_MAX = 4096;

    private final IncomingStreams streams;
    private final NanoClock clock;
    private final AtomicCounter bytesReceived;
    private final AtomicCounter invalidPackets;
    private final RecentLoss losses = new RecentLoss();
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final RttMeasurementFlyweight roundTrip = new RttMeasurementFlyweight();

    BatchingReceiveEndpoint(final UdpChannel channel, final DataPacketDispatcher dispatcher,
            final AtomicCounter status, final MediaDriver.Context context,
            final IncomingStreams streams) {
        super(channel, dispatcher, status, context);
        this.streams = streams;
        clock = context.receiverCachedNanoClock();
        bytesReceived = context.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
        invalidPackets = context.systemCounters().get(SystemCounterDescriptor.INVALID_PACKETS);
    }

    /** Reads once; returns the sender, or null if there is no datagram. */
    InetSocketAddress receiveOne(final ByteBuffer buffer) {
        return super.receive(buffer);
    }

    /** Handles a batch of datagrams, and returns null: none is left to the driver. */
    @Override
    public final InetSocketAddress receive(final ByteBuffer buffer) {
        for (int taken = 0; taken < BATCH_MAX; taken++) {
            final InetSocketAddress from = receiveOne(buffer);
            if (from == null) {
                break;
            }
            bytesReceived.getAndAddOrdered(buffer.position());
            handleFrames(buffer, from);
        }
        return null;
    }

    /** Handles all frames of one read. */
    private void handleFrames(final ByteBuffer buffer, final InetSocketAddress from) {
        final int end = buffer.position();
        int at = 0;
        while (at < end) {
            frame.wrap(buffer, at, end - at);
            final int length = lengthOnWire(end - at);
            if (length == 0 || !isValidFrame(frame, length)) {
                return;
            }
            handleFrame(length, from);
            at += length;
        }
    }

    /**
     * Returns how many bytes the frame takes in its datagram; 0, and counts it as invalid, if it
     * does not fit into the {@code rest}. Of padding and of a heartbeat only the header is sent.
     */
    private int lengthOnWire(final int rest) {
        if (rest < HeaderFlyweight.MIN_HEADER_LENGTH) {
            invalidPackets.increment();
            return 0;
        }
        final int declared = frame.getInt(0, ByteOrder.LITTLE_ENDIAN);
        final int length = switch (FrameDescriptor.frameType(frame, 0)) {
            case HeaderFlyweight.HDR_TYPE_PAD -> DataHeaderFlyweight.HEADER_LENGTH;
            case HeaderFlyweight.HDR_TYPE_DATA -> declared == 0 ? DataHeaderFlyweight.HEADER_LENGTH
                    : declared < DataHeaderFlyweight.HEADER_LENGTH ? 0
                    : BitUtil.align(declared, FrameDescriptor.FRAME_ALIGNMENT);
            case HeaderFlyweight.HDR_TYPE_SETUP -> Math.max(declared, SetupFlyweight.HEADER_LENGTH);
            case HeaderFlyweight.HDR_TYPE_RTTM ->
                Math.max(declared, RttMeasurementFlyweight.HEADER_LENGTH);
            default -> declared;
        };
        if (length < HeaderFlyweight.MIN_HEADER_LENGTH || length > rest) {
            invalidPackets.increment();
            return 0;
        }
        return length;
    }

    /** Passes the frame to Aeron. */
    private void handleFrame(final int length, final InetSocketAddress from) {
        switch (FrameDescriptor.frameType(frame, 0)) {
            case HeaderFlyweight.HDR_TYPE_DATA, HeaderFlyweight.HDR_TYPE_PAD -> {
                data.wrap(frame);
                if (streams.takes(data.sessionId(), data.streamId(), length, from,
                        clock.nanoTime())) {
                    onDataPacket(data, frame, length, from, 0);
                }
            }
            case HeaderFlyweight.HDR_TYPE_SETUP -> {
                setup.wrap(frame);
                onSetupMessage(setup, frame, length, from, 0);
            }
            case HeaderFlyweight.HDR_TYPE_RTTM -> {
                roundTrip.wrap(frame);
                onRttMeasurement(roundTrip, frame, length, from, 0);
            }
            default -> {
                // Aeron ignores other frames on this socket too.
            }
        }
    }

    @Override
    public final void sendNakMessage(final ImageConnection[] senders, final int sessionId,
            final int streamId, final int termId, final int offset, final int length) {
        losses.onLoss();
        if (streams.isRepairDue(sessionId, streamId, termId, offset, length, clock.nanoTime())) {
            super.sendNakMessage(senders, sessionId, streamId, termId, offset, length);
        }
    }

    /** Sends it twice on a link that loses datagrams, because the sender may be waiting for it. */
    @Override
    public final void sendStatusMessage(final ImageConnection[] senders, final int sessionId,
            final int streamId, final int termId, final int offset, final int window,
            final short flags) {
        for (int copies = losses.guardsNext() ? 2 : 1; copies > 0; copies--) {
            super.sendStatusMessage(senders, sessionId, streamId, termId, offset, window, flags);
        }
    }

    @Override
    public final void onSetupMessage(final SetupFlyweight request, final UnsafeBuffer buffer,
            final int length, final InetSocketAddress from, final int transportIndex) {
        if (streams.accepts(request.streamId(), clock.nanoTime())) {
            super.onSetupMessage(request, buffer, length, from, transportIndex);
        }
    }
}
