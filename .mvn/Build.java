import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Builds the jar that a verb needs, if it is missing or older than its sources. The launchers
 * {@code quorate} and {@code quorate.cmd} run this file as source code, and then start that jar.
 */
public final class Build {
    private static final int FAILED = 2;
    private static final int SIGNALLED = 128;            // a higher exit code is that of a signal
    private static final String FLAGS = "consensus-core/target/classes/io/quorate/jvm.flags";
    private static final String COMMON = "pom.xml consensus-core transport-aeron transport-tcp"
            + " storage-chronicle extensions/locks server ";
    private static final String SUITE =
            "extensions/simulator benchmarks/report benchmarks/pom.xml benchmarks/src";
    private static final Set<String> NO_SOURCES = Set.of("target", "test");

    private final File home;
    private final String module;
    private final String main;
    private final String sources;
    private final File jar;
    private final File building;                         // empty unless a build has not ended
    private final File parts;                            // the libraries of the last build

    private Build(final File home, final String module, final String jar, final String main,
            final String sources) {
        this.home = home;
        this.module = module;
        this.main = main;
        this.sources = COMMON.concat(sources);
        final File target = new File(new File(home, module), "target");
        this.jar = new File(target, jar);
        parts = new File(target, "parts.txt");
        building = new File(home, "target/building");
    }

    /**
     * Takes the checkout and the first two arguments of the launcher. Prints the main class and the
     * jar's path in the checkout.
     */
    public static void main(final String[] arguments) {
        final Build build = of(new File(arguments[0]),
                arguments[1].equals("help") ? arguments[2] : arguments[1]);
        try {
            if (build.isStale()) {
                build.buildAlone();
            }
        } catch (final IOException e) {
            fail("cannot build in " + build.home + " (" + e + "); check its permissions.");
        }
        keepCompiled(System.getProperty("quorate.compiled"));
        System.out.println(String.join(" ", build.main,
                String.join("/", build.module, "target", build.jar.getName())));
    }

    private static Build of(final File home, final String verb) {
        return switch (verb) {
            case "init", "node", "client", "status", "members", "recover", "backup", "keygen" ->
                new Build(home, "server", "quorate-server.jar", "io.quorate.server.Main",
                        "examples");                     // the server's archive has them too
            case "peers" -> new Build(home, "benchmarks/peers", "quorate-peers.jar",
                    "io.quorate.peers.Main", "benchmarks examples");
            case "gate", "publish", "endure", "history" -> new Build(home, "benchmarks/tools",
                    "quorate-tools.jar", "io.quorate.tools.Main", SUITE + " benchmarks/tools");
            default -> new Build(home, "benchmarks", "benchmarks.jar",
                    "io.quorate.benchmarks.cli.Main", SUITE);
        };
    }

    private boolean isStale() throws IOException {
        if (!jar.isFile() || !new File(home, FLAGS).isFile() || building.length() > 0
                || (parts.isFile() && !Files.readString(parts.toPath()).equals(libraries()))) {
            return true;
        }
        final long builtMs = jar.lastModified();
        for (final String source : sources.split(" ", -1)) {
            if (isNewer(new File(home, source), builtMs)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isNewer(final File source, final long builtMs) {
        if (!source.isDirectory()) {
            return source.lastModified() > builtMs;
        }
        for (final File child : children(source)) {
            if (!NO_SOURCES.contains(child.getName()) && isNewer(child, builtMs)) {
                return true;
            }
        }
        return false;
    }

    private String libraries() {
        final StringBuilder names = new StringBuilder();
        for (final File library : children(new File(jar.getParentFile(), "lib"))) {
            names.append(library.getName()).append('\n');
        }
        return names.toString();
    }

    /** Several launchers may start at once. One builds, and the others wait for it. */
    private void buildAlone() throws IOException {
        Files.createDirectories(building.toPath().getParent());
        try (FileChannel mark = FileChannel.open(building.toPath(), CREATE, WRITE)) {
            mark.lock();
            if (!isStale()) {
                return;
            }
            if (mark.size() > 0) {
                removeJars(home, 2);
            }
            final Process maven = startMaven();
            mark.write(UTF_8.encode(module));
            maven.getInputStream().transferTo(System.err);
            final int exitCode = maven.onExit().join().exitValue();
            if (exitCode == 0) {
                // Maven leaves the jar alone if only another module has changed.
                jar.setLastModified(System.currentTimeMillis());
                Files.writeString(parts.toPath(), libraries());
            }
            if (exitCode <= SIGNALLED) {
                mark.truncate(0);
            }
            if (exitCode != 0) {
                fail("the build failed; see Maven's output above.");
            }
        }
    }

    /** After an interrupted build, each module may have a jar that was written in part. */
    private static void removeJars(final File parent, final int depth) throws IOException {
        for (final File module : depth == 0 ? List.<File>of() : children(parent)) {
            for (final File file : children(new File(module, "target"))) {
                if (file.getName().endsWith(".jar")) {
                    Files.delete(file.toPath());
                }
            }
            removeJars(module, depth - 1);
        }
    }

    private Process startMaven() throws IOException {
        try {
            final Process maven = new ProcessBuilder(File.separatorChar == '/' ? "mvn" : "mvn.cmd",
                    "-B", "-ntp", "-q", "-DskipTests", "-pl", module, "-am", "package")
                    .directory(home).redirectErrorStream(true).start();
            // Maven must not outlive the lock.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                maven.descendants().forEach(ProcessHandle::destroy);
                maven.destroy();
                maven.onExit().join();
            }));
            System.err.println("quorate: building what has changed (the first build takes a minute"
                    + " or two) ...");
            return maven;
        } catch (final IOException e) {
            fail("no mvn found; install Maven 3.10 or newer to build.");
            throw e;
        }
    }

    /** Saves this class in a directory, because compiling it for each command takes a second. */
    private static void keepCompiled(final String directory) {
        if (directory == null) {
            return;
        }
        try (InputStream code = Build.class.getResourceAsStream("Build.class")) {
            final Path next = Files.createDirectories(Path.of(directory))
                    .resolve("next-" + ProcessHandle.current().pid());
            Files.write(next, code.readAllBytes());
            Files.move(next, next.resolveSibling("Build.class"), ATOMIC_MOVE);
        } catch (final IOException readOnly) {
            return;                                      // the launcher goes on compiling it
        }
    }

    private static List<File> children(final File directory) {
        final File[] children = directory.listFiles();
        final List<File> sorted =
                new ArrayList<>(children == null ? List.of() : Arrays.asList(children));
        sorted.sort(null);
        return sorted;
    }

    private static void fail(final String why) {
        System.err.println("quorate: " + why);
        System.exit(FAILED);
    }
}
