package io.quorate.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The contract for removing entries from a log: from its end, from its beginning, or all of them.
 */
abstract class LogEndsContract extends LogUnderTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 30, 61, 62, 63, 64, 65, 130, 199, 200})
    void aSuffixIsReplacedWhereverItBegins(final int index) {
        append(200);
        publish();
        append(5);
        reference.truncateFrom(index);
        assertEquals(index - 1, log.durableIndex());
        reference.assertSame();
        append(BEYOND_A_SEGMENT);
        publish();
        reference.assertSame();
        reopen();
        reference.assertSame();
    }

    @Test
    void anOpenBatchMayLoseItsEntries() {
        append(3);
        reference.truncateFrom(2);
        reference.assertSame();
        append(2);
        reference.truncateFrom(1);
        reference.assertSame();
        append(4);
        publish();
        reopen();
        reference.assertSame();
    }

    @Test
    void aTruncationWithoutASuccessorIsKept() {
        append(150);
        publish();
        reference.truncateFrom(10);
        reopen();
        reference.assertSame();
        assertEquals(9, log.durableIndex());
    }

    @Test
    void purgingDropsWholeSegmentsAndRemembersTheTermBefore() {
        append(50);
        reference.raiseTerm();
        append(250);
        publish();
        log.purgeTo(40);
        assertEquals(1, log.firstIndex());
        log.purgeTo(250);
        assertTrue(log.firstIndex() > 150 && log.firstIndex() <= 251, "" + log.firstIndex());
        assertEquals(2, log.termBeforeFirst());
        reference.assertSame();
        append(BEYOND_A_SEGMENT);
        publish();
        reopen();
        assertTrue(log.firstIndex() > 150);
        reference.assertSame();
    }

    @Test
    void aLogPurgedToItsEndKeepsItsLastIndex() {
        append(200);
        publish();
        log.purgeTo(200);
        reference.assertSame();
        final long first = log.firstIndex();
        reference.truncateFrom(first);
        reference.assertSame();
        reopen();
        assertEquals(first, log.firstIndex());
        reference.assertSame();
        append(BEYOND_A_SEGMENT);
        publish();
        log.purgeTo(log.lastIndex());
        reference.assertSame();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60, 149, 150, 151, 152, 5_000})
    void aLogCanBeResetToAnySnapshotIndex(final int index) {
        append(150);
        publish();
        append(5);
        reference.resetTo(index);
        assertEquals(index + 1, log.firstIndex());
        assertEquals(index, log.durableIndex());
        reference.assertSame();
        reopen();
        assertEquals(index + 1, log.firstIndex());
        reference.assertSame();
        append(BEYOND_A_SEGMENT);
        publish();
        reference.assertSame();
        reopen();
        reference.assertSame();
    }

    @Test
    void aLogThatWasResetCanBeTruncatedPurgedAndResetAgain() {
        reference.resetTo(7);
        reference.resetTo(1_000);
        append(200);
        publish();
        reference.truncateFrom(1_100);
        reference.assertSame();
        append(200);
        publish();
        log.purgeTo(1_250);
        reference.assertSame();
        reopen();
        reference.assertSame();
        reference.truncateFrom(log.firstIndex());
        reference.resetTo(900);
        append(3);
        publish();
        reopen();
        reference.assertSame();
        assertEquals(901, log.firstIndex());
    }
}
