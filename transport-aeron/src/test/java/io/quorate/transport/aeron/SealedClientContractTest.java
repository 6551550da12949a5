package io.quorate.transport.aeron;

import io.quorate.security.ClusterKeys;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import org.junit.jupiter.api.Tag;

/** The contract of clients, with {@code security = required}. */
@Tag("long")
class SealedClientContractTest extends AeronUdpClientTest {
    private final ClusterKeys keys = new ClusterKeys();

    @Override
    protected Keyring keyringOf(final int member) {
        return member == 0 ? keys.ofClient(SecurityMode.REQUIRED)
                : keys.ofMember(member, SecurityMode.REQUIRED);
    }
}
