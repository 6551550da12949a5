package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.peers.LineProtocolPeer.ProgramInput;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("ci")
@Timeout(60)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class ProgramInputTest {
    @Test
    void aWriteToAProgramThatHasStoppedReadingFailsWithThatReason() throws IOException {
        final ProgramInput input = new ProgramInput(
                new ProcessBuilder("sh", "-c", "sleep 50; true").start(), Duration.ofSeconds(1));

        assertEquals("it read no input for 1 s, and was killed",
                assertThrows(IOException.class, () -> input.write(new byte[1 << 22])).getMessage());
    }
}
