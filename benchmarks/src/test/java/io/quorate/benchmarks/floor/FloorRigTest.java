package io.quorate.benchmarks.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.results.Links;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class FloorRigTest {
    @ParameterizedTest
    @CsvSource({"aeron-udp,2,false", "aeron-udp,4,false", "aeron-ipc,2,false", "aeron-ipc,4,false",
        "aeron-udp,2,true", "aeron-udp,4,true"})
    void whatIsOfferedIsCountedByTheMajority(final String transport, final int legs,
            final boolean hasDriverThread, @TempDir final Path parent) {
        try (FloorRig rig =
                new FloorRig(transport, Links.LOOPBACK, 32, legs, hasDriverThread, parent)) {
            final ClosedLoop client = new ClosedLoop(rig, 512, 32);   // more than a datagram holds
            client.complete(10_000);
            client.drain();
            assertTrue(client.offered() >= 10_000);
            assertEquals(client.offered(), rig.completed());
        }
    }

    @Test
    void aCommandMayBeLongerThanADatagram(@TempDir final Path parent) {
        try (FloorRig rig = new FloorRig("aeron-udp", Links.LOOPBACK, 16_384, 4, false, parent)) {
            final ClosedLoop client = new ClosedLoop(rig, 16, 16_384);
            client.complete(200);
            client.drain();
            assertEquals(client.offered(), rig.completed());
        }
    }

    @Test
    void legsAndCommandsThatCannotBeAreRefused(@TempDir final Path parent) {
        assertThrows(IllegalArgumentException.class,
                () -> new FloorRig("aeron-udp", Links.LOOPBACK, 32, 3, false, parent));
        assertThrows(IllegalArgumentException.class,
                () -> new FloorRig("aeron-udp", Links.LOOPBACK, 1 << 20, 4, false, parent));
        new FloorRig("aeron-udp", Links.LOOPBACK, 1 << 20, 2, false, parent).close();
    }
}
