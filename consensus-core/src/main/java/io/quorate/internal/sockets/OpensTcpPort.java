package io.quorate.internal.sockets;

import io.quorate.port.Lendable;
import io.quorate.port.TransportFactory;

/** Marks a factory whose transports have the member's TCP port already, if the settings ask. */
public interface OpensTcpPort extends TransportFactory, Lendable {
    @Override
    boolean isLendable();
}
