/** The transport {@code tcp}. */
module io.quorate.transport.tcp {
    requires transitive io.quorate.core;

    exports io.quorate.transport.tcp;

    provides io.quorate.port.TransportFactory with io.quorate.transport.tcp.TcpTransportFactory;
}
