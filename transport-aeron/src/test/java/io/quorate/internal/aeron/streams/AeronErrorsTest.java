package io.quorate.internal.aeron.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.exceptions.StorageSpaceException;
import io.quorate.transport.aeron.ExpectsAeronErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AeronErrorsTest {
    private final List<String> log = new ArrayList<>();
    private long nowNs = Long.MAX_VALUE - 5;
    private final AeronErrors errors = new AeronErrors("the driver", () -> nowNs, log::add);

    @Test
    @ExpectsAeronErrors
    void everyErrorIsCountedAndARepeatedOneIsLoggedOnceAMinute() {
        final long before = AeronErrors.count();
        for (int port = 9000; port < 9100; port++) {
            errors.onError(new IllegalStateException("no route to port " + port));
        }
        errors.onError(new IllegalStateException("no room"));
        assertEquals(101, AeronErrors.count() - before);
        assertEquals(List.of("the driver: IllegalStateException: no route to port 9000",
                "the driver: IllegalStateException: no room"), log);

        nowNs += TimeUnit.MINUTES.toNanos(1);
        errors.onError(new IllegalStateException("no route to port 9001"));
        assertEquals("the driver: IllegalStateException: no route to port 9001"
                + " (repeated 99 times since it was last logged)", log.get(2));
    }

    /** A member without free file descriptors for a new client did not report that. */
    @Test
    @ExpectsAeronErrors
    void anErrorIsLoggedWithItsCauseAndWhatToDo() {
        errors.onError(new IllegalStateException("channel error",
                new IOException("Too many open files")));
        errors.onError(new StorageSpaceException("no room in /dev/shm"));

        assertEquals("the driver: IllegalStateException: channel error, caused by Too many open"
                + " files; raise the open file limit (ulimit -n), because each client needs several"
                + " files",
                log.get(0));
        assertTrue(log.get(1).endsWith("; free up space there: each client needs 6 MiB"),
                log.get(1));
    }
}
