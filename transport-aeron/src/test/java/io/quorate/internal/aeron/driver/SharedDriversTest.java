package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.quorate.transport.aeron.NoAeronErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedDriversTest {
    private static final Map<String, String> OWN_THREAD = Map.of("aeron.threading", "shared");

    private final List<DriverHandle> acquired = new ArrayList<>();

    private DriverHandle acquire(final Map<String, String> options, final boolean isForIpc) {
        acquired.add(SharedDrivers.acquire(AeronOptions.parse(options), isForIpc));
        return acquired.getLast();
    }

    @AfterEach
    void release() {
        acquired.forEach(SharedDrivers::release);
    }

    @Test
    void overUdpEachSettingHasADriverOfItsOwn() {
        final DriverHandle usual = acquire(Map.of(), false);

        assertSame(usual, acquire(Map.of("aeron.mtu", "8KiB"), false));
        assertNotSame(usual, acquire(OWN_THREAD, false));
        assertNotSame(usual, acquire(Map.of("aeron.offload", "off"), false));
    }

    @Test
    void overIpcAClientWithoutOptionsJoinsItsMembersDriver() {
        assertSame(acquire(OWN_THREAD, true), acquire(Map.of(), true));
        assertEquals(List.of(), List.copyOf(NoAeronErrors.lines()));
    }

    @Test
    void overIpcALaterTransportIsToldThatItsThreadingHasNoEffect() {
        assertSame(acquire(Map.of(), true), acquire(OWN_THREAD, true));
        assertEquals(1, NoAeronErrors.lines().stream()
                .filter(line -> line.contains("have no effect")).count());
    }
}
