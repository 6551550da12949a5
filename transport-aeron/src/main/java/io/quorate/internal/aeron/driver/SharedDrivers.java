package io.quorate.internal.aeron.driver;

import io.quorate.internal.aeron.streams.AeronErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The embedded media drivers that the transports of this JVM share: one for each setting of
 * threading, idling and offload. It starts with the first transport that needs it and ends with the
 * last. A driver that has died is replaced for later transports.
 */
public final class SharedDrivers {
    private static final String INVOKER = "invoker";
    private static final List<Shared> DRIVERS = new ArrayList<>();

    private static final class Shared {
        private final String threading;
        private final boolean usesOffload;
        private final DriverHandle driver;
        private int users;
        private boolean servesIpc;

        Shared(final String threading, final boolean usesOffload, final DriverHandle driver) {
            this.threading = threading;
            this.usesOffload = usesOffload;
            this.driver = driver;
        }
    }

    private SharedDrivers() {
    }

    /**
     * A driver with these options; starts one if needed. {@link #release} it after use.
     *
     * @param isForIpc whether the transport is {@code aeron-ipc}, which reaches only those on its
     *                 own driver. It joins the driver that others of its kind use, whatever the
     *                 options.
     */
    public static synchronized DriverHandle acquire(final AeronOptions options,
            final boolean isForIpc) {
        final String threading = options.isInvoked() ? INVOKER : options.idle().label();
        Shared shared = isForIpc ? find(known -> known.servesIpc) : null;
        if (shared != null && !threading.equals(INVOKER) && !threading.equals(shared.threading)) {
            AeronErrors.warn("transport.aeron.threading and transport.aeron.idle have no effect"
                    + " here, because all aeron-ipc members and clients in a JVM share the media"
                    + " driver that started first; use the same values for all of them");
        }
        if (shared == null) {
            shared = find(known -> known.threading.equals(threading)
                    && known.usesOffload == options.usesOffload());
        }
        if (shared == null) {
            shared = new Shared(threading, options.usesOffload(),
                    DriverHandle.of(options, DriverSettings.SILENCE_NS));
            DRIVERS.add(shared);
        }
        shared.servesIpc |= isForIpc;
        shared.users++;
        return shared.driver;
    }

    private static Shared find(final Predicate<Shared> suits) {
        return DRIVERS.stream().filter(known -> known.driver.whyDead() == null).filter(suits)
                .findFirst().orElse(null);
    }

    /**
     * Ends the use of a driver, and closes it if no other transport uses it. A dead driver is
     * closed at once, as it may hold ports that its successor needs.
     */
    public static synchronized void release(final DriverHandle driver) {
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
