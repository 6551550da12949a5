package io.quorate.tools.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class CommandAllocationMeterTest {
    private byte[] kept;

    @ParameterizedTest
    @ValueSource(strings = {"memory", "mapped"})
    void aCommandAllocatesNothing(final String storage) {
        assertEquals(0, CommandAllocationMeter.perThousand(storage));
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "mapped"})
    void whatEachNodeAllocatesForACommandIsCountedToTheByte(final String storage) {
        final long header = 16;
        assertEquals(1000 * 3 * (header + 24), CommandAllocationMeter.perThousand(storage,
                (index, command, offset, length, reply) -> {
                    kept = new byte[24];
                    return 0;
                }));
    }
}
