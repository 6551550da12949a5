package io.quorate.benchmarks.cli;

import io.quorate.JvmFlags;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.results.host.Environment;
import io.quorate.results.run.Git;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPlan;
import io.quorate.results.run.Series;
import io.quorate.server.cli.BadInputException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormat;

/**
 * A build of Quorate that is compared with others: a jar of benchmarks, a checkout, or a commit of
 * this repository, which is checked out and built aside.
 *
 * @param name for folders and tables
 * @param home the checkout that is built; null where there is only a jar
 * @param jar  its benchmarks
 * @param git  its commit, if that is known
 */
record ComparedBuild(String name, Path home, Path jar, Git git) implements ForkStarter {
    private static final int TOLD_LINES = 15;
    private static final String JAR = "benchmarks/target/benchmarks.jar";
    private static final String MAVEN = File.separatorChar == '/' ? "mvn" : "mvn.cmd";

    /** Returns the build that a command-line argument names; empty if it names none. */
    static Optional<ComparedBuild> of(final String word) {
        final Path path = Path.of(word);
        if (word.endsWith(".jar") && Files.isRegularFile(path)) {
            final Path jar = path.toAbsolutePath().normalize();
            final String name = jar.toString().replace(File.separatorChar, '/')
                    .replace("/" + JAR, "").replaceFirst(".*/", "");
            return Optional.of(new ComparedBuild(named(name.replace(".jar", "")), null, jar,
                    Git.ofBuild(path)));
        }
        if (Files.isRegularFile(path.resolve("quorate"))
                && Files.isRegularFile(path.resolve("pom.xml"))) {
            final Path home = path.toAbsolutePath().normalize();
            return Optional.of(new ComparedBuild(named(home.getFileName().toString()), home,
                    home.resolve(JAR), Git.ofBuild(home)));
        }
        return Files.exists(path) || !word.matches("[\\w./~^@-]+") ? Optional.empty()
                : commit(word);
    }

    private static String named(final String word) {
        return word.replaceAll("[^A-Za-z0-9.-]+", "-");
    }

    private static Optional<ComparedBuild> commit(final String word) {
        final Path repository = Path.of(System.getProperty("quorate.home", ""));
        final List<String> answer = new ArrayList<>();
        final boolean isCommit = call(repository, answer, List.of("git", "rev-parse", "--verify",
                "--quiet", "--end-of-options", word + "^{commit}")) == 0;
        if (!isCommit || answer.isEmpty()) {
            return Optional.empty();
        }
        final Git git = new Git(answer.getLast(), null, false);
        final Path home = RunRecorder.results().resolve("runs").resolve("builds")
                .resolve(git.label()).toAbsolutePath();
        return Optional.of(new ComparedBuild(git.label(), home, home.resolve(JAR), git));
    }

    /** Returns what git says if it refuses to work in this repository. */
    static Optional<String> refusalOfGit() {
        final List<String> answer = new ArrayList<>();
        return call(Path.of(System.getProperty("quorate.home", "")), answer,
                List.of("git", "rev-parse", "--git-dir")) == 0 ? Optional.empty()
                        : Optional.of(String.join(" ", answer).replaceAll("\\s+", " "));
    }

    /** Checks out this build if it is a commit, and builds whatever is missing or out of date. */
    void prepare() {
        if (home == null) {
            return;
        }
        if (!Files.exists(home)) {
            require("git", Path.of(System.getProperty("quorate.home", "")), List.of("git",
                    "worktree", "add", "--detach", home.toString(), git.sha()));
        }
        require("the build", home, List.of(MAVEN, "-B", "-ntp", "-q", "-DskipTests", "-pl",
                "benchmarks", "-am", "package"));
    }

    /** Refuses cases that this prepared build would not measure as today's does. */
    void requireSameBenchmarks(final List<BenchmarkCase> cases) {
        final Map<String, Set<String>> fields = new HashMap<>();
        benchmarks().forEach(each -> fields.put(each.getUsername(),
                each.getParams().orElse(Map.of()).keySet()));
        for (final BenchmarkCase wanted : cases) {
            final String benchmark = wanted.benchmark().getUsername();
            if (Series.isOurs(benchmark)                 // each build gets the user's own
                    && !wanted.paramsOfJmh().keySet().equals(fields.get(benchmark))) {
                throw new BadInputException(name + " has no " + Series.titleOf(benchmark)
                        + " with today's parameters; compare its server instead, with server=FOLDER"
                        + " as the sides and --benchmark DeployedCommits or DeployedFailover");
            }
        }
    }

    private List<BenchmarkListEntry> benchmarks() {
        try (ZipFile classes = new ZipFile(jar.toFile())) {
            final ZipEntry list = classes.getEntry(BenchmarkList.BENCHMARK_LIST.substring(1));
            return list == null ? List.of()
                    : BenchmarkList.readBenchmarkList(classes.getInputStream(list));
        } catch (final IOException e) {
            throw new BadInputException(jar + " is not a benchmark jar: " + e.getMessage(), e);
        }
    }

    @Override
    public RunFolder newFolder(final MeasurementPlan plan, final MeasurementPlan.Side side) {
        final SortedMap<String, String> settings =
                BenchmarkCatalogue.common(BenchmarkCase.params(side.cases()));
        return RunFolder.create(RunRecorder.results(),
                new RunPlan(side.name(), plan.commandLine(), settings, plan.seed(),
                        JmhLauncher.flags()),
                Environment.capture(TempDataDirectory.parent(settings.getOrDefault("dir", ""))),
                git).addHosts(SshHosts.givenFacts());
    }

    @Override
    public void requireResumable(final InterruptedRun run) {
        SshHostLauncher.requireSameHosts(run, SshHosts.givenFacts());
    }

    @Override
    public List<Path> code() {
        return !jar.endsWith(JAR) ? List.of(jar) : Stream.concat(Stream.of(jar),
                CodeChecksum.serverOf(jar.getParent().getParent().getParent())).toList();
    }

    /** Runs one fork by the jar's own command line. */
    @Override
    public Collection<RunResult> run(final BenchmarkCase of, final List<String> flags,
            final Path result, final OutputFormat output) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.list());
        // Some benchmarks start the server of their home. A copied jar gets a home without one, or
        // it would find the server of whatever checkout this is.
        command.add("-Dquorate.home=" + (jar.endsWith(JAR) ? jar.getParent().getParent().getParent()
                : result.toAbsolutePath().getParent()));
        command.add("-D" + MachineLock.OF_A_RUN + "=true");
        final String own = System.getenv().getOrDefault("QUORATE_CLASS_PATH", "");
        command.addAll(own.isEmpty() ? List.of("-jar", jar.toString())
                : List.of("-cp", jar + File.pathSeparator + own, Main.class.getName()));
        command.addAll(JmhProcess.arguments(of, flags, result));
        JmhFork.PROFILERS.forEach(profiler -> command.addAll(List.of("-prof", profiler.getName())));
        JmhProcess.run(new ProcessBuilder(command), result, output);
        return List.of();
    }

    private static void require(final String what, final Path directory,
            final List<String> command) {
        final List<String> lines = new ArrayList<>();
        final int exitCode = call(directory, lines, command);
        if (exitCode != 0) {
            throw new IllegalStateException(what + " failed with exit code " + exitCode + ": "
                    + told(command, lines));
        }
    }

    /** A failed command, and the end of its output. */
    private static String told(final List<String> command, final List<String> lines) {
        return String.join(" ", command) + "\n" + String.join("\n",
                lines.subList(Math.max(0, lines.size() - TOLD_LINES), lines.size()));
    }

    /**
     * Runs a command, adds its output to {@code lines}, and returns its exit code; 127 if there is
     * no such program.
     */
    private static int call(final Path directory, final List<String> lines,
            final List<String> command) {
        try {
            final Process process = new ProcessBuilder(command)
                    .directory(directory.toAbsolutePath().toFile())
                    .redirectErrorStream(true).start();
            process.getOutputStream().close();
            try (var reader = process.inputReader(StandardCharsets.UTF_8)) {
                reader.lines().forEach(lines::add);
            }
            return process.waitFor();
        } catch (final IOException e) {
            lines.add(e.getMessage());
            return 127;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + command.get(0), e);
        }
    }
}
