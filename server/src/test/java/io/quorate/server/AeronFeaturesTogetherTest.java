package io.quorate.server;

/** All features at once, with Aeron for members and clients. */
class AeronFeaturesTogetherTest extends FeaturesTogetherContract {
    AeronFeaturesTogetherTest() {
        super(Wiring.AERON);
    }
}
