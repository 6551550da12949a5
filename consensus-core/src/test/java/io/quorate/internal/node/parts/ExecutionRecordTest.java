package io.quorate.internal.node.parts;

import static io.quorate.internal.messages.HeldEntryState.EXECUTED;
import static io.quorate.internal.messages.HeldEntryState.TIMER_FAILED;
import static io.quorate.internal.messages.HeldEntryState.UNKNOWN;
import static io.quorate.internal.messages.HeldEntryState.UNTRIED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.messages.HeldEntryState;
import io.quorate.port.VoteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member's directory says about the entries that earlier runs have executed. */
class ExecutionRecordTest {
    @TempDir
    private Path directory;
    private MemoryVoteStore votes = new MemoryVoteStore(1);

    @BeforeEach
    void failAtEntryTen() {
        start(0, 0).close();
        endWithinEntryTen();
        endWithinEntryTen();
    }

    private ExecutionRecord start(final long term, final long lastIndex) {
        votes.open().store(term, VoteStore.NOBODY, 0);
        return ExecutionRecord.open(directory, votes, lastIndex);
    }

    private void endWithinEntryTen() {
        try (ExecutionRecord record = start(3, 11)) {
            for (int index = 7; index < 10; index++) {
                record.onBegun(index, 3);
                record.onFinished(index);
            }
            record.onBegun(10, 3);
            record.onTimersOf(10);           // the JVM ends here, within the cycle
        }
    }

    /** The last release runs after this one has failed twice, with ten entries in its log. */
    @Test
    void aRunWithoutTheRecordMayHaveExecutedAllThatItHad() {
        votes.open();
        start(3, 10).close();

        assertEquals(List.of(EXECUTED, UNKNOWN, UNTRIED), statesAfterRestart(3, 3));
        endWithinEntryTen();
        assertEquals(List.of(EXECUTED, UNKNOWN, UNTRIED), statesAfterRestart(3, 3));
        assertEquals(List.of(UNTRIED, UNTRIED, UNTRIED), statesAfterRestart(4, 4));
    }

    @Test
    void aLostFileLeavesAGap() throws IOException {
        Files.delete(directory.resolve(ExecutionRecord.FILE));

        assertEquals(List.of(UNKNOWN, UNKNOWN, UNKNOWN), statesAfterRestart(3, 3));
    }

    @Test
    void theAttemptsAtOneEntryDoNotCountForTheNext() {
        try (ExecutionRecord record = start(3, 11)) {
            record.onBegun(10, 3);
            record.onFinished(10);
            record.onBegun(11, 3);
        }

        assertEquals(List.of(EXECUTED, EXECUTED, UNTRIED), statesAfterRestart(3, 3));
    }

    @Test
    void aSuccessIsInTheFileAtOnce() {
        try (ExecutionRecord neverClosed = start(3, 11)) {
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
        votes = new MemoryVoteStore(2);
        start(0, 0).close();
        endWithinEntryTen();

        assertEquals(List.of(EXECUTED, UNTRIED, UNTRIED), statesAfterRestart(3, 3));
    }

    /** Starts a run that replays a little, and asks about entries 9 to 11 of that term. */
    private List<HeldEntryState> statesAfterRestart(final long currentTerm, final long term) {
        try (ExecutionRecord record = start(currentTerm, 11)) {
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
        votes = new MemoryVoteStore(2);

        assertEquals(List.of(UNTRIED, UNTRIED, UNTRIED), statesAfterRestart(0, 3));
    }

    @Test
    void aDamagedFileLeavesAGapAndIsNoObstacle() throws IOException {
        Files.writeString(directory.resolve(ExecutionRecord.FILE), "ü".repeat(50));

        assertEquals(List.of(UNKNOWN, UNKNOWN, UNKNOWN), statesAfterRestart(3, 3));
    }
}
