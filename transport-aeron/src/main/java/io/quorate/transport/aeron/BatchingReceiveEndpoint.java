package io.quorate.transport.aeron;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for data that keeps up with a crowd of clients. Aeron takes one datagram
 * from a socket in a cycle, and a cycle visits every stream. A thousand streams send 10,000
 * datagrams a second even when idle, which is more than there are cycles: the socket fills, and the
 * other members' messages wait in it for seconds. So a cycle goes on reading after a datagram
 * without a message, such as Aeron's heartbeat, and after any datagram if there are many streams
 * or new clients wait.
 *
 * <p>It also drops the requests of new clients that come too fast ({@link NewClientPacer}).
 */
abstract class BatchingReceiveEndpoint extends ReceiveChannelEndpoint {
    /** About as many short datagrams as a socket holds, so that none waits for a second cycle. */
    static final int BATCH_MAX = 4096;
    /** With so many streams, one message in a cycle may be too few. */
    static final int MANY_STREAMS = 32;
    /** For so long after a client was turned away, more of them count as waiting. */
    private static final long CROWDED_NS = TimeUnit.SECONDS.toNanos(1);

    private final IncomingStreams streams;
    private final NanoClock clock;
    private final UnsafeBuffer datagram = new UnsafeBuffer(0, 0);
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final RttMeasurementFlyweight roundTrip = new RttMeasurementFlyweight();
    private long crowdedUntilNs = System.nanoTime();

    BatchingReceiveEndpoint(final UdpChannel channel, final DataPacketDispatcher dispatcher,
            final AtomicCounter status, final MediaDriver.Context context,
            final IncomingStreams streams) {
        super(channel, dispatcher, status, context);
        this.streams = streams;
        clock = context.receiverCachedNanoClock();
    }

    /** Reads one datagram; returns its sender, or null if there is none. */
    InetSocketAddress receiveOne(final ByteBuffer buffer) {
        return super.receive(buffer);
    }

    /** Handles all datagrams of a batch but the last, which it leaves to the driver. */
    @Override
    public final InetSocketAddress receive(final ByteBuffer buffer) {
        InetSocketAddress from = receiveOne(buffer);
        for (int taken = 1; from != null && taken < BATCH_MAX && continuesBatch(buffer)
                && handle(buffer, from); taken++) {
            from = receiveOne(buffer);
        }
        return from;
    }

    private boolean continuesBatch(final ByteBuffer buffer) {
        final boolean hasMessage = buffer.position() > SetupFlyweight.HEADER_LENGTH;
        return !hasMessage || streams.count() >= MANY_STREAMS
                || clock.nanoTime() - crowdedUntilNs < 0;
    }

    /** Handles one datagram; returns false if it is of a rare type, which ends the batch. */
    private boolean handle(final ByteBuffer buffer, final InetSocketAddress from) {
        final int length = buffer.position();
        datagram.wrap(buffer);
        if (!isValidFrame(datagram, length)) {
            return true;
        }
        final int type = FrameDescriptor.frameType(datagram, 0);
        if (type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD) {
            data.wrap(buffer);
            onDataPacket(data, datagram, length, from, 0);
            return true;
        }
        if (type == HeaderFlyweight.HDR_TYPE_SETUP) {
            setup.wrap(buffer);
            onSetupMessage(setup, datagram, length, from, 0);
            return true;
        }
        if (type == HeaderFlyweight.HDR_TYPE_RTTM) {     // each new stream measures once
            roundTrip.wrap(buffer);
            onRttMeasurement(roundTrip, datagram, length, from, 0);
            return true;
        }
        return false;
    }

    @Override
    public final void onSetupMessage(final SetupFlyweight request, final UnsafeBuffer buffer,
            final int length, final InetSocketAddress from, final int transportIndex) {
        if (streams.accepts(request.streamId(), clock.nanoTime())) {
            super.onSetupMessage(request, buffer, length, from, transportIndex);
        } else {
            crowdedUntilNs = clock.nanoTime() + CROWDED_NS;
        }
    }
}
