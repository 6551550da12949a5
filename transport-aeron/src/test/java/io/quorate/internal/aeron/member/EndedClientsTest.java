package io.quorate.internal.aeron.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.quorate.Await;
import io.quorate.internal.aeron.driver.DriverHandle;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.TransportCounters;
import io.quorate.transport.aeron.AeronContract;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Aeron reports the end of one client's image while it is asked for another client's publication.
 * A member that removed the client right there would change the list that it is going through.
 */
class EndedClientsTest {
    private static final long CLUSTER = 5;

    private final DriverHandle driver = DriverHandle.invoked(AeronContract.SILENCE_NS);
    private final Aeron aeron = Aeron.connect(driver.clientContext());
    private final MemberAddresses addresses = new MemberAddresses(
            KeylessSettings.of(AeronTransportFactory.IPC, CLUSTER, 1, FreePorts.members(1),
                    Map.of()));
    private final List<Integer> removedSessions = new ArrayList<>();

    private final class Recording extends ClientFacingEndpoint {
        Recording() {
            super(addresses, new ReplyPublications(aeron, addresses, 1408, new TransportCounters(),
                    new AeronErrors("the test")), CLUSTER);
        }

        @Override
        void onGone(final Image image) {
            removedSessions.add(image.sessionId());
        }

        @Override
        ControlledFragmentHandler fragments() {
            return (buffer, offset, length, header) -> ControlledFragmentHandler.Action.CONTINUE;
        }

        @Override
        boolean reply(final long client, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            return true;
        }
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    private void runAeronUntil(final String what, final BooleanSupplier condition) {
        Await.until(what, () -> {
            driver.runner().run();
            aeron.conductorAgentInvoker().invoke();
            return condition.getAsBoolean();
        });
    }

    @Test
    void aClientIsRemovedByThePollAndNeverFromWithinACallOfAeron() {
        final ClientFacingEndpoint clients = new Recording().listen(aeron, 1);
        final String channel = addresses.channel(1).termLength(64 << 10).build();
        final int streamId = StreamIds.streamId(CLUSTER, 0, 1, StreamIds.CLIENTS);
        final Subscription witness = aeron.addSubscription(channel, streamId);
        final ExclusivePublication client = aeron.addExclusivePublication(channel, streamId);
        runAeronUntil("the client's image", witness::isConnected);

        client.close();
        runAeronUntil("the end of the image", witness::hasNoImages);
        aeron.addCounter(1_000, "waits for all earlier news").close();
        assertEquals(List.of(), removedSessions);

        clients.poll((from, buffer, offset, length) -> {}, 1);
        assertEquals(List.of(client.sessionId()), removedSessions);
    }
}
