package io.quorate.transport.aeron;

class AeronIpcInvokedTest extends AeronContract {
    AeronIpcInvokedTest() {
        super(AeronTransportFactory.IPC, TestDrivers.invoked(SILENCE_NS));
    }
}
