package io.quorate.transport.aeron;

import io.quorate.internal.aeron.driver.AeronOptions;
import io.quorate.internal.aeron.driver.DriverHandle;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/** Starts media drivers with settings that users cannot choose, and shows their parts. */
public final class TestDrivers {
    private TestDrivers() {
    }

    public static AeronDriver invoked(final long silenceNs) {
        return new AeronDriver(DriverHandle.invoked(silenceNs));
    }

    static AeronDriver invoked(final NanoClock pollClock) {
        return new AeronDriver(DriverHandle.invoked(pollClock));
    }

    static AeronDriver embedded(final IdleStrategy idle, final long silenceNs) {
        return new AeronDriver(DriverHandle.embedded(idle, silenceNs));
    }

    public static AeronDriver of(final AeronOptions options, final long silenceNs) {
        return new AeronDriver(DriverHandle.of(options, silenceNs));
    }

    public static DriverHandle handle(final AeronDriver driver) {
        return driver.handle();
    }
}
