package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class QuorateMultiProcessPeerTest extends PeerContract {
    QuorateMultiProcessPeerTest() {
        super(PeerKind.QUORATE_DEPLOYED);
    }
}
