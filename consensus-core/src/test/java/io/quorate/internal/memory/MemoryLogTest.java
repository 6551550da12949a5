package io.quorate.internal.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.quorate.port.LogStorage;
import io.quorate.port.LogStorageContract;
import java.lang.management.ManagementFactory;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class MemoryLogTest extends LogStorageContract {
    private static final ThreadMXBean THREADS =
            (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int ENTRIES_BETWEEN_PURGES = 10_000;

    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[32]);
    private final MemoryLog log = new MemoryLog(SEGMENT_BYTES, MAX_PAYLOAD);

    @Override
    protected LogStorage open() {
        return log;
    }

    @Test
    void aLogThatGrowsAgainAfterAPurgeAllocatesNothingHoweverMuchWasPurged() {
        growAndPurge();
        growAndPurge();
        final long before = THREADS.getCurrentThreadAllocatedBytes();
        growAndPurge();
        assertEquals(0, THREADS.getCurrentThreadAllocatedBytes() - before);
    }

    private void growAndPurge() {
        for (int i = 0; i < ENTRIES_BETWEEN_PURGES; i++) {
            log.append(1, 1, 1, payload, 0, payload.capacity());
        }
        log.endBatch();
        log.purgeTo(log.lastIndex());
    }
}
