package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class AeronClusterDeployedTest extends PeerContract {
    AeronClusterDeployedTest() {
        super(PeerKind.AERON_CLUSTER_DEPLOYED);
    }
}
