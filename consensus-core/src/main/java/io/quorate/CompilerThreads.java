package io.quorate;

import io.quorate.linux.JitThreadDetector;
import io.quorate.linux.LinuxCalls;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The JVM's compiler threads. They wake when code becomes hot, as a member's does that takes over
 * from a dead leader, and then keep a processor for milliseconds. On few processors an election
 * waits for them, unless they yield.
 */
public final class CompilerThreads {
    private static final Path THREADS = Path.of("/proc/self/task");
    private static final int NICE = 5;

    private CompilerThreads() {
    }

    /**
     * Lowers the priority of this JVM's compiler threads, and of threads that they start, below all
     * others. Needs 64-bit Linux and all {@link JvmFlags}, and JDK 17, or 21 or newer. Under a
     * seccomp filter it does nothing, unless the system property
     * {@code quorate.allowed-system-calls} names {@code setpriority}.
     *
     * @return how many compiler threads yield now; 0 if host or JVM do not allow it
     */
    public static int yieldToOthers() {
        int yielding = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
            final LinuxCalls linux = new LinuxCalls();
            for (final Path thread : threads) {
                yielding += yields(thread, linux) ? 1 : 0;
            }
        } catch (final IOException | DirectoryIteratorException | ReflectiveOperationException
                | UnsupportedOperationException e) {
            // they keep their priority
        }
        return yielding;
    }

    private static boolean yields(final Path thread, final LinuxCalls linux) {
        try {
            return JitThreadDetector.isCompiler(thread) && linux.setNice(
                    Integer.parseInt(thread.getFileName().toString()), NICE) == 0;
        } catch (final IOException hasEnded) {
            return false;
        }
    }
}
