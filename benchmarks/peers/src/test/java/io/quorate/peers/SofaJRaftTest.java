package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class SofaJRaftTest extends PeerContract {
    SofaJRaftTest() {
        super(PeerKind.SOFAJRAFT);
    }
}
