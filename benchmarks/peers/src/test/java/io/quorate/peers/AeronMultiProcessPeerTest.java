package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class AeronMultiProcessPeerTest extends PeerContract {
    AeronMultiProcessPeerTest() {
        super(PeerKind.AERON_CLUSTER_DEPLOYED);
    }
}
