package io.quorate.internal.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells a JVM's threads apart by the names that Linux has for them. */
public final class JitThreadDetector {
    private JitThreadDetector() {
    }

    /**
     * Whether a thread is one of the JIT compiler's.
     *
     * @param thread its directory below {@code /proc/PID/task}
     * @throws IOException if it has ended
     */
    public static boolean isCompiler(final Path thread) throws IOException {
        final String name = Files.readString(thread.resolve("comm"));
        return name.startsWith("C1 Compiler") || name.startsWith("C2 Compiler");
    }

    /**
     * Returns the processor time that a thread has taken, in nanoseconds.
     *
     * @throws IOException if it has ended
     */
    public static long cpuNs(final Path thread) throws IOException {
        return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
    }
}
