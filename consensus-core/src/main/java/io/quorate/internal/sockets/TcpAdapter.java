package io.quorate.internal.sockets;

import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import java.util.List;
import java.util.function.Function;

/** What the module {@code transport-tcp} adds to the other transports. */
public interface TcpAdapter extends OpensTcpPort {
    /** Returns a transport that also serves TCP clients, and that closes {@code ofMembers}. */
    Transport addClientPort(Transport ofMembers, Settings settings);

    /**
     * Opens a client's transport that uses another one for members without a TCP port.
     *
     * @param fallback opens that one for the members, when it is first needed
     */
    ClientTransport openClient(Settings settings, Function<List<Peer>, ClientTransport> fallback);
}
