package io.quorate.transport.aeron;

import java.util.ArrayList;
import java.util.List;

/**
 * The embedded media drivers that the transports of this JVM share: one for each setting of
 * threading, idling and offload. It starts with the first transport that needs it and ends with the
 * last. A driver that has died is replaced for later transports.
 */
final class SharedDrivers {
    private static final List<Shared> DRIVERS = new ArrayList<>();

    private static final class Shared {
        private final String key;
        private final AeronDriver driver;
        private int users;

        Shared(final String key, final AeronDriver driver) {
            this.key = key;
            this.driver = driver;
        }
    }

    private SharedDrivers() {
    }

    /** A driver with these options; starts one if needed. {@link #release} it after use. */
    static synchronized AeronDriver acquire(final AeronOptions options) {
        final String key = (options.isInvoked() ? "invoker" : options.idle().label())
                + (options.usesOffload() ? "" : " without offload");
        Shared shared = DRIVERS.stream()
                .filter(known -> known.key.equals(key) && known.driver.whyDead() == null)
                .findFirst().orElse(null);
        if (shared == null) {
            shared = new Shared(key, AeronDriver.of(options, DriverSettings.SILENCE_NS));
            DRIVERS.add(shared);
        }
        shared.users++;
        return shared.driver;
    }

    /**
     * Ends the use of a driver, and closes it if no other transport uses it. A dead driver is
     * closed at once, as it may hold ports that its successor needs.
     */
    static synchronized void release(final AeronDriver driver) {
        final Shared shared = DRIVERS.stream()
                .filter(known -> known.driver == driver).findFirst().orElseThrow();
        shared.users--;
        if (shared.users == 0) {
            DRIVERS.remove(shared);
        }
        if (shared.users == 0 || driver.whyDead() != null) {
            driver.close();
        }
    }
}
