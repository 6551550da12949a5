package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.FreePorts;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A program with a client uses up its files before it has logged anything. */
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
class FirstWarningTest {
    @Test
    void theFirstWarningCanBeWrittenAtTheOpenFileLimit() throws IOException {
        final ProcessBuilder program =
                new ProcessBuilder("sh", "-c", "ulimit -n 400 && exec timeout 120 \"$@\"", "sh");
        program.command().addAll(Run.command(Program.class, List.of("-XX:TieredStopAtLevel=1"),
                FreePorts.members(1).get(0).address()));

        final String said = new String(program.redirectErrorStream(true).start().getInputStream()
                .readAllBytes(), StandardCharsets.UTF_8);

        assertTrue(said.contains("no file is left after "), said);
    }

    static final class Program {
        private Program() {
        }

        public static void main(final String[] arguments) {
            QuorateClient.builder(7).member(1, arguments[0]).inline().connect().close();
            final System.Logger logger = System.getLogger("io.quorate");
            final List<FileInputStream> files = new ArrayList<>();
            try {
                while (true) {
                    files.add(new FileInputStream("/dev/null"));
                }
            } catch (final IOException noneLeft) {
                logger.log(System.Logger.Level.WARNING, "no file is left after " + files.size());
            }
        }
    }
}
