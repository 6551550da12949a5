package io.quorate;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The profile "no-processes" of the parent POM relies on a property of the JDK. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
@EnabledIfSystemProperty(named = "quorate.tags", matches = ".*!\\s*ci.*")
class QuickTierTest {
    @Test
    void aTestThatStartsAProcessFailsAndIsToldItsTag() {
        final Error refusal = assertThrows(Error.class, () -> new ProcessBuilder("true").start());

        assertTrue(refusal.getMessage().contains("@Tag(\"ci\")"), refusal::toString);
    }
}
