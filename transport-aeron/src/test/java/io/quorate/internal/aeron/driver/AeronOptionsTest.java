package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Idle;
import io.quorate.port.KeylessSettings;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronTransportFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AeronOptionsTest {
    @Test
    void theDriverIsEmbeddedByDefault() {
        final AeronOptions options = AeronOptions.parse(Map.of());

        assertNull(options.directory());
        assertEquals(Idle.BACKOFF, options.idle());
        assertEquals(1_408, options.mtu());
    }

    @Test
    void theDriverHasItsOwnThreadOnlyIfThatOrItsIdlingIsSet() {
        assertTrue(AeronOptions.parse(Map.of()).isInvoked());
        assertFalse(AeronOptions.parse(Map.of("aeron.idle", "yield")).isInvoked());
        assertFalse(AeronOptions.parse(Map.of("aeron.threading", "shared")).isInvoked());
    }

    @Test
    void offloadIsUsedUnlessItIsTurnedOff() {
        assertTrue(AeronOptions.parse(Map.of()).usesOffload());
        assertFalse(AeronOptions.parse(Map.of("aeron.offload", "off")).usesOffload());
        assertEquals("transport.aeron.offload must be one of auto, off, not 'no'",
                refusal(Map.of("aeron.offload", "no")));
        assertTrue(refusal(Map.of("aeron.directory", "/dev/shm/x", "aeron.offload", "auto"))
                .endsWith("remove transport.aeron.offload"));
    }

    /** On a network that dropped IP fragments heartbeats arrived, and entries did not. */
    @Test
    void theDefaultMtuFitsAnyEthernetWhereverTheMembersAre() {
        assertEquals(1_408, mtu(Map.of(), "10.0.0.1:9001", "10.0.0.2:9001"));
        assertEquals(1_408, mtu(Map.of(), "alpha:9001"));
        assertEquals(1_408, mtu(Map.of(), "127.0.0.1:9001", "127.0.0.2:9001"));
        assertEquals(1_408, mtu(Map.of(), "localhost:9001", "localhost:9002"));
    }

    @Test
    void aConfiguredMtuIsUsedWhereverTheMembersAre() {
        assertEquals(8 << 10, mtu(Map.of("aeron.mtu", "8KiB"), "10.0.0.1:9001"));
        assertEquals(1_344, mtu(Map.of("aeron.mtu", "1344B"), "127.0.0.1:9001"));
    }

    private static int mtu(final Map<String, String> options, final String... addresses) {
        final List<Peer> members = new ArrayList<>();
        for (final String address : addresses) {
            members.add(new Peer(members.size() + 1, address));
        }
        return AeronOptions.of(KeylessSettings.of(AeronTransportFactory.UDP, 1, 1, members,
                options))
                .mtu();
    }

    @Test
    void everyOptionIsRead() {
        final AeronOptions options = AeronOptions.parse(Map.of("aeron.threading", "invoker",
                "aeron.idle", "yield", "aeron.mtu", "1408B"));

        assertTrue(options.isInvoked());
        assertEquals(Idle.YIELD, options.idle());
        assertEquals(1_408, options.mtu());
    }

    @Test
    void anUnknownKeyIsRejectedWithTheKnownOnes() {
        final String refusal = refusal(Map.of("aeron.dir", "/dev/shm/x"));

        assertTrue(refusal.startsWith("transport.aeron.dir is not a setting"), refusal);
        assertTrue(refusal.contains("transport.aeron.directory"), refusal);
    }

    @Test
    void anInvalidValueIsRejectedWithTheChoices() {
        assertEquals("transport.aeron.idle must be one of backoff, yield, spin, not 'lazy'",
                refusal(Map.of("aeron.idle", "lazy")));
    }

    @Test
    void anInvalidMtuIsRejected() {
        for (final String size : new String[] {"", "x", "8k", "8192", "8 KiB", "9000B", "224B",
            "64KiB", "999999KiB", "99999999999B", "-8KiB"}) {
            assertEquals("transport.aeron.mtu must be a multiple of 32B from 256B to 65504B, such"
                    + " as 1408B or 8KiB, not '" + size + "'", refusal(Map.of("aeron.mtu", size)));
        }
    }

    @Test
    void anExternalDriverHasNoThreadingOptions() {
        final String refusal =
                refusal(Map.of("aeron.directory", "/dev/shm/x", "aeron.threading", "invoker"));

        assertTrue(refusal.contains("remove transport.aeron.threading"), refusal);
    }

    private static String refusal(final Map<String, String> options) {
        return assertThrows(TransportException.class, () -> AeronOptions.parse(options))
                .getMessage();
    }
}
