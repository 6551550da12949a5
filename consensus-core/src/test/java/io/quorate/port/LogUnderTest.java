package io.quorate.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A small log under test, so that tests reach its limits, and the list of what it must hold. */
abstract class LogUnderTest {
    /** The longest payload of the log under test. */
    protected static final int MAX_PAYLOAD = 4 << 10;
    /** Bytes of a segment of the log under test. */
    protected static final int SEGMENT_BYTES = 64 << 10;

    static final int ENTRY = 1000;            // some sixty of them fill a segment
    static final int BEYOND_A_SEGMENT = 100;

    ReferenceLog reference;
    LogStorage log;

    /** Opens the log under test: the same one again after it was closed. */
    protected abstract LogStorage open();

    /** Closes it, and what was opened with it. */
    protected void close(final LogStorage opened) {
        opened.close();
    }

    @BeforeEach
    void openLog() {
        log = open();
        reference = new ReferenceLog(log, 42);
    }

    @AfterEach
    void closeLog() {
        close(log);
    }

    final void reopen() {
        close(log);
        log = open();
        reference.continueWith(log);
    }

    final void append(final int count) {
        for (int i = 0; i < count; i++) {
            reference.append(ENTRY);
        }
    }

    private void awaitDurable(final long index) {
        Await.until("entry " + index + " to be durable", () -> log.durableIndex() >= index);
        assertEquals(index, log.durableIndex());
    }

    final void publish() {
        log.endBatch();
        awaitDurable(log.lastIndex());
    }
}
