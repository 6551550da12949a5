package io.quorate.benchmarks;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Has the test classes that run JMH take turns, also those of other JVMs: JMH refuses a second run
 * on a machine.
 */
public final class OneJmhAtATime implements BeforeAllCallback, AfterAllCallback {
    private FileChannel turn;

    @Override
    public void beforeAll(final ExtensionContext context) throws IOException {
        turn = FileChannel.open(Path.of("target", "jmh-tests.lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        turn.lock();
    }

    @Override
    public void afterAll(final ExtensionContext context) throws IOException {
        turn.close();
    }
}
