package io.quorate.transport.aeron;

import static io.quorate.transport.aeron.TestMessages.awaitHeard;

import io.quorate.Await;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A peer connected and closed while a member was opening a long log. */
@Timeout(240)
class EndedStreamTest {
    private static final int PAGE = 4096;
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private final List<Peer> withNewcomer = FreePorts.members(3);
    private final AeronDriver driver = TestDrivers.embedded(YieldingIdleStrategy.INSTANCE,
            TimeUnit.MILLISECONDS.toNanos(300));

    @AfterEach
    void closeDriver() {
        driver.close();
    }

    private Transport open(final int self) {
        return open(self, withNewcomer.subList(0, 2));
    }

    private Transport open(final int self, final List<Peer> members) {
        return new AeronTransportFactory(driver)
                .open(KeylessSettings.of(AeronTransportFactory.UDP, 5, self, members, Map.of(),
                        1 << 15));
    }

    private int streamsThatArrived() {
        return new File(driver.directory(), "images").list().length;
    }

    private void visitAndLeave() {
        try (Transport visitor = open(1)) {
            Await.until("the visitor's streams to arrive", () -> {
                visitor.poll(DEAF, 10);
                return streamsThatArrived() >= 2;
            });
        }
        Await.until("the visitor's streams to end", () -> streamsThatArrived() == 0);
    }

    @Test
    void aStreamThatEndsBeforeItsReceiverIsPolledIsNoError() {
        try (Transport late = open(2)) {
            visitAndLeave();

            try (Transport visitor = open(1)) {
                awaitHeard(visitor, late);
            }
        }
    }

    @Test
    void aStreamThatEndedUnseenDoesNotKeepItsReceiverFromAddingAMember() {
        try (Transport late = open(2)) {
            visitAndLeave();

            late.peers(withNewcomer);

            try (Transport newcomer = open(3, withNewcomer)) {
                awaitHeard(newcomer, late);
            }
        }
    }

    /** The last to let go of it frees the memory, which could take a member 100 ms. */
    @Test
    @Tag("ci")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void theMemoryOfAnEndedStreamIsKeptUntilNobodyElseHasIt() {
        try (Transport listener = open(2)) {
            try (Transport visitor = open(1)) {
                awaitHeard(visitor, listener);
                Await.until("the memory of all streams to be allocated", () -> {
                    visitor.poll(DEAF, 10);
                    return mappingsOfOnePage("") >= 2L * streamsThatArrived();
                });
            }
            Await.until("the visitor's streams to end", () -> {
                listener.poll(DEAF, 10);
                return streamsThatArrived() == 0;
            });
            Await.until("a page of them to be kept", () -> mappingsOfOnePage("(deleted)") > 0);
            Await.until("nothing of them to be left", () -> {
                listener.poll(DEAF, 10);
                LockSupport.parkNanos(10_000_000);       // it takes seconds, and a look is costly
                return mappingsOfOnePage("(deleted)") == 0;
            });
        }
    }

    /** This process's mappings of one page of the driver's streams, whose lines end so. */
    private long mappingsOfOnePage(final String end) {
        try (Stream<String> mappings = Files.lines(Path.of("/proc/self/maps"))) {
            return mappings.filter(line -> line.contains(driver.directory() + "/")
                    && line.contains(".logbuffer") && line.endsWith(end) && isOnePage(line))
                    .count();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isOnePage(final String mapping) {
        final String[] range = mapping.substring(0, mapping.indexOf(' ')).split("-", 2);
        return Long.parseLong(range[1], 16) - Long.parseLong(range[0], 16) == PAGE;
    }
}
