package io.quorate.benchmarks.cli;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.JvmFlags;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.load.LatencyProfiler;
import io.quorate.benchmarks.profile.ElectionPhasesProfiler;
import io.quorate.benchmarks.profile.JfrProfiler;
import io.quorate.server.BadInputException;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Runs JMH's command line, with the JVM flags that Quorate needs in its forks. */
public final class JmhLauncher {
    private static final String UNCHECKED = "-Dagrona.disable.bounds.checks=true";

    private static final Path LOCK = Path.of(System.getProperty("java.io.tmpdir"), "jmh.lock");
    private static final Map<String, String> PROFILERS = Map.of(
            "phases", ElectionPhasesProfiler.class.getName(), "latency",
            LatencyProfiler.class.getName(),
            "jfr", JfrProfiler.class.getName());

    private JmhLauncher() {
    }

    /**
     * Runs JMH's command line.
     *
     * @throws BadInputException for what JMH cannot parse, or if no benchmark has such a name
     */
    public static int run(final String... arguments) throws IOException {
        final CommandLineOptions typed = parse(arguments);
        if (isQuestion(typed)) {
            org.openjdk.jmh.Main.main(arguments);      // prints an answer, and runs nothing
            return 0;
        }
        final Set<BenchmarkListEntry> chosen =
                BenchmarkCatalogue.matching(typed.getIncludes(), typed.getExcludes());
        if (chosen.isEmpty()) {
            throw noBenchmark(typed.getIncludes(), null);
        }
        BenchmarkCatalogue.checkThreads(chosen, typed);
        BenchmarkCatalogue.checkProfilers(chosen, typed);
        final Consumer<String> notes = TestHostLauncher.isSecondJvm() ? note -> {}
                : note -> System.err.println("note: " + note);
        final List<String> onLinks = PlannedNetwork.withLinks(List.of(arguments), notes);
        final boolean canAllRun =
                review(parse(onLinks.toArray(String[]::new)), params(List.of(arguments)), notes);
        ForkJvmProbe.of(typed).check();
        final CommandLineOptions options = TestHostLauncher.parseWithFallback(onLinks,
                new PrintWriter(System.out, true, StandardCharsets.UTF_8));
        final OptionalInt onHosts = TestHostLauncher.runIfNeeded(TestHostLauncher.params(options),
                List.of(arguments));
        if (onHosts.isPresent()) {
            return onHosts.getAsInt();
        }
        try {
            if (new Runner(withFlags(options, List.of()).build()).run().stream()
                    .map(result -> result.getParams().getBenchmark()
                            + JmhParamsConverter.of(result.getParams()))
                    .distinct().count() < BenchmarkCase.of(options).size() || !canAllRun) {
                throw new IllegalStateException("a benchmark has failed, and has no valid row in"
                        + " the table; the reason is above");
            }
            return 0;
        } catch (final RunnerException e) {
            throw failed(e);
        }
    }

    /**
     * Notes what has no effect and what cannot run, and returns whether all cases can run. JMH
     * still measures the others, as it would by itself.
     *
     * @throws BadInputException if none can run
     */
    static boolean review(final Options typed, final Map<String, List<String>> given,
            final Consumer<String> notes) {
        final List<BenchmarkCase> cases = BenchmarkCase.of(typed);
        final List<String> obstacles = cases.stream().flatMap(each ->
                BenchmarkCatalogue.whyNot(each.benchmark(), each.params()).stream()).toList();
        if (obstacles.size() == cases.size()) {
            throw new BadInputException(obstacles.get(0));
        }
        obstacles.stream().distinct().forEach(why -> notes.accept("some cases will fail: " + why));
        ParameterEffects.notes(cases, given).forEach(notes);
        ParameterEffects.notesOnOptions(cases, typed).forEach(notes);
        return obstacles.isEmpty();
    }

    /** Returns the parameters among JMH's arguments, in any spelling of {@code -p}. */
    static Map<String, List<String>> params(final List<String> arguments) {
        final Options typed = parse(arguments.toArray(String[]::new));
        final Map<String, List<String>> params = new TreeMap<>();
        arguments.stream().map(word -> word.replaceFirst("^--?p=?", "").replaceFirst("=.*", ""))
                .filter(name -> typed.getParameter(name).hasValue())
                .forEach(name -> params.put(name, List.copyOf(typed.getParameter(name).get())));
        return params;
    }

    /** An error for a failure of JMH, with a remedy if one is known. */
    static IllegalStateException failed(final RunnerException failure) {
        return new IllegalStateException(String.valueOf(failure.getMessage()).contains("JMH lock")
                ? whyLocked(LOCK)
                : failure.getMessage(), failure);
    }

    /**
     * Takes JMH's lock for a measurement that does not use JMH; closing the result releases it.
     *
     * @throws IllegalStateException if another measurement is under way on this machine
     */
    public static Closeable lockMachine() {
        if (Boolean.getBoolean("jmh.ignoreLock")) {
            return () -> {};
        }
        FileChannel file = null;
        Exception failure = null;
        try {
            file = FileChannel.open(LOCK, CREATE, WRITE);
            final var unused = LOCK.toFile().setWritable(true, false);   // as JMH does
            if (file.tryLock() != null) {
                return file;
            }
        } catch (final IOException | OverlappingFileLockException e) {
            failure = e;
        }
        CloseHelper.quietClose(file);
        throw new IllegalStateException(whyLocked(LOCK), failure);
    }

    private static String whyLocked(final Path lock) {
        return Files.exists(lock) && !Files.isWritable(lock) ? foreignLock(lock)
                : "another run of JMH is under way on this machine, and two runs would disturb each"
                        + " other, so nothing was run; wait until it has ended and run the command"
                        + " again, or set JAVA_TOOL_OPTIONS=-Djmh.ignoreLock=true to run anyway";
    }

    /** Returns the error message for a JMH lock file that belongs to another user. */
    static String foreignLock(final Path lock) {
        String owner;
        try {
            owner = Files.getOwner(lock).getName();
        } catch (final IOException e) {
            owner = "another user";
        }
        return "JMH's lock " + lock + " belongs to " + owner + " and cannot be opened, so nothing"
                + " was run; ask its owner to delete it, or set"
                + " JAVA_TOOL_OPTIONS=-Djmh.ignoreLock=true";
    }

    static CommandLineOptions parse(final String... arguments) {
        try {
            return new CommandLineOptions(withProfilers(arguments));
        } catch (final CommandLineOptionException e) {
            throw new BadInputException("JMH does not understand the arguments: " + e.getMessage()
                    + "; -h lists its options", e);
        }
    }

    /** Replaces the short names of our profilers by their class names. */
    private static String[] withProfilers(final String... arguments) {
        final String[] words = arguments.clone();
        for (int i = 1; i < words.length; i++) {
            if (words[i - 1].equals("-prof")) {
                final String name = words[i].replaceFirst(":.*", "");
                words[i] = PROFILERS.getOrDefault(name, name) + words[i].substring(name.length());
            }
        }
        return words;
    }

    /** Returns whether the options ask JMH only to print its help or a list. */
    static boolean isQuestion(final CommandLineOptions typed) {
        return typed.shouldHelp() || typed.shouldList() || typed.shouldListWithParams()
                || typed.shouldListProfilers() || typed.shouldListResultFormats();
    }

    static BadInputException noBenchmark(final List<String> includes, final Throwable cause) {
        return new BadInputException("no benchmark's name matches " + String.join(" or ", includes)
                + "; \"quorate list\" shows all benchmarks", cause);
    }

    /**
     * The flags of every fork: those of the build, and one that turns off Agrona's bounds checks,
     * as Aeron's own benchmarks do. Tests have the checks on.
     */
    public static List<String> flags() {
        return Stream.concat(JvmFlags.list().stream(), Stream.of(UNCHECKED)).toList();
    }

    /**
     * Returns the options with JVM flags added in this order: Quorate's, {@code more}, and the
     * user's {@code -jvmArgsPrepend}.
     */
    static ChainedOptionsBuilder withFlags(final Options typed, final List<String> more) {
        final Collection<String> flags = new ArrayList<>(flags());
        flags.addAll(more);
        flags.addAll(typed.getJvmArgsPrepend().orElse(List.of()));
        return new OptionsBuilder().parent(typed).jvmArgsPrepend(flags.toArray(String[]::new));
    }
}
