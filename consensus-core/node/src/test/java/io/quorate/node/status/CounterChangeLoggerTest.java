package io.quorate.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.Breaker;
import io.quorate.node.NodeCounter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CounterChangeLoggerTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Map<NodeCounter, Long> counters = new EnumMap<>(NodeCounter.class);
    private final List<String> logged = new ArrayList<>();
    private final CounterChangeLogger events =
            new CounterChangeLogger(id -> counters.getOrDefault(id, 0L), 0,
                    () -> "explained",
                    (level, parts) -> logged.add(level + " " + NodeLog.join(parts)));

    @Test
    void refusalsAreLoggedOnceASecond() {
        for (int tenth = 0; tenth < 20; tenth++) {
            counters.merge(Breaker.HEAP.trips(), 5L, Long::sum);
            events.report(tenth * SECOND / 10, true, false);
        }
        assertEquals(List.of("WARNING is overloaded and refused 5 requests because of breaker.heap"
                + " (0 bytes in use)", "WARNING is overloaded and refused 50 requests because of"
                        + " breaker.heap (0 bytes in use)"), logged);
    }

    @Test
    void snapshotsAreLoggedAsTakenOrReceived() {
        counters.put(NodeCounter.SNAPSHOT_INDEX, 7L);
        events.report(1, true, false);
        counters.put(NodeCounter.SNAPSHOT_INDEX, 90L);
        events.report(2, true, true);
        assertEquals(List.of("INFO has taken a snapshot up to entry 7",
                "INFO has received a snapshot up to entry 90"), logged);
    }

    @Test
    void aSnapshotThatNeverArrivesIsLoggedAsAbandoned() {
        events.report(1, false, true);
        events.report(2, false, false);
        assertEquals(List.of("WARNING has abandoned a snapshot that its leader was sending"),
                logged);
    }

    @Test
    void healthIsLoggedWhenItChanges() {
        counters.put(NodeCounter.HEALTH, 1L);
        events.report(1, false, false);
        events.report(2, false, false);
        counters.put(NodeCounter.HEALTH, 0L);
        events.report(3, false, false);
        assertEquals(List.of("WARNING is not healthy enough to lead: its disk is slow",
                "INFO is healthy again"), logged);
    }

    @Test
    void aLeaderLogsVotersThatAreMissingForASecond() {
        counters.put(NodeCounter.CLUSTER, 1L);
        events.report(0, true, false);
        events.report(SECOND / 2, true, false);
        assertEquals(List.of(), logged);
        events.report(SECOND, true, false);
        assertEquals(List.of("WARNING sees that some voter is missing or behind"
                + System.lineSeparator() + "explained"), logged);
    }
}
