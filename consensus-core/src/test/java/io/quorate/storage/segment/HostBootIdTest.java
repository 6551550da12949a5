package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The boot id that is made for Windows. {@code HostRestartTest} tries that of macOS. */
class HostBootIdTest {
    private static final Instant BOOT = Instant.parse("2027-01-05T08:00:00.123Z");
    private static final ProcessHandle SYSTEM = process(4, BOOT);
    private static final ProcessHandle HIDDEN = process(300, null);
    private static final ProcessHandle DESKTOP = process(900, BOOT.plusSeconds(9));

    private static ProcessHandle process(final long pid, final Instant start) {
        final ProcessHandle.Info info = fake(ProcessHandle.Info.class, Optional.ofNullable(start));
        return (ProcessHandle) Proxy.newProxyInstance(null, new Class<?>[] {ProcessHandle.class},
                (proxy, method, arguments) -> method.getName().equals("pid") ? pid : info);
    }

    private static <T> T fake(final Class<T> type, final Object answer) {
        return type.cast(Proxy.newProxyInstance(null, new Class<?>[] {type},
                (proxy, method, arguments) -> answer));
    }

    private static UUID idOf(final ProcessHandle... processes) {
        return HostBootId.ofOldest(Stream.of(processes));
    }

    @Test
    void laterProcessesDoNotChangeIt() {
        assertEquals(idOf(DESKTOP),
                idOf(process(8, BOOT.plusSeconds(99)), SYSTEM, HIDDEN, DESKTOP));
    }

    @Test
    void theSamePidOrTheSameTimeAloneIsAnotherBoot() {
        assertNotEquals(idOf(DESKTOP), idOf(process(900, BOOT.plusMillis(9_001))));
        assertNotEquals(idOf(DESKTOP), idOf(process(904, BOOT.plusSeconds(9))));
    }

    @Test
    void processesThatAreAlikeAtEachBootOrHideTheirStartProveNothing() {
        assertEquals(HostBootId.UNKNOWN, idOf(SYSTEM, HIDDEN));
    }
}
