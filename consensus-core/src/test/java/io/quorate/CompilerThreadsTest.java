package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.internal.os.SeccompCallCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
class CompilerThreadsTest {
    private static final int NICE_FIELD = 16;            // after the name, in stat

    @Test
    void theyYieldAndOtherThreadsDoNot() throws IOException {
        assumeTrue(SeccompCallCheck.allows("setpriority"), "a seccomp filter is set");
        assertTrue(CompilerThreads.yieldToOthers() > 0);

        final Path self = Path.of("/proc/thread-self/stat");
        assertEquals(0, nice(self));
        final String name = ManagementFactory.getRuntimeMXBean().getInputArguments()
                .contains("-XX:TieredStopAtLevel=1") ? "(C1 Compiler" : "(C2 Compiler";
        try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
            final List<Path> compilers = threads.map(thread -> thread.resolve("stat"))
                    .filter(thread -> text(thread).contains(name)).toList();
            assertFalse(compilers.isEmpty());
            assertTrue(compilers.stream().allMatch(thread -> nice(thread) > 0));
        }
    }

    @Test
    void theyAreAtRestOnlyWhenTheirTimeGrowsByLittleAndNoneHasEnded() throws InterruptedException {
        final Deque<Long> ms = new ArrayDeque<>(List.of(0L, 900L, 1_100L, 700L, 899L, 900L));

        CompilerThreads.awaitRest(() -> TimeUnit.MILLISECONDS.toNanos(ms.remove()), 0);

        assertEquals(List.of(900L), List.copyOf(ms));
    }

    @Test
    void theirTimeIsKnown() {
        assumeTrue(Files.exists(Path.of("/proc/self/schedstat")), "the kernel does not count it");
        assertTrue(CompilerThreads.cpuNs() > 0);
    }

    private static int nice(final Path stat) {
        final String text = text(stat);
        return text.isEmpty() ? 1 : Integer.parseInt(                 // one that has ended yields
                text.substring(text.lastIndexOf(") ") + 2).split(" ", -1)[NICE_FIELD]);
    }

    private static String text(final Path stat) {
        try {
            return Files.readString(stat);
        } catch (final IOException e) {
            if (Files.exists(stat)) {
                throw new UncheckedIOException(e);
            }
            return "";
        }
    }
}
