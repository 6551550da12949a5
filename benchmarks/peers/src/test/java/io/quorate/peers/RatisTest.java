package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class RatisTest extends PeerContract {
    RatisTest() {
        super(PeerKind.RATIS);
    }
}
