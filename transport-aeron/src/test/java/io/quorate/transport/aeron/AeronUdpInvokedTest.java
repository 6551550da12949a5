package io.quorate.transport.aeron;

class AeronUdpInvokedTest extends AeronContract {
    AeronUdpInvokedTest() {
        super(AeronTransportFactory.UDP, TestDrivers.invoked(SILENCE_NS));
    }
}
