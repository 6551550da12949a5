package io.quorate.transport.aeron;

import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** A media driver for very many clients. Its streams take only the pages that they use. */
public final class SparseDriver {
    private SparseDriver() {
    }

    public static AeronDriver start() {
        final AeronDriver driver = AeronDriver.embedded(new SleepingMillisIdleStrategy(1));
        driver.handle().streamMemory().close();
        return driver;
    }
}
