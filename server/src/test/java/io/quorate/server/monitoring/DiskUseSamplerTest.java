package io.quorate.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DiskUseSamplerTest {
    @Test
    @Timeout(60)
    void aDiskThatHangsKeepsNoAnswerWaitingAndIsAskedOnce() {
        final List<Runnable> begun = new ArrayList<>();
        final DiskUse measured = new DiskUse(1, 2, 3, Map.of());
        final DiskUseSampler disk = new DiskUseSampler(() -> measured, begun::add);

        assertEquals(DiskUse.UNKNOWN, disk.newest());
        assertEquals(DiskUse.UNKNOWN, disk.newest());
        assertEquals(1, begun.size());

        begun.get(0).run();
        assertEquals(measured, disk.newest());
    }
}
