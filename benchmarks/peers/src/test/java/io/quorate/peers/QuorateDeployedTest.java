package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class QuorateDeployedTest extends PeerContract {
    QuorateDeployedTest() {
        super(PeerKind.QUORATE_DEPLOYED);
    }
}
