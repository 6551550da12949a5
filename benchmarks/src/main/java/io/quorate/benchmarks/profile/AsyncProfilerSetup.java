package io.quorate.benchmarks.profile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import one.profiler.AsyncProfiler;

/**
 * Finds out how async-profiler can make flame graphs on this host. Its native library is in the
 * jar, so nothing needs to be installed. Where the kernel forbids perf events, a timer for each
 * thread is used instead, which sees no kernel frames.
 */
public final class AsyncProfilerSetup {
    private static final List<String> EVENTS = List.of("cpu", "ctimer", "itimer");

    /** Fails without perf events, where {@code cpu} would fall back to a timer without a word. */
    private static final String PERF_ONLY = "cpu-clock";

    private final Path library;
    private final String event;

    private AsyncProfilerSetup(final Path library, final String event) {
        this.library = library;
        this.event = event;
    }

    /**
     * Sets up async-profiler with the first event that works on this host; empty if the host is not
     * supported.
     */
    public static Optional<AsyncProfilerSetup> ofThisHost() {
        final Path library = library();
        if (library == null) {
            return Optional.empty();
        }
        final AsyncProfiler profiler = AsyncProfiler.getInstance(library.toString());
        return event(event -> works(profiler, event))
                .map(event -> new AsyncProfilerSetup(library, event));
    }

    /** Returns the first profiling event that the predicate {@code starts} accepts. */
    static Optional<String> event(final Predicate<String> starts) {
        return EVENTS.stream().filter(event -> starts.test(event.equals("cpu") ? PERF_ONLY : event))
                .findFirst();
    }

    private static boolean works(final AsyncProfiler profiler, final String event) {
        try {
            profiler.execute("start,event=" + event);
            profiler.stop();
            return true;
        } catch (final IOException | IllegalStateException | IllegalArgumentException e) {
            return false;                            // the kernel forbids it
        }
    }

    /** Extracts the library from the jar, for this process and its forks; null if there is none. */
    private static Path library() {
        final String os = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        final String arch = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "x64";
        final String folder = os.startsWith("mac") ? "macos" : "linux-" + arch;
        try (InputStream in = AsyncProfilerSetup.class.getResourceAsStream(
                "/" + folder + "/libasyncProfiler.so")) {
            if (in == null || os.startsWith("windows")) {
                return null;
            }
            final Path file = Files.createTempFile("libasyncProfiler", ".so");
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
            file.toFile().deleteOnExit();
            return file;
        } catch (final IOException e) {
            throw new IllegalStateException("cannot extract async-profiler's library from the jar",
                    e);
        }
    }

    /**
     * What triggers a sample: {@code cpu} is perf events, {@code ctimer} a timer for each thread.
     */
    public String event() {
        return event;
    }

    /**
     * Returns the options that make {@link FlameProfiler} write each fork's flame graph to
     * {@code directory}.
     */
    public String options(final Path directory) {
        return library + ";" + event + ";" + directory.toAbsolutePath();
    }

    /** Lists the flame graphs in {@code directory}. */
    public static List<Path> in(final Path directory) {
        return ProfileFiles.in(directory, "html");
    }
}
