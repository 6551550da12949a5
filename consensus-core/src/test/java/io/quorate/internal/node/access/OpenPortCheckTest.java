package io.quorate.internal.node.access;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.RaftNode;
import io.quorate.security.Keyring;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a member without keys may listen. Nothing is opened or looked up. */
class OpenPortCheckTest {
    private static NodeConfigBuilder member(final String address, final String settings) {
        final NodeConfigBuilder member =
                NodeConfig.builder().cluster(1).member(1, address).storage("memory");
        for (final String setting : settings.split(" ")) {
            member.set(setting.split("=")[0], setting.split("=")[1]);
        }
        return member;
    }

    private static void assertMayStart(final NodeConfigBuilder member) {
        assertDoesNotThrow(() -> OpenPortCheck.require(member.build().transportSettings()));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:1, transport=aeron-udp", "127.8.0.9:1, transport=tcp",
        "localhost:1, transport.tcp.port-offset=1000", "[::1]:1, transport=tcp",
        "localhost:1, transport=tcp transport.tcp.listen=127.0.0.2",
        "192.0.2.1:1, transport=tcp transport.listen=127.0.0.1", "192.0.2.1:1, transport=aeron-ipc",
        "'', transport=loopback"})
    void loopbackNeedsNoKeys(final String address, final String settings) {
        assertMayStart(member(address, settings));
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1:1, transport=aeron-udp", "alpha.example:1, transport=tcp",
        "127.example:1, transport=tcp", "[2001:db8::1]:1, transport=tcp", "1:1, transport=tcp",
        "0.0.0.0:1, transport=tcp", "localhost:1, transport.listen=0.0.0.0",
        "localhost:1, transport.tcp.port-offset=1000 transport.tcp.listen=0.0.0.0",
        "192.0.2.1:1, transport=aeron-ipc transport.tcp.port-offset=1000"})
    void anyOtherAddressNeedsKeysOrSecurityOff(final String address, final String settings) {
        final NodeConfig config = member(address, settings).build();

        assertTrue(assertThrows(ConfigException.class,
                () -> RaftNode.launch(config, (index, command, offset, length, reply) -> 0))
                .getMessage().startsWith("member 1 has no keys"));
        assertMayStart(member(address, settings + " security=off"));
        assertMayStart(member(address, settings).security(Keyring.OFF));
    }
}
