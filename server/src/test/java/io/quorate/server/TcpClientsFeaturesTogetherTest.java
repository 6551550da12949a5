package io.quorate.server;

/** All features at once, with Aeron between the members and TCP for the clients. */
class TcpClientsFeaturesTogetherTest extends FeaturesTogetherContract {
    TcpClientsFeaturesTogetherTest() {
        super(Wiring.TCP_CLIENTS);
    }
}
