package io.quorate.transport.aeron;

import io.quorate.security.ClusterKeys;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import org.junit.jupiter.api.Tag;

/** The contract of a transport, with {@code security = required}. */
@Tag("long")
class SealedTransportTest extends AeronContract {
    private final ClusterKeys keys = new ClusterKeys();

    /** Sealing a full stream takes seconds on a busy host, while nothing runs the driver. */
    SealedTransportTest() {
        super(AeronTransportFactory.UDP, TestDrivers.invoked(10 * SILENCE_NS));
    }

    @Override
    Keyring keyringOf(final int member) {
        return keys.ofMember(member, SecurityMode.REQUIRED);
    }

    /** The JDK's cipher allocates about a kilobyte to seal a frame, and as much to open it. */
    @Override
    protected long bytesAllocatedPerFrame() {
        return 2_500;
    }
}
