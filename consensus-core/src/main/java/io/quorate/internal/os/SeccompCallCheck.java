package io.quorate.internal.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells whether a system call is safe to try. A seccomp filter, such as systemd's
 * {@code SystemCallFilter}, may answer a call by killing the process, and a process cannot read its
 * own filter. So under any filter a call is safe only if the operator has named it in the system
 * property {@value #PROPERTY}.
 */
public final class SeccompCallCheck {
    /** Names the calls that the filter allows, with commas between them. */
    public static final String PROPERTY = "quorate.allowed-system-calls";

    private static final Path STATUS = Path.of("/proc/thread-self/status");

    private SeccompCallCheck() {
    }

    /** Whether the calling thread, and the threads that it starts, may make that call. */
    public static boolean allows(final String call) {
        return allows(call, STATUS, System.getProperty(PROPERTY, ""));
    }

    static boolean allows(final String call, final Path status, final String allowed) {
        return List.of(allowed.strip().split("\\s*,\\s*", -1)).contains(call) || !isSet(status);
    }

    private static boolean isSet(final Path status) {
        try {
            return Files.readAllLines(status, StandardCharsets.ISO_8859_1).stream()
                    .anyMatch(line -> line.startsWith("Seccomp:") && !line.endsWith("0"));
        } catch (final IOException e) {
            return true;                         // a sandbox that hides /proc may have one
        }
    }
}
