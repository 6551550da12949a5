package io.quorate.server;

/** All features at once, with TCP for members and clients. */
class TcpFeaturesTogetherTest extends FeaturesTogetherContract {
    TcpFeaturesTogetherTest() {
        super(Wiring.TCP);
    }
}
