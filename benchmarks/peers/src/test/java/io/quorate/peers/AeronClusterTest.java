package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class AeronClusterTest extends PeerContract {
    AeronClusterTest() {
        super(PeerKind.AERON_CLUSTER);
    }
}
