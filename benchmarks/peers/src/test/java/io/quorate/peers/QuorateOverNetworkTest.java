package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("ci")
class QuorateOverNetworkTest extends PeerContract {
    QuorateOverNetworkTest() {
        super(PeerKind.QUORATE);
    }
}
