package io.quorate.internal.node.parts;

import static io.quorate.internal.messages.HeldEntryState.EXECUTED;
import static io.quorate.internal.messages.HeldEntryState.TIMER_FAILED;
import static io.quorate.internal.messages.HeldEntryState.UNTRIED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.messages.HeldEntryState;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.port.LogStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member's directory says about the entries that earlier runs have executed. */
class ExecutionRecordTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void failAtEntryTen() {
        endWithinEntryTen(directory);
        endWithinEntryTen(directory);
    }

    private static void endWithinEntryTen(final Path directory) {
        try (ExecutionRecord record = ExecutionRecord.open(directory, 3, log())) {
            record.onBegun(9, 3);
            record.onFinished(9);
            record.onBegun(10, 3);
            record.onTimersOf(10);           // the JVM ends here, within the cycle
        }
    }

    private static LogStorage log() {
        final LogStorage log = new MemoryLog(1024, 512);
        while (log.lastIndex() < 11) {
            log.append(3, EntryType.COMMAND, new UnsafeBuffer(new byte[8]), 0, 8);
        }
        log.endBatch();
        return log;
    }

    /** The last release runs after this one has failed twice, and the next start is cut short. */
    @Test
    void theLastReleaseLeavesWhatItHasApplied() throws IOException {
        try (NodeCounters counters = NodeCounters.of(directory)) {
            counters.values().set(NodeCounter.APPLIED_INDEX, 10);
            counters.values().publish();
        }
        ExecutionRecord.open(directory, 3, log()).close();
        Files.delete(directory.resolve("counters.dat"));

        assertEquals(List.of(EXECUTED, EXECUTED, UNTRIED), statesAfterRestart(3, 3));
    }

    @Test
    void aSuccessIsInTheFileAtOnce() {
        try (ExecutionRecord neverClosed = ExecutionRecord.open(directory, 3, log())) {
            assertEquals(10, neverClosed.failedIndex());
            neverClosed.onBegun(10, 3);
            neverClosed.onFinished(10);

            assertEquals(List.of(EXECUTED, EXECUTED, UNTRIED), statesAfterRestart(3, 3));
            assertEquals(0, neverClosed.failedIndex());
        }
    }

    @Test
    void oneEndWithinAnEntryIsNoFailure(@TempDir final Path other) {
        directory = other;
        endWithinEntryTen(directory);

        assertEquals(List.of(EXECUTED, UNTRIED, UNTRIED), statesAfterRestart(3, 3));
    }

    /** Starts a run that replays a little, and asks about entries 9 to 11 of that term. */
    private List<HeldEntryState> statesAfterRestart(final long currentTerm, final long term) {
        try (ExecutionRecord record = ExecutionRecord.open(directory, currentTerm, log())) {
            record.onBegun(2, 1);
            record.onTimersOf(0);
            record.onFinished(2);
            return List.of(record.stateOf(9, term), record.stateOf(10, term),
                    record.stateOf(11, term));
        }
    }

    @Test
    void itOutlastsSeveralRestarts() {
        assertEquals(List.of(EXECUTED, TIMER_FAILED, UNTRIED), statesAfterRestart(3, 3));
        assertEquals(List.of(EXECUTED, TIMER_FAILED, UNTRIED), statesAfterRestart(4, 3));
    }

    @Test
    void itSaysNothingOfANewHistoryThatUsesTheIndexesAgain() {
        assertEquals(List.of(UNTRIED, UNTRIED, UNTRIED), statesAfterRestart(9000, 9000));
    }

    @Test
    void itSaysNothingOfANewStorageInTheSameDirectory() {
        assertEquals(List.of(UNTRIED, UNTRIED, UNTRIED), statesAfterRestart(0, 3));
    }

    @Test
    void aDamagedFileIsNoRecordAndNoObstacle() throws IOException {
        Files.writeString(directory.resolve(ExecutionRecord.FILE), "ü".repeat(50));
        Files.writeString(directory.resolve("counters.dat"), "ü".repeat(50));

        assertEquals(List.of(UNTRIED, UNTRIED, UNTRIED), statesAfterRestart(3, 3));
    }
}
