package io.quorate.internal.node.requests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.requests.AdmissionControl.UnappliedBytes;
import io.quorate.wire.EntryFrame;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class UnappliedBytesTest {
    private static final int LENGTH = 100;

    /** Else they would count as a backlog until the state machine has caught up for once. */
    @Test
    void entriesThatASnapshotStandsInForWaitForNobody() {
        final MemoryLog log = new MemoryLog(1 << 20, LENGTH);
        for (int i = 0; i < 10; i++) {
            log.append(1, EntryType.COMMAND, new UnsafeBuffer(new byte[LENGTH]), 0, LENGTH);
        }
        final UnappliedBytes unapplied = new UnappliedBytes(log);
        assertEquals(8L * EntryFrame.frameLength(LENGTH), unapplied.recount(0, 0, 0, 8));
        assertEquals(4L * EntryFrame.frameLength(LENGTH), unapplied.recount(6, 0, 6, 10));
        assertEquals(3L * EntryFrame.frameLength(LENGTH),
                unapplied.recount(7, EntryFrame.frameLength(LENGTH), 6, 10));
    }
}
