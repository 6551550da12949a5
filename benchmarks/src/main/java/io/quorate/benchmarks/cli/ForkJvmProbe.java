package io.quorate.benchmarks.cli;

import io.quorate.results.host.Environment;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.Options;

/**
 * The JVM that a run's forks have. It is started once, with their flags, before anything is
 * measured: so a run records what its forks were and not what launched them, and a flag that this
 * JVM does not know ends the run at once.
 */
public final class ForkJvmProbe {
    private static final String OWN_JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final long SECONDS_MAX = 60;

    private final String java;
    private final List<String> typed;                // flags that the user gave to the forks
    private final List<String> all;

    private ForkJvmProbe(final String java, final List<String> typed, final List<String> all) {
        this.java = java;
        this.typed = typed;
        this.all = all;
    }

    /** Describes the JVM that JMH will fork with these options. */
    static ForkJvmProbe of(final Options options) {
        final List<String> typed = Stream.of(options.getJvmArgsPrepend(), options.getJvmArgs(),
                options.getJvmArgsAppend()).flatMap(flags -> flags.orElse(List.of()).stream())
                .toList();
        return new ForkJvmProbe(options.getJvm().orElse(OWN_JAVA),
                typed, Stream.concat(JmhLauncher.flags().stream(), typed.stream()).toList());
    }

    /** Returns the {@link #facts} of a JVM like this one, but with just these flags. */
    public static Map<String, String> factsWith(final List<String> flags) {
        return new ForkJvmProbe(OWN_JAVA, List.of(), flags).facts();
    }

    /** Returns the JVM flags of every fork: Quorate's, then those from the command line. */
    List<String> flags() {
        return all;
    }

    /**
     * Refuses flags that the JVM does not know, before any fork fails because of them.
     *
     * @throws BadInputException with what the JVM says
     */
    void check() {
        final List<String> flags = typed.stream().filter(ForkJvmProbe::isSetting).toList();
        if (!flags.isEmpty() || !java.startsWith(System.getProperty("java.home"))) {
            start(flags, List.of("-version"));
        }
    }

    /**
     * Starts the JVM with these flags and returns its description, named as in {@link Environment}.
     */
    Map<String, String> facts() {
        Path file = null;
        try {
            file = Files.createTempFile("quorate-jvm", ".properties");
            final List<String> flags = new ArrayList<>(all.stream().filter(ForkJvmProbe::isSetting)
                    .toList());
            start(flags, List.of("-cp", System.getProperty("java.class.path"),
                    ForkJvmProbe.class.getName(), file.toString()));
            final Properties read = new Properties();
            try (Reader reader = Files.newBufferedReader(file)) {
                read.load(reader);
            }
            final Map<String, String> facts = new TreeMap<>();
            read.forEach((name, fact) -> facts.put((String) name, (String) fact));
            facts.put("arguments", String.join(" ", all));
            return facts;
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read the properties of the forks' JVM: " + e,
                    e);
        } finally {
            delete(file);
        }
    }

    /**
     * Returns whether a flag configures the heap, collector or compiler; false for agents and for
     * flags that write output.
     */
    private static boolean isSetting(final String flag) {
        return flag.startsWith("-XX:") && !flag.contains("FlightRecord")
                || flag.startsWith("--") || flag.matches("-X(m[snx]|ss|int|comp|mixed|batch).*");
    }

    private void start(final List<String> flags, final List<String> what) {
        final List<String> command = new ArrayList<>(List.of(java));
        command.addAll(flags);
        command.addAll(what);
        Path output = null;
        try {
            output = Files.createTempFile("quorate-jvm", ".txt");
            final Process process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(output.toFile()).start();
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new BadInputException("the forks' JVM did not start within " + SECONDS_MAX
                        + " s: " + String.join(" ", command));
            }
            if (process.exitValue() != 0) {
                throw new BadInputException("the forks' JVM refuses its flags: "
                        + reason(Files.readAllLines(output)));
            }
        } catch (final IOException e) {
            throw new BadInputException("cannot start -jvm " + java + "; give the path of a java"
                    + " executable, as in -jvm /usr/lib/jvm/jdk-25/bin/java", e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before anything was measured", e);
        } finally {
            delete(output);
        }
    }

    /** Extracts from a JVM's output the reason why it could not start. */
    static String reason(final List<String> lines) {
        final List<String> said = lines.stream().filter(line -> !line.contains("warning"))
                .map(line -> line.replaceFirst("Error: (Could not|A fatal exc).*", "").strip())
                .filter(line -> !line.isEmpty()).toList();
        return said.isEmpty() ? "it printed no reason" : String.join("; ", said);
    }

    private static void delete(final Path file) {
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (final IOException e) {
            return;                                  // it is the system's to remove
        }
    }

    /** Runs in the JVM under test, and writes its description into the named file. */
    public static void main(final String[] arguments) throws IOException {
        final Properties facts = new Properties();
        facts.putAll(Environment.capture(Path.of("")).sections().get("jvm"));
        try (OutputStream out = Files.newOutputStream(Path.of(arguments[0]))) {
            facts.store(out, null);
        }
    }
}
