package io.quorate;

import io.quorate.internal.os.JitThreadDetector;
import io.quorate.internal.os.LinuxCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The JVM's compiler threads. They wake when code becomes hot, as a member's does that takes over
 * from a dead leader, and then keep a processor for milliseconds. On few processors an election
 * waits for them, unless they yield.
 */
public final class CompilerThreads {
    private static final Path THREADS = Path.of("/proc/self/task");
    private static final int NICE = 5;
    private static final long LOOK_MS = 2_000;
    private static final long RESTING_NS = TimeUnit.MILLISECONDS.toNanos(LOOK_MS) / 10;

    private CompilerThreads() {
    }

    /**
     * Lowers the priority of this JVM's compiler threads, and of threads that they start, below all
     * others. Needs 64-bit Linux and all {@link JvmFlags}. Under a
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
        } catch (final IOException | DirectoryIteratorException
                | UnsupportedOperationException e) {
            // they keep their priority
        }
        return yielding;
    }

    /**
     * Waits until the compiler threads have taken less than a tenth of a processor for two seconds,
     * and then calls {@link #yieldToOthers}. Threads that yield from the start make a JVM on busy
     * processors take longer to reach its full speed.
     *
     * @throws InterruptedException if the wait is interrupted; they then keep their priority
     */
    public static int yieldOnceAtRest() throws InterruptedException {
        awaitRest(CompilerThreads::cpuNs, LOOK_MS);
        return yieldToOthers();
    }

    /** Returns once the time grows by little between two looks. It falls when a thread ends. */
    static void awaitRest(final LongSupplier cpuNs, final long lookMs) throws InterruptedException {
        long beforeNs;
        long afterNs = cpuNs.getAsLong();
        do {
            beforeNs = afterNs;
            Thread.sleep(lookMs);
            afterNs = cpuNs.getAsLong();
        } while (afterNs < beforeNs || afterNs - beforeNs >= RESTING_NS);
    }

    /** The processor time of the compiler threads that are alive; 0 if the host does not tell. */
    static long cpuNs() {
        try (Stream<Path> threads = Files.list(THREADS)) {
            return threads.mapToLong(CompilerThreads::cpuNsIfCompiler).sum();
        } catch (final IOException | UncheckedIOException unknown) {
            return 0;
        }
    }

    private static long cpuNsIfCompiler(final Path thread) {
        try {
            return JitThreadDetector.isCompiler(thread) ? JitThreadDetector.cpuNs(thread) : 0;
        } catch (final IOException hasEnded) {
            return 0;
        }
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
