/** The transports {@code aeron-udp} and {@code aeron-ipc}. */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module io.quorate.transport.aeron {
    requires transitive io.quorate.core;
    requires transitive io.aeron.client;
    requires io.aeron.driver;

    exports io.quorate.transport.aeron;

    provides io.quorate.port.TransportFactory
            with io.quorate.transport.aeron.AeronTransportFactory;
}
