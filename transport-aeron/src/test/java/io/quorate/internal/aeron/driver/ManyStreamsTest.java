package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.quorate.Await;
import java.io.File;
import java.lang.reflect.Method;
import org.agrona.concurrent.Pipe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManyStreamsTest {
    private static final int STREAMS = 1_100;            // Aeron's own queues hold 1,024 commands

    @ParameterizedTest
    @ValueSource(strings = {"receiver", "sender", "nativeResourceAgent"})
    void eachAgentHasRoomForTheCommandsOfAllStreams(final String agent)
            throws ReflectiveOperationException {
        final Method getter = MediaDriver.Context.class.getDeclaredMethod(agent + "CommandQueue");
        getter.setAccessible(true);

        final Object queue =
                getter.invoke(DriverSettings.context("unused", 1, DriverSettings.commandQueue()));

        assertEquals(16_384, ((Pipe<?>) queue).capacity());
    }

    @Test
    @Timeout(120)
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes mapped files")
    void aDriverGoesOnWhenMoreThanAThousandStreamsEndInOneCycle() {
        try (DriverHandle driver = DriverHandle.invoked(Await.TIMEOUT.toNanos())) {
            final File files = new File(driver.directory(), "publications");
            try (Aeron aeron = Aeron.connect(driver.clientContext())) {
                for (int stream = 1; stream <= STREAMS; stream++) {
                    Registrations.publish(aeron, "aeron:ipc?term-length=64k", stream);
                }
                assertEquals(STREAMS, files.list().length);
            }

            Await.until("the end of all streams",
                    () -> driver.runner().run() == 0 && files.list().length == 0);
        }
    }
}
