package io.quorate.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.aeron.CncFileDescriptor;
import io.aeron.status.ChannelEndpointStatus;
import io.quorate.Await;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.ClientTransport;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client whose member receives its requests, but does not answer them for two seconds. */
@Tag("long")
class ReplyPortTest {
    private static final int LIMIT = 10;

    private final List<Peer> members = FreePorts.members(1);
    private final AeronDriver near = AeronDriver.invoked();
    private final AeronDriver far = AeronDriver.invoked();
    private final Transport member = new AeronTransportFactory(far).open(settings(1));
    private final ClientTransport client = new AeronTransportFactory(near).openClient(settings(0));
    private final MappedByteBuffer cnc = IoUtil.mapExistingFile(
            new File(near.handle().directory(), CncFileDescriptor.CNC_FILE), "the client's driver");

    private Settings settings(final int self) {
        return KeylessSettings.of(AeronTransportFactory.UDP, 5, self, members, Map.of());
    }

    @AfterEach
    void close() {
        IoUtil.unmap(cnc);
        CloseHelper.closeAll(client, member, near, far);
    }

    @Test
    void keepsOnlyOnePortEvenIfItSendsNothingMore() {
        final Set<String> seen = new HashSet<>();
        Await.until("the client to open another port", () -> {
            client.connect(1);
            poll();
            seen.addAll(ports());
            return seen.size() > 1;
        });

        Await.until("the client to close one of the two", () -> {
            poll();
            return ports().size() == 1;
        });
        Await.until("the member to connect back", () -> {
            poll();
            member.pollClients((from, buffer, offset, length) -> {}, LIMIT);
            return client.connect(1);
        });
    }

    @Test
    void getsAPortAgainWhenItsOnlyMemberMoves() {
        for (final Peer moved : FreePorts.members(3)) {
            final Set<String> before = ports();

            client.members(List.of(new Peer(1, moved.address())));

            assertEquals(1, ports().size());
            assertNotEquals(before, ports());
        }
    }

    private void poll() {
        member.poll((buffer, offset, length) -> {}, LIMIT);
        client.poll((buffer, offset, length) -> {}, LIMIT);
    }

    /** The sockets at which the client's driver receives. */
    private Set<String> ports() {
        final DirectBuffer layout = CncFileDescriptor.createMetaDataBuffer(cnc);
        final CountersReader counters = new CountersReader(
                CncFileDescriptor.createCountersMetaDataBuffer(cnc, layout),
                CncFileDescriptor.createCountersValuesBuffer(cnc, layout));
        final Set<String> ports = new HashSet<>();
        counters.forEach((value, id, label) -> {
            if (label.startsWith("rcv-channel") && value == ChannelEndpointStatus.ACTIVE) {
                ports.add(label);
            }
        });
        return ports;
    }
}
