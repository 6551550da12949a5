package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.BadInputException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ForkJvmProbeTest {
    private static ForkJvmProbe of(final String... typed) {
        return ForkJvmProbe.of(JmhLauncher.parse(typed));
    }

    @Test
    void aMistypedFlagIsRefusedInTheWordsOfTheJvm() {
        final String message = assertThrows(BadInputException.class,
                () -> of("Crc", "-jvmArgsAppend", "-XX:+UseSerialGCC").check()).getMessage();

        assertTrue(message.startsWith("the forks' JVM refuses its flags: ")
                && message.contains("UseSerialGCC"), message);
    }

    @Test
    void flagsThatTheJvmKnowsAreTaken() {
        of("Crc", "-jvmArgsAppend", "-XX:+UseSerialGC -Xmx64m").check();
    }

    @Test
    void aProgramThatIsNoJvmIsRefused() {
        final String message = assertThrows(BadInputException.class,
                () -> of("Crc", "-jvm", "/nowhere/java").facts()).getMessage();

        assertTrue(message.startsWith("cannot start -jvm /nowhere/java;"), message);
    }

    @Test
    void theFactsAreThoseOfTheForksAndNotOfThisJvm() {
        final var facts = of("Crc", "-jvmArgsAppend", "-XX:+UseSerialGC -Xmx64m").facts();

        assertEquals("Serial", facts.get("gc"));
        assertEquals(System.getProperty("java.version"), facts.get("version"));
        assertTrue(Long.parseLong(facts.get("heap_max_bytes")) <= 64 << 20, facts.toString());
        assertTrue(facts.get("arguments").endsWith("-XX:+UseSerialGC -Xmx64m"), facts.toString());
    }

    @Test
    void whatAJvmSaysBesidesTheReasonIsLeftOut() {
        assertEquals("Unrecognized VM option 'X'; Did you mean 'Y'?", ForkJvmProbe.reason(List.of(
                "OpenJDK 64-Bit Server VM warning: old", "Unrecognized VM option 'X'",
                "Did you mean 'Y'? Error: Could not create the Java Virtual Machine.",
                "Error: A fatal exception has occurred. Program will exit.")));
    }
}
