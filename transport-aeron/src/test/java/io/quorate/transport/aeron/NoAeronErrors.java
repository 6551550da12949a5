package io.quorate.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.aeron.streams.AeronErrors;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails each test of this module in which an Aeron client or media driver reports an error, unless
 * the test has {@link ExpectsAeronErrors}. JUnit finds it by its service file.
 */
public final class NoAeronErrors implements BeforeEachCallback, AfterTestExecutionCallback {
    private static final Logger LOG = Logger.getLogger("io.quorate.transport.aeron");
    private static final ConcurrentLinkedQueue<String> LINES = new ConcurrentLinkedQueue<>();

    static {
        LOG.addHandler(new Handler() {
            @Override
            public void publish(final LogRecord entry) {
                LINES.add(entry.getMessage());
            }

            @Override
            public void flush() {
                // nothing is buffered
            }

            @Override
            public void close() {
                // nothing is open
            }
        });
    }

    private long before;

    /** What was logged since the test began. */
    public static ConcurrentLinkedQueue<String> lines() {
        return LINES;
    }

    @Override
    public void beforeEach(final ExtensionContext context) {
        LINES.clear();
        before = AeronErrors.count();
    }

    @Override
    public void afterTestExecution(final ExtensionContext context) {
        if (!context.getRequiredTestMethod().isAnnotationPresent(ExpectsAeronErrors.class)) {
            assertEquals(0, AeronErrors.count() - before, () -> "errors of Aeron: " + LINES);
        }
    }
}
