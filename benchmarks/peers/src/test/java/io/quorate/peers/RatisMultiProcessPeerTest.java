package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class RatisMultiProcessPeerTest extends PeerContract {
    RatisMultiProcessPeerTest() {
        super(PeerKind.RATIS_DEPLOYED);
    }
}
