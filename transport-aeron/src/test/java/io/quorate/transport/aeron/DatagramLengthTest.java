package io.quorate.transport.aeron;

import io.quorate.Await;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members need not agree on the length of a datagram, which differs between builds. */
@Timeout(60)
class DatagramLengthTest {
    private static final int LIMIT = 10;

    private final List<Peer> members = FreePorts.members(2);
    private final AeronDriver ofShort = AeronDriver.invoked();
    private final AeronDriver ofLong = AeronDriver.invoked();
    private final Transport sendsShort = open(1, ofShort, Map.of("aeron.mtu", "8KiB"));
    private final Transport sendsLong = open(2, ofLong, Map.of("aeron.mtu", "65504B"));

    private Transport open(final int self, final AeronDriver driver,
            final Map<String, String> options) {
        return new AeronTransportFactory(driver).open(KeylessSettings.of(AeronTransportFactory.UDP,
                5, self, members, options));
    }

    @AfterEach
    void close() {
        sendsShort.close();
        sendsLong.close();
        ofShort.close();
        ofLong.close();
    }

    @Test
    void theLongestMessagesArriveInBothDirections() {
        final boolean[] hasReceived = new boolean[2];
        Await.until("the longest message of each to arrive", () -> {
            sendLongest(sendsShort, 2);
            sendLongest(sendsLong, 1);
            sendsLong.poll((buffer, offset, length) ->
                    hasReceived[0] |= length == sendsShort.frameCapacity(), LIMIT);
            sendsShort.poll((buffer, offset, length) ->
                    hasReceived[1] |= length == sendsLong.frameCapacity(), LIMIT);
            return hasReceived[0] && hasReceived[1];
        });
    }

    private static void sendLongest(final Transport from, final int to) {
        final AppendEntries message = AppendEntries.allocated();
        final int length = from.frameCapacity() - message.fixedLength();
        from.send(to, message, new UnsafeBuffer(new byte[length]), 0, length);
    }
}
