package io.quorate.tools.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.Links;
import io.quorate.tools.gate.GateCommand.SyscallAndDiskGate;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SyscallAndDiskGateTest {
    private static final SortedMap<String, Long> LIMITS =
            new TreeMap<>(Map.of("leader.system_calls", 12_000L, "leader.waits", 2_000L));

    private final StringWriter out = new StringWriter();

    private int judge(final Map<String, Long> counts) {
        final PrintWriter writer = new PrintWriter(out);
        final int code = new SyscallAndDiskGate(writer, Path.of("limits"), Links.HOSTS)
                .judge(LIMITS, new TreeMap<>(counts));
        writer.flush();
        return code;
    }

    @Test
    void aCountMayReachItsLimitAndNotPassIt() {
        assertEquals(0, judge(Map.of("leader.system_calls", 3L, "leader.waits", 2_000L)));
        assertEquals(1, judge(Map.of("leader.system_calls", 3L, "leader.waits", 2_001L)));
        assertTrue(out.toString().contains("MORE"), out.toString());
    }

    @Test
    void countsOfALargeWindowGetTheMostHeadroom() {
        assertEquals(120, SyscallAndDiskGate.limit("leader.written_bytes", 100));
        assertEquals(150, SyscallAndDiskGate.limit("leader.udp_sends", 100));
        assertEquals(24, SyscallAndDiskGate.limit("bytes_32.window_1024.leader.udp_sends", 2));
    }

    @Test
    void limitsFromAQuietHostLeaveRoomForTheWaitsOfABusyOne() {
        assertEquals(2_400, SyscallAndDiskGate.limit("leader.waits", 40));
        assertEquals(1_350, SyscallAndDiskGate.limit("follower.waits", 100));
        assertEquals(3_000, SyscallAndDiskGate.limit("leader.waits", 2_000));
    }

    @Test
    void whatAHostCannotCountIsSaidAndDoesNotFail() {
        assertEquals(0, judge(Map.of("leader.waits", 1L)));
        assertTrue(out.toString().contains("strace is missing"), out.toString());
        assertTrue(out.toString().contains("1 of 2 limits were not checked"), out.toString());
    }
}
