package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class ZooKeeperTest extends PeerContract {
    ZooKeeperTest() {
        super(PeerKind.ZOOKEEPER);
    }
}
