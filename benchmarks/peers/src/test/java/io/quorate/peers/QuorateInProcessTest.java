package io.quorate.peers;

import org.junit.jupiter.api.Tag;

@Tag("ci")
class QuorateInProcessTest extends PeerContract {
    QuorateInProcessTest() {
        super(PeerKind.QUORATE_IN_PROCESS);
    }
}
