package io.quorate.transport.aeron;

import org.agrona.concurrent.YieldingIdleStrategy;

class AeronUdpSharedTest extends AeronContract {
    AeronUdpSharedTest() {
        super(AeronTransportFactory.UDP,
                TestDrivers.embedded(YieldingIdleStrategy.INSTANCE, SILENCE_NS));
    }
}
