package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class JRaftMultiProcessPeerTest extends PeerContract {
    JRaftMultiProcessPeerTest() {
        super(PeerKind.SOFAJRAFT_DEPLOYED);
    }
}
