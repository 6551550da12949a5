package io.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Words with accents where no locale is set, as under cron and in containers. */
class PosixLocaleTest {
    @Test
    void aWordThatTheJvmCouldNotDecodeIsRefused() {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said);

        assertEquals(ExitCode.BAD_INPUT,
                Main.run(out, out, "client", "FILE", "put", "caff" + (char) 0xFFFD, "uno"));

        assertTrue(said.toString().contains("LC_ALL=C.UTF-8"), said.toString());
    }

    /** The launcher starts a stand-in for java, which prints the character set that it is given. */
    @Test
    @Tag("ci")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void theLauncherGivesTheJvmUtf8(@TempDir final Path home) throws IOException {
        Files.createDirectory(home.resolve("lib"));
        final Path bin = Files.createDirectory(home.resolve("bin"));
        Files.copy(Path.of("src/dist/bin/quorate"), bin.resolve("quorate"));
        assertTrue(Files.writeString(bin.resolve("java"), """
                #!/bin/sh
                if [ "$1" = -version ]; then echo 'version "25"'; else locale charmap; fi
                """).toFile().setExecutable(true));
        final ProcessBuilder launcher = new ProcessBuilder("sh", bin + "/quorate", "client");
        launcher.environment().put("JAVA_HOME", home.toString());
        launcher.environment().put("LC_ALL", "POSIX");

        assertEquals("UTF-8\n", new String(
                launcher.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8));
    }
}
