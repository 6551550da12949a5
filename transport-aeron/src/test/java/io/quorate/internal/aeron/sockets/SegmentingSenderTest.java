package io.quorate.internal.aeron.sockets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

/** Whatever the kernel does, the wire carries the datagrams that Aeron has cut, and no others. */
class SegmentingSenderTest {
    private static final int MTU = 1408;
    private static final int ANY = SegmentingSender.RUN_BYTES_MAX;

    private final Kernel kernel = new Kernel();
    private final CachedNanoClock clock = new CachedNanoClock();
    private final SegmentingSender sender = new SegmentingSender(kernel, clock);
    private final Stream bulk = new Stream();
    private final Stream control = new Stream();

    private record Datagram(Stream stream, int offset, int length) {
    }

    /** A term buffer, and the datagrams of it that the sender has accepted. */
    private final class Stream {
        private final ByteBuffer term = ByteBuffer.allocate(1 << 20);
        private final List<Datagram> accepted = new ArrayList<>();
        private int offset;

        boolean send(final int length, final int runBytes) throws IOException {
            if (!sender.send(term.limit(offset + length).position(offset), this, runBytes)) {
                return false;
            }
            accepted.add(new Datagram(this, offset, length));
            offset = offset + length + 2 * ANY > term.capacity() ? 0 : offset + length;
            return true;
        }

        void sendMessage(final int fragments, final int mtu, final int runBytes)
                throws IOException {
            for (int i = 1; i < fragments; i++) {
                assertTrue(send(mtu, runBytes));
            }
            assertTrue(send(64, 0));
        }

        List<Datagram> onWire() {
            return kernel.wire.stream().filter(datagram -> datagram.stream() == this).toList();
        }
    }

    /** Cuts what is written as Linux does, and has its limits. */
    private final class Kernel implements SegmentingSender.Socket {
        private final List<Datagram> wire = new ArrayList<>();
        private final List<Integer> writes = new ArrayList<>();
        private BooleanSupplier isFull = () -> false;
        private BooleanSupplier refusesOffload = () -> false;
        private boolean knowsOption = true;
        private IOException failure;
        private int segment;

        @Override
        @SuppressWarnings("ReferenceEquality")   // the same buffer, whatever it holds
        public int write(final ByteBuffer bytes) throws IOException {
            final int length = bytes.remaining();
            assertTrue(length <= ANY && (segment == 0 || length <= 64 * segment));
            if (failure != null) {
                throw failure;
            }
            if (segment > 0 && refusesOffload.getAsBoolean()) {
                throw new IOException("Input/output error");
            }
            if (isFull.getAsBoolean()) {
                return 0;
            }
            writes.add(length);
            final int step = segment == 0 ? length : segment;
            for (int at = 0; at < length; at += step) {
                wire.add(new Datagram(bytes == bulk.term ? bulk : control, bytes.position() + at,
                        Math.min(step, length - at)));
            }
            bytes.position(bytes.limit());
            return length;
        }

        @Override
        public void segmentAt(final int length) throws IOException {
            if (!knowsOption) {
                throw new IOException("Protocol not available");
            }
            segment = length;
        }
    }

    @Test
    void theFragmentsOfAMessageTakeOneSystemCall() throws IOException {
        bulk.sendMessage(46, MTU, ANY);

        assertEquals(List.of(45 * MTU + 64), kernel.writes);
        assertEquals(bulk.accepted, kernel.wire);
    }

    @Test
    void aRunEndsAtTheKernelsLimitsAndAtTheGivenLength() throws IOException {
        bulk.sendMessage(48, MTU, ANY);
        bulk.sendMessage(66, 256, ANY);
        bulk.sendMessage(6, MTU, 4 * MTU + 100);

        assertEquals(List.of(46 * MTU, MTU + 64, 64 * 256, 256 + 64, 4 * MTU, MTU + 64),
                kernel.writes);
    }

    @Test
    void aHeartbeatPassesTheRunThatIsBeingCollected() throws IOException {
        bulk.send(MTU, ANY);
        control.send(96, 0);
        bulk.sendMessage(3, MTU, ANY);

        assertEquals(List.of(96, 3 * MTU + 64), kernel.writes);
    }

    /** Transports with different settings may share a socket. */
    @Test
    void aLongerDatagramOfAnotherStreamIsNotCut() throws IOException {
        bulk.sendMessage(3, MTU, ANY);
        control.send(8_192, 0);

        assertEquals(control.accepted, control.onWire());
    }

    @Test
    void aRefusedRunIsSentDatagramByDatagramAndRunsAreTriedAgainLater() throws IOException {
        kernel.refusesOffload = () -> true;
        bulk.sendMessage(3, MTU, ANY);
        kernel.refusesOffload = () -> false;
        bulk.sendMessage(2, MTU, ANY);
        clock.advance(SegmentingSender.SUSPENSION_NS);
        bulk.sendMessage(2, MTU, ANY);

        assertEquals(List.of(MTU, MTU, 64, MTU, 64, MTU + 64), kernel.writes);
        assertEquals(bulk.accepted, kernel.wire);
    }

    @Test
    void aKernelWithoutTheOptionGetsPlainDatagrams() throws IOException {
        kernel.knowsOption = false;
        bulk.sendMessage(3, MTU, ANY);

        assertEquals(List.of(MTU, MTU, 64), kernel.writes);
    }

    @Test
    void aRunThatFindsTheSocketFullIsKeptAndAllElseWaits() throws IOException {
        kernel.isFull = () -> true;
        bulk.sendMessage(3, MTU, ANY);
        assertFalse(sender.flush());
        assertFalse(bulk.send(MTU, ANY));

        kernel.isFull = () -> false;
        assertTrue(sender.flush());
        assertEquals(bulk.accepted, kernel.wire);
    }

    @Test
    void aRunThatFailsIsDroppedSoThatItHoldsUpNoHeartbeat() throws IOException {
        bulk.send(MTU, ANY);
        bulk.send(MTU, ANY);
        kernel.failure = new PortUnreachableException();
        assertThrows(PortUnreachableException.class, sender::flush);

        kernel.failure = null;
        control.send(96, 0);
        assertTrue(sender.flush());
        assertEquals(List.of(96), kernel.writes);
    }

    /** Its term buffer is unmapped soon after. */
    @Test
    void theRunOfAnEndedStreamIsNotRead() throws IOException {
        bulk.send(MTU, ANY);
        sender.abandon(bulk);

        assertTrue(sender.flush());
        assertEquals(Collections.emptyList(), kernel.writes);
    }

    @Test
    void eachAcceptedDatagramLeavesOnceAndInOrderWhileTheSocketFillsAndRefuses()
            throws IOException {
        final SplittableRandom random = new SplittableRandom(50);
        kernel.isFull = () -> random.nextInt(10) == 0;
        kernel.refusesOffload = () -> random.nextInt(50) == 0;
        for (int i = 0; i < 100_000; i++) {
            final Stream stream = random.nextInt(5) == 0 ? control : bulk;
            final int mtu = stream == bulk ? MTU : 8_192;
            if (random.nextInt(8) == 0) {
                stream.send(32 * random.nextInt(1, mtu / 32 + 1), 0);
            } else {
                stream.send(mtu, random.nextInt(2 * ANY));
            }
            clock.advance(SegmentingSender.SUSPENSION_NS / 100);
        }
        kernel.isFull = () -> false;
        sender.flush();

        assertEquals(bulk.accepted, bulk.onWire());
        assertEquals(control.accepted, control.onWire());
        assertTrue(kernel.writes.size() < kernel.wire.size(), "some datagrams left together");
    }
}
