package io.quorate.benchmarks.rig;

import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Adds latency to a member's transport: each message is delivered half a round trip after it
 * arrived, in the same order. Messages wait in a ring; those that find no room there are lost, as
 * on any network.
 */
final class DelayedLink extends ForwardingTransport {
    private static final int RING_BYTES = 64 << 20;
    private static final int FRAME = 1;

    private final long delayNs;
    private final OneToOneRingBuffer underWay;
    private final FrameHandler onArrival = this::onArrival;
    private final ControlledMessageHandler onFrame = this::onFrame;
    private FrameHandler handler;
    private long nowNs;

    /** Drops what {@code ring} still holds for an earlier run of the member. */
    DelayedLink(final Transport bare, final long delayNs, final OneToOneRingBuffer ring) {
        super(bare);
        this.delayNs = delayNs;
        underWay = ring;
        while (ring.size() > 0) {
            ring.read((type, buffer, offset, length) -> {});
        }
    }

    /** Allocates a ring. A member keeps it, as a timed restart must not include the allocation. */
    static OneToOneRingBuffer newRing() {
        return new OneToOneRingBuffer(new UnsafeBuffer(
                ByteBuffer.allocateDirect(RING_BYTES + RingBufferDescriptor.TRAILER_LENGTH)));
    }

    @Override
    public int poll(final FrameHandler to, final int limit) {
        nowNs = System.nanoTime();
        final int arrived = transport.poll(onArrival, limit);
        handler = to;
        return arrived + underWay.controlledRead(onFrame, limit);
    }

    private void onArrival(final DirectBuffer buffer, final int offset, final int length) {
        final int at = underWay.tryClaim(FRAME, Long.BYTES + length);
        if (at < 0) {
            return;
        }
        underWay.buffer().putLong(at, nowNs + delayNs);
        underWay.buffer().putBytes(at + Long.BYTES, buffer, offset, length);
        underWay.commit(at);
    }

    private ControlledMessageHandler.Action onFrame(final int type,
            final MutableDirectBuffer buffer, final int offset, final int length) {
        if (buffer.getLong(offset) - nowNs > 0) {
            return ControlledMessageHandler.Action.ABORT;
        }
        handler.onFrame(buffer, offset + Long.BYTES, length - Long.BYTES);
        return ControlledMessageHandler.Action.CONTINUE;
    }
}
