package io.quorate.internal.aeron.sockets;

import static io.quorate.transport.aeron.TestDrivers.handle;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.quorate.Await;
import io.quorate.internal.aeron.sockets.IncomingStreams.NewClientPacer;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.TestDrivers;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The datagrams of many clients wait in a member's socket, and one of another member behind them.
 * That one opens a stream, so the driver's files show whether it was taken with the first.
 */
class CrowdedSocketTest {
    private static final long CLUSTER = 5;
    private static final int CLIENTS = StreamIds.streamId(CLUSTER, 0, 1, StreamIds.CLIENTS);
    private static final int PEER = StreamIds.streamId(CLUSTER, 2, 1, StreamIds.CONTROL);
    private static final int CROWD = 200;                // fit into the smallest socket buffer

    private final List<Peer> members = FreePorts.members(2);
    private final AeronDriver driver = TestDrivers.invoked(Await.TIMEOUT.toNanos());
    private final Transport member = new AeronTransportFactory(driver)
            .open(KeylessSettings.of(AeronTransportFactory.UDP, CLUSTER, 1, members, Map.of()));
    private final DatagramChannel socket = DatagramChannel.open();

    CrowdedSocketTest() throws IOException {
        final String address = members.get(0).address();
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(),
                Integer.parseInt(address.substring(address.lastIndexOf(':') + 1))));
        Await.until("the member's subscriptions", () -> handle(driver).runner().run() == 0);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(socket, member, driver);
    }

    private void sendSetup(final int streamId, final int sessionId) throws IOException {
        final ByteBuffer frame = ByteBuffer.allocate(SetupFlyweight.HEADER_LENGTH);
        new SetupFlyweight(frame).streamId(streamId).sessionId(sessionId).mtuLength(1408)
                .termLength(LogBufferDescriptor.TERM_MIN_LENGTH)
                .headerType(HeaderFlyweight.HDR_TYPE_SETUP).frameLength(frame.capacity());
        socket.write(frame);
    }

    /** Without a payload, it is Aeron's heartbeat. */
    private void sendData(final int sessionId, final int payload) throws IOException {
        final ByteBuffer frame = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH + payload);
        new DataHeaderFlyweight(frame).streamId(CLIENTS).sessionId(sessionId)
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                .headerType(HeaderFlyweight.HDR_TYPE_DATA)
                .frameLength(payload == 0 ? 0 : frame.capacity());
        socket.write(frame);
    }

    private void sendRoundTripReply(final int sessionId) throws IOException {
        final ByteBuffer frame = ByteBuffer.allocate(RttMeasurementFlyweight.HEADER_LENGTH);
        new RttMeasurementFlyweight(frame).streamId(CLIENTS).sessionId(sessionId)
                .headerType(HeaderFlyweight.HDR_TYPE_RTTM).frameLength(frame.capacity());
        socket.write(frame);
    }

    private int streams() {
        return new File(driver.directory(), "images").list().length;
    }

    /**
     * Runs the driver until it has read its socket once, and then without reading it; returns how
     * many streams that read has opened.
     */
    private int openedByOneRead() {
        final int before = streams();
        Await.until("a run to read the batch", () -> handle(driver).runner().run() >= CROWD);
        for (int cycle = 0; cycle < CROWD * NewClientPacer.CYCLES_PER_STREAM; cycle++) {
            handle(driver).runner().send();
        }
        return streams() - before;
    }

    @Test
    void oneCycleAcceptsAFewNewClientsAndGetsToTheOtherMember() throws IOException {
        for (int client = 0; client < CROWD; client++) {
            sendSetup(CLIENTS, client);
        }
        sendSetup(PEER, 0);
        assertEquals(NewClientPacer.WAITING_MAX + 1, openedByOneRead());
    }

    @Test
    void oneCycleTakesTheHeartbeatsOfAllClients() throws IOException {
        sendSetup(PEER, 0);
        for (int client = 0; client < CROWD; client++) {
            sendData(client, 0);
        }
        sendSetup(PEER, 1);
        assertEquals(2, openedByOneRead());
    }

    /** Each accepted client causes one, so a cycle that took only one would fall behind. */
    @Test
    void oneCycleTakesTheRoundTripMeasurementsOfAllClients() throws IOException {
        sendSetup(PEER, 0);
        for (int client = 0; client < CROWD; client++) {
            sendRoundTripReply(client);
        }
        sendSetup(PEER, 1);
        assertEquals(2, openedByOneRead());
    }

    /** Else the member would sleep, though a datagram of the batch may have brought work. */
    @Test
    void aBatchThatEmptiesTheSocketCountsAsWork() throws IOException {
        for (int client = 0; client < CROWD; client++) {
            sendData(client, 0);
        }
        Await.until("a run to report the batch", () -> handle(driver).runner().run() >= CROWD);
    }

    /** Else they would form a standing queue, and batches would never grow. */
    @Test
    void oneCycleTakesAllShortMessagesOfASingleSender() throws IOException {
        sendSetup(PEER, 0);
        for (int message = 0; message < CROWD; message++) {
            sendData(0, 32);
        }
        sendSetup(PEER, 1);
        assertEquals(2, openedByOneRead());
    }
}
