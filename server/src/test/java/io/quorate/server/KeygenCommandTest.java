package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.security.OwnKey;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code quorate keygen}. */
class KeygenCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    private int keygen(final String words) {
        out.getBuffer().setLength(0);
        return Main.run(new PrintWriter(out, true), new PrintWriter(err, true),
                ("keygen " + directory + "/" + words).split(" "));
    }

    @ParameterizedTest
    @CsvSource({"a.key, a read", "a.key member 2, a member 2", "a.key write --name b, b write"})
    void itPrintsOneLineForTheListAndCanShowItAgain(final String words, final String rest) {
        assertEquals(ExitCode.OK, keygen(words));
        final String line = OwnKey.load(directory.resolve("a.key")).publicKey() + " " + rest + "\n";
        assertEquals(line, out.toString());

        assertEquals(ExitCode.OK, keygen(words + " --show"));
        assertEquals(line, out.toString());
        assertEquals("", err.toString());
    }

    @ParameterizedTest
    @CsvSource({"a.key root, the right must be", "a.key member, the right must be",
        "a.key --name a#b, --name", "none/a.key, No such file"})
    void badInputLeavesNoFile(final String words, final String reason) {
        assertEquals(ExitCode.BAD_INPUT, keygen(words));

        assertTrue(err.toString().contains(reason), err.toString());
        assertFalse(Files.exists(directory.resolve("a.key")));
    }

    @Test
    void itNeverOverwritesAKey() throws IOException {
        keygen("a.key");
        final String first = Files.readString(directory.resolve("a.key"));

        assertEquals(ExitCode.BAD_INPUT, keygen("a.key"));
        assertEquals(first, Files.readString(directory.resolve("a.key")));
        assertEquals("", out.toString());
    }
}
