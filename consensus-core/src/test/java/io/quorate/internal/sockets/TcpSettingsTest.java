package io.quorate.internal.sockets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.port.KeylessSettings;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys below {@code transport.} that concern TCP. Nothing is opened. */
class TcpSettingsTest {
    private static Map<String, String> pairs(final String text) {
        return Stream.of(text.split(" +")).map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp.port-offset=1000                                  | 127.0.0.1:10001
            tcp.port-offset=-1                                    | 127.0.0.1:9000
            listen=127.0.0.2                                      | 127.0.0.2:10001
            listen=0.0.0.0:5001                                   | 0.0.0.0:6001
            listen=127.0.0.2:5001 tcp.listen=0.0.0.0              | 0.0.0.0:6001
            tcp.listen=[::1]:7                                    | [::1]:7
            """)
    void theTcpPortFollowsTheOtherPortsUnlessItHasAnAddress(final String options,
            final String address) {
        assertEquals(address, ListenAddress.ofTcpPort(KeylessSettings.of("tcp", 1, 1,
                List.of(new Peer(1, "127.0.0.1:9001")), pairs(options), Settings.BODY_MAX)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            transport.tcp.port-ofset=1000                         | is not a known key
            transport.tcp.port-offset=many                        | must be a whole number
            transport.tcp.port-offset=0 detector.link=tcp         | the port that detector.link
            transport.tcp.max-clients=5                           | needs a TCP port
            transport.tcp.listen=0.0.0.0                          | needs a TCP port
            transport.client=tcp                                  | needs a TCP port
            transport.client=udp transport.tcp.port-offset=1      | must be tcp, auto or
            transport.tcp.connect=localhost                       | must be host:port
            transport.listen=a:b                                  | must be host or host:port
            """)
    void aKeyThatCannotWorkIsRefusedWithTheReason(final String keys, final String reason) {
        final NodeConfigBuilder builder =
                NodeConfig.builder().cluster(1).member(1, "127.0.0.1:9001").storage("memory");

        final String message = assertThrows(ConfigException.class, () -> {
            pairs(keys).forEach(builder::set);
            builder.build();
        }).getMessage();

        assertTrue(message.contains(reason), message);
    }

    @Test
    void aClientRefusesAMisspelledOptionOfTcp() {
        final String message = assertThrows(TransportException.class, QuorateClient.builder(1)
                .member(1, "127.0.0.1:9001").option("tcp.port-ofset", "1000")::connect)
                .getMessage();

        assertTrue(message.startsWith("transport.tcp.port-ofset is not a known key"), message);
    }
}
