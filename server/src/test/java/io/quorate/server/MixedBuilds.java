package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.JvmFlags;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Members as processes, each of today's build or of a released one, on the same files. */
final class MixedBuilds implements AutoCloseable {
    /** The members that found the cluster. */
    static final int FOUNDERS = 3;

    /** Which build a process runs. */
    enum Build {
        RELEASED,
        TODAY
    }

    /** Starts and restarts must be quick, and the machine has few processors. */
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";
    private static final long TIMEOUT_S = 60;

    private final Path released;
    private final Path directory;
    private final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final List<Integer> ports = FreePorts.find(FOUNDERS);
    private final Map<Integer, Process> members = new HashMap<>();
    private final List<String> jvmOptions =
            new ArrayList<>(List.of(QUICK_COMPILER, "-XX:+UseSerialGC", "-Xmx256m"));

    /**
     * Writes the members' files.
     *
     * @param released what {@code .ci/released} has printed; null if all run today's build
     * @param common   the lines that all files have
     */
    MixedBuilds(final Path released, final Path directory, final String common) throws IOException {
        this.released = released;
        this.directory = directory;
        for (int id = 1; id <= FOUNDERS; id++) {
            Files.writeString(file(id), common + settings(id));
        }
    }

    /** Returns the folder of the last release. Without it the test is skipped, or fails in CI. */
    static Path lastRelease() {
        final String folder = System.getenv("QUORATE_LAST_RELEASE");
        final String remedy = "set QUORATE_LAST_RELEASE=$(.ci/released)";
        assertFalse(folder == null && "true".equals(System.getenv("CI")), remedy);
        assumeTrue(folder != null, remedy);
        return Path.of(folder);
    }

    private String settings(final int self) {
        final StringBuilder text = new StringBuilder();
        text.append("cluster.id = " + clusterId + "\nmember.id = " + self + "\n");
        text.append("directory = " + directory.resolve("member-" + self) + "\n");
        text.append("bootstrap = true\n");
        for (int id = 1; id <= FOUNDERS; id++) {
            text.append("member." + id + " = " + address(id) + "\n");
        }
        return text.toString();
    }

    Path file(final int id) {
        return directory.resolve(id + ".properties");
    }

    String address(final int id) {
        return "127.0.0.1:" + ports.get(id - 1);
    }

    /** What the newest process of a member has printed so far. */
    String output(final int id) {
        return read(directory.resolve(id + ".out"));
    }

    static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Processes with keys need this: only that compiler uses the processor's AES instructions. */
    void useTheOptimizingCompiler() {
        jvmOptions.remove(QUICK_COMPILER);
    }

    /** Starts a member, and does not wait for it. */
    void start(final int id, final Build build) throws IOException {
        start(id, build, file(id));
    }

    /** Starts a member with other settings than those of {@link #file}. */
    void start(final int id, final Build build, final Path settings) throws IOException {
        members.put(id, launch(build, directory.resolve(id + ".out"), "node", settings.toString()));
    }

    /**
     * Starts a program of the tests that uses the libraries of that build; the caller ends it. For
     * the release it starts from its source, because today's signatures may differ.
     */
    Process startProgram(final Build build, final Class<?> main, final Path output,
            final String... arguments) throws IOException {
        return launch(build, build == Build.TODAY ? main.getName()
                : "src/test/java/" + main.getName().replace('.', '/') + ".java", output, arguments);
    }

    /** Stops a member as a service manager does. */
    void stop(final int id) throws InterruptedException {
        members.get(id).destroy();
        assertEquals(ExitCode.OK, exitCode(members.remove(id)), output(id));
    }

    /** Runs the released build to its end; returns the exit code, then what it has printed. */
    String runReleased(final String... arguments) throws IOException, InterruptedException {
        final Path output = directory.resolve("released.out");
        final Process process = launch(Build.RELEASED, output, arguments);
        return exitCode(process) + " " + read(output).strip();
    }

    private static int exitCode(final Process process) throws InterruptedException {
        try {
            assertTrue(process.waitFor(TIMEOUT_S, TimeUnit.SECONDS), "a process does not end");
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private Process launch(final Build build, final Path output, final String... arguments)
            throws IOException {
        return launch(build, Main.class.getName(), output, arguments);
    }

    private Process launch(final Build build, final String main, final Path output,
            final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        if (build == Build.RELEASED) {
            command.add("@" + released.resolve("lib/jvm.flags"));
            command.addAll(List.of("-cp", released.resolve("lib/quorate-server.jar").toString()));
        } else {
            command.addAll(JvmFlags.list());
            command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        }
        command.add(main);
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
    }

    /** Runs today's {@code quorate client}; returns the exit code, then what it has printed. */
    String client(final String words) {
        final StringWriter printed = new StringWriter();
        final List<String> all = new ArrayList<>(List.of("client", file(1).toString()));
        all.addAll(List.of(words.split(" ")));
        if (!all.contains("--timeout")) {
            all.addAll(List.of("--timeout", TIMEOUT_S + "s"));
        }
        final PrintWriter out = new PrintWriter(printed, true);
        return Main.run(out, out, all.toArray(String[]::new)) + " " + printed.toString().strip();
    }

    /** Fails with its output if a member that was not stopped has ended. */
    void requireAlive() {
        members.forEach((id, process) ->
                assertTrue(process.isAlive(), () -> "member " + id + " has ended: " + output(id)));
    }

    @Override
    public void close() {
        members.values().forEach(Process::destroyForcibly);
        members.values().forEach(process -> process.onExit().join());
    }
}
