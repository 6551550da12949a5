package io.quorate.internal.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells whether this host is known to run without a hypervisor. An x86 processor says so in its
 * flags. Other processors, and hosts that hide {@code /proc/cpuinfo}, give no proof.
 */
public final class BareMetalDetector {
    private BareMetalDetector() {
    }

    /**
     * Whether the host is known not to be a virtual machine, judging by the files under
     * {@code root}.
     */
    public static boolean isProven(final Path root) {
        try {
            final List<String> flags = Files
                    .readAllLines(root.resolve("proc/cpuinfo"), StandardCharsets.ISO_8859_1)
                    .stream().filter(line -> line.startsWith("flags")).toList();
            return !flags.isEmpty() && !Files.exists(root.resolve("sys/hypervisor/type"))
                    && flags.stream().noneMatch(line -> (line + " ").contains(" hypervisor "));
        } catch (final IOException e) {
            return false;
        }
    }
}
