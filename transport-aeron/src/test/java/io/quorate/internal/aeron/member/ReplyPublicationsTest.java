package io.quorate.internal.aeron.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.quorate.Await;
import io.quorate.internal.aeron.driver.DriverHandle;
import io.quorate.internal.aeron.encryption.HandshakeReturnAddress;
import io.quorate.internal.aeron.member.ReplyPublications.ToClient;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.TransportCounters;
import io.quorate.transport.aeron.AeronContract;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.ExpectsAeronErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplyPublicationsTest {
    private final DriverHandle driver = DriverHandle.invoked(AeronContract.SILENCE_NS);
    private final Aeron aeron = Aeron.connect(driver.clientContext());
    private final List<Throwable> errors = new ArrayList<>();
    private final ReplyPublications replies = new ReplyPublications(aeron, new MemberAddresses(
            KeylessSettings.of(AeronTransportFactory.UDP, 5, 1, FreePorts.members(1), Map.of())),
            1408, new TransportCounters(), errors::add);

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    /** A client sends no request until it is connected, so no reply would bring this to light. */
    @Test
    @ExpectsAeronErrors
    void aRefusalOfTheDriverIsNoticedBeforeAnyReplyIsSent() throws IOException {
        Files.delete(Path.of(driver.directory(), "publications"));

        final ToClient client = replies.open(
                new HandshakeReturnAddress(FreePorts.members(1).getFirst().address(), 1));
        Await.until("the refusal", () -> {
            driver.runner().run();
            aeron.conductorAgentInvoker().invoke();
            return client.isRefused();
        });

        assertEquals(1, errors.size(), errors::toString);
    }
}
