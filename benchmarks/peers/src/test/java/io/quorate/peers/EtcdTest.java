package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("long")
class EtcdTest extends PeerContract {
    EtcdTest() {
        super(PeerKind.ETCD);
    }
}
