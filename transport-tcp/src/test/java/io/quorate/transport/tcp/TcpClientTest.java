package io.quorate.transport.tcp;

import io.quorate.client.NetworkedClientContract;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.TransportFactory.Peer;
import java.util.Map;
import java.util.stream.Collectors;

/** The contract of clients, over TCP. This module's tests have no Aeron on their class path. */
class TcpClientTest extends NetworkedClientContract {
    @Override
    protected String transport() {
        return "tcp";
    }

    @Override
    protected Map<Integer, String> members() {
        return FreePorts.members(3).stream().collect(Collectors.toMap(Peer::id, Peer::address));
    }
}
