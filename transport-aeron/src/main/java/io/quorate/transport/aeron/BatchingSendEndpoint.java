package io.quorate.transport.aeron;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for sending that keeps up with the status messages of many streams. All
 * clients of a process send to a member from one socket. {@link BatchingReceiveEndpoint} has the
 * reason for batches.
 */
abstract class BatchingSendEndpoint extends SendChannelEndpoint {
    private static final int MANY_PUBLICATIONS = 16;

    private final UnsafeBuffer datagram = new UnsafeBuffer(0, 0);
    private final StatusMessageFlyweight status = new StatusMessageFlyweight();
    private final RttMeasurementFlyweight roundTrip = new RttMeasurementFlyweight();
    private DriverConductorProxy conductor;      // Aeron reveals it with the first status message
    private int publications;

    BatchingSendEndpoint(final UdpChannel channel, final AtomicCounter indicator,
            final MediaDriver.Context context) {
        super(channel, indicator, context);
    }

    @Override
    public final void registerForSend(final NetworkPublication publication) {
        publications++;
        super.registerForSend(publication);
    }

    @Override
    public final void unregisterForSend(final NetworkPublication publication) {
        publications--;
        super.unregisterForSend(publication);
    }

    /** Reads one datagram; returns its sender, or null if there is none. */
    InetSocketAddress receiveOne(final ByteBuffer buffer) {
        return super.receive(buffer);
    }

    /** Handles all datagrams of a batch but the last, which it leaves to the driver. */
    @Override
    public final InetSocketAddress receive(final ByteBuffer buffer) {
        final int limit = publications < MANY_PUBLICATIONS ? 1 : BatchingReceiveEndpoint.BATCH_MAX;
        InetSocketAddress from = receiveOne(buffer);
        for (int taken = 1; from != null && taken < limit && handle(buffer, from); taken++) {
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
        super.onStatusMessage(message, buffer, length, from, conductorProxy);
    }
}
