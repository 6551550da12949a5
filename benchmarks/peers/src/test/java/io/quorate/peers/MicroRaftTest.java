package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MicroRaftTest extends PeerContract {
    MicroRaftTest() {
        super(PeerKind.MICRORAFT);
    }
}
