package io.quorate.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.aeron.streams.AeronResources;
import io.quorate.port.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Connections whose driver is lost, in virtual time. */
class ConnectionReopenerTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final List<Throwable> errors = new ArrayList<>();
    private long nowNs = Long.MAX_VALUE - 5;
    private boolean isDriverThere = true;
    private final ConnectionReopener<Fake> reopener =
            new ConnectionReopener<>(this::open, TIMEOUT_NS, errors::add, () -> nowNs);

    private static final class Fake implements AeronResources {
        private String whyLost;
        private boolean isClosed;

        @Override
        public boolean isLost() {
            return whyLost != null;
        }

        @Override
        public String whyLost() {
            return whyLost;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private Fake open() {
        if (!isDriverThere) {
            throw new TransportException("no driver is running");
        }
        return new Fake();
    }

    private void pass(final long milliseconds) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(milliseconds);
    }

    @Test
    void openConnectionsAreKept() {
        final Fake first = reopener.current();
        pass(100_000);
        assertSame(first, reopener.renewed());
        assertEquals(List.of(), errors);
    }

    @Test
    void lostConnectionsAreReopenedAtOnce() {
        final Fake first = reopener.current();
        pass(1_000);
        first.whyLost = "the driver is lost";
        final Fake second = reopener.renewed();

        assertNotSame(first, second);
        assertTrue(first.isClosed);
        assertSame(second, reopener.current());
        assertEquals(1, errors.size());
    }

    @Test
    void aMissingDriverIsTriedTwiceASecond() {
        pass(1_000);
        reopener.current().whyLost = "the driver is lost";
        isDriverThere = false;
        for (int tenth = 0; tenth < 20; tenth++) {
            assertNull(reopener.renewed());
            pass(100);
        }
        assertEquals(1 + 4, errors.size());      // the loss and each attempt

        isDriverThere = true;
        assertSame(reopener.renewed(), reopener.current());
        assertTrue(reopener.current() != null);
    }

    @Test
    void afterTheTimeoutTheErrorNamesTheReasonOfTheLoss() {
        pass(1_000);
        reopener.current().whyLost = "the driver is lost: killed";
        isDriverThere = false;
        final long lostNs = nowNs;
        final TransportException failure = assertThrows(TransportException.class, () -> {
            while (nowNs - lostNs < 2 * TIMEOUT_NS) {
                reopener.renewed();
                pass(100);
            }
        });

        assertTrue(failure.getMessage().startsWith("the driver is lost: killed; check that the"
                + " driver is running"),
                failure.getMessage());
        assertEquals(TIMEOUT_NS, nowNs - lostNs);
    }
}
