package io.quorate.internal.aeron.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.port.KeylessSettings;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronTransportFactory;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a member listens, if other hosts could not reach what its address means. */
class MemberNamesTest {
    private static final Map<String, String> NAMES = Map.of("own", "127.0.1.1", "localhost",
            "127.0.0.1", "neighbour", "127.0.0.2", "printer", "fe80::1");

    private static MemberAddresses addresses(final int self, final String one, final String two) {
        return new MemberAddresses(KeylessSettings.of(AeronTransportFactory.UDP, 5, self,
                List.of(new Peer(1, one), new Peer(2, two)), Map.of()),
                host -> InetAddress.getByName(NAMES.getOrDefault(host, host)));
    }

    /** An address of this host stands in for a peer's: the route to it starts at itself. */
    private static String outward() throws SocketException {
        final Optional<InetAddress> found = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst();
        assumeTrue(found.isPresent(), "this host has only loopback addresses");
        return found.get().getHostAddress();
    }

    @Test
    void aNameThatMeansLoopbackListensWhereItsPeersReachIt() throws SocketException {
        final MemberAddresses addresses = addresses(1, "own:9001", outward() + ":9002");
        assertEquals(outward() + ":9001", addresses.channel(1).endpoint());
        assertEquals("127.0.1.1:9001", addresses.loopbackEndpoint());
    }

    @Test
    void aClusterOnOneHostStaysOnLoopback() {
        final MemberAddresses addresses = addresses(1, "own:9001", "neighbour:9002");
        assertEquals("127.0.1.1:9001", addresses.channel(1).endpoint());
        assertNull(addresses.loopbackEndpoint());
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:9001", "127.0.0.1:9001"})
    void loopbackThatWasAskedForIsNeverLeft(final String own) throws SocketException {
        assertEquals("127.0.0.1:9001",
                addresses(1, own, outward() + ":9002").channel(1).endpoint());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[fe80::1%eth0]:9001", "[FE80::1]:9001", "printer:9001"})
    void aLinkLocalAddressIsRefusedByName(final String own) {
        final String message = assertThrows(TransportException.class,
                () -> addresses(1, own, "neighbour:9002")).getMessage();
        assertTrue(message.startsWith("member.1 = " + own + " is a link-local IPv6"), message);
    }

    @Test
    void aClientRefusesALinkLocalMemberAtOnce() {
        assertThrows(TransportException.class, () -> addresses(0, "own:9001", "[fe80::2]:9002"));
    }
}
