package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.status.PublisherLimit;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.DriverTimeoutException;
import io.aeron.status.ChannelEndpointStatus;
import io.quorate.Await;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.transport.aeron.AeronContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegistrationsTest {
    private static final String CHANNEL = "aeron:ipc?term-length=64k";

    private final List<Throwable> errors = new ArrayList<>();
    private final DriverHandle driver = DriverHandle.invoked(AeronContract.SILENCE_NS);
    private final Aeron aeron = Aeron.connect(driver.clientContext().errorHandler(errors::add));

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes a mapped file")
    void aSubscriptionIsAddedAlthoughAnotherStreamHasEndedUnseen() {
        endStreamUnseen();
        assertEquals(2, Registrations.subscribe(aeron, CHANNEL, 2).streamId());
        assertHandlerHeardOfMissingFile();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes a mapped file")
    void aPublicationIsAddedAlthoughAnotherStreamHasEndedUnseen() {
        endStreamUnseen();
        assertEquals(2, Registrations.publish(aeron, CHANNEL, 2).streamId());
        assertHandlerHeardOfMissingFile();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes a mapped file")
    void aPublicationThatCannotBeMappedFailsAndIsRemovedFromTheDriver() throws IOException {
        final long id = aeron.asyncAddExclusivePublication(CHANNEL, 1);
        runDriverUntil("the publication", () -> driverHas(id));
        Files.delete(fileOf(id));

        final AeronException failure = assertThrows(AeronException.class,
                () -> runDriverUntil("an answer",
                        () -> Registrations.pollPublication(aeron, id) != null));

        assertTrue(failure.getMessage().contains("cannot map the file"), failure::getMessage);
        runDriverUntil("its removal", () -> !driverHas(id));
    }

    @Test
    void aPortIsTakenAgainAtOnceWhileTheDriverIsStillClosingIt() {
        final String udp = "aeron:udp?endpoint=" + FreePorts.members(1).getFirst().address();
        for (int time = 0; time < 20; time++) {
            final Subscription last = Registrations.subscribe(aeron, udp, 1);
            assertEquals(ChannelEndpointStatus.ACTIVE, last.channelStatus());
            last.close();
        }
    }

    /** The pauses make the driver run its timers, which close sockets, in each cycle. */
    @ParameterizedTest
    @ValueSource(strings = {"", "|tags=7|control=127.0.0.1:0"})
    void aPublicationThatReplacesAnotherGetsAnOpenSocketWheneverItIsAskedFor(final String tag) {
        final String udp =
                "aeron:udp?term-length=64k|linger=0|endpoint="
                        + FreePorts.members(1).getFirst().address() + tag;
        ExclusivePublication publication = Registrations.publish(aeron, udp, 1);
        for (int cycles = 0; cycles < 8; cycles++) {
            publication.revoke();
            runSlowly(cycles);
            final PublicationRequest request = new PublicationRequest(aeron, udp, 1);
            while ((publication = request.poll()) == null) {
                runSlowly(1);
            }
            runSlowly(4);

            assertEquals(ChannelEndpointStatus.ACTIVE, publication.channelStatus());
        }
        assertEquals(List.of(), errors);
    }

    private void runSlowly(final int cycles) {
        for (int i = 0; i < cycles; i++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(6));
            driver.runner().run();
            aeron.conductorAgentInvoker().invoke();
        }
    }

    @Test
    void anInterruptedCallerGetsItsPublicationAndKeepsItsInterrupt() {
        Thread.currentThread().interrupt();
        try {
            assertEquals(1, Registrations.publish(aeron, CHANNEL, 1).streamId());
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void theWaitForADriverThatDoesNotAnswerEnds() {
        final AtomicLong nowNs = new AtomicLong();
        try (Aeron unanswered = Aeron.connect(driver.clientContext().driverAgentInvoker(null)
                .errorHandler(errors::add)
                .nanoClock(() -> nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(10))))) {
            assertThrows(DriverTimeoutException.class,
                    () -> Registrations.subscribe(unanswered, CHANNEL, 1));
        }
    }

    /** Leaves the client with an unread notice of a stream whose file is deleted by now. */
    private void endStreamUnseen() {
        Registrations.subscribe(aeron, CHANNEL, 1);
        try (Aeron other = Aeron.connect(driver.clientContext())) {
            final ExclusivePublication publication = Registrations.publish(other, CHANNEL, 1);
            publication.revoke();
            runDriverUntil("the end of the stream",
                    () -> Files.notExists(fileOf(publication.registrationId())));
        }
    }

    private void assertHandlerHeardOfMissingFile() {
        assertEquals(1, errors.size(), errors::toString);
        assertInstanceOf(NoSuchFileException.class, errors.get(0).getCause());
    }

    private Path fileOf(final long publication) {
        return Path.of(driver.directory(), "publications", publication + ".logbuffer");
    }

    private boolean driverHas(final long publication) {
        return aeron.countersReader().findByTypeIdAndRegistrationId(
                PublisherLimit.PUBLISHER_LIMIT_TYPE_ID,
                publication) != CountersReader.NULL_COUNTER_ID;
    }

    private void runDriverUntil(final String what, final BooleanSupplier condition) {
        Await.until(what, () -> {
            driver.runner().run();
            return condition.getAsBoolean();
        });
    }
}
