package io.quorate.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The script {@code quorate}, in a checkout where java and mvn only say how they were called. Only
 * {@code Build.java} runs on a real JVM.
 */
@Tag("ci")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class QuorateScriptTest {
    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000_000_000L);
    private static final int MEMBERS = 3;
    private static final String BUILDING = "quorate: building";
    private static final String SOURCE = ".mvn/Build.java";
    private static final String COMPILED = "target/launcher-25/Build.class";

    private static byte[] compiled;

    @TempDir
    Path temp;
    private Path home;
    private Path bin;

    private record Outcome(int exitCode, String text) {}

    @BeforeAll
    static void compileOnceForAllTests(@TempDir final Path directory) throws IOException {
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-Xlint:all",
                "-Werror", "-proc:none", "-cp", directory.toString(), "-d", directory.toString(),
                "../" + SOURCE));
        compiled = Files.readAllBytes(directory.resolve("Build.class"));
    }

    @BeforeEach
    void aCheckoutThatIsBuilt() throws IOException {
        home = Files.createDirectories(temp.resolve("a checkout"));
        bin = Files.createDirectories(temp.resolve("bin"));
        Files.copy(Path.of("..", "quorate"), home.resolve("quorate"));
        age(write(home.resolve(SOURCE), Files.readString(Path.of("..", SOURCE))));
        Files.write(write(home.resolve(COMPILED), ""), compiled);
        age(write(home.resolve("pom.xml"), ""));
        for (final String module : List.of("consensus-core", "transport-aeron", "transport-tcp",
                "storage-chronicle", "extensions/locks", "server", "examples", "benchmarks")) {
            age(write(home.resolve(module).resolve("pom.xml"), ""));
        }
        age(write(home.resolve("benchmarks/src/main/Source.java"), ""));
        age(write(home.resolve("benchmarks/report/src/main/Source.java"), ""));
        write(home.resolve("benchmarks/peers/pom.xml"), "");
        write(home.resolve("benchmarks/peers/src/main/Source.java"), "");
        Files.createDirectories(home.resolve("benchmarks/peers/target"));
        age(home.resolve("benchmarks/src/main"));
        write(home.resolve("benchmarks/target/benchmarks.jar"), "");
        write(home.resolve("server/target/quorate-server.jar"), "");
        final Path server = write(home.resolve("server/target/quorate/bin/quorate"),
                "#!/bin/sh\nprintf 'server\\n'; printf '%s\\n' \"$@\"\n");
        assertTrue(server.toFile().setExecutable(true));
        write(home.resolve("consensus-core/target/classes/io/quorate/jvm.flags"), "-ea");
        for (final String tool : List.of("sed", "head", "dirname", "readlink", "mkdir")) {
            command(tool, "exec " + which(tool) + " \"$@\"");
        }
        java("25.0.3");
        command("mvn", "echo mvn \"$@\"");
    }

    @Test
    void itRunsTheJarWithTheFlagsAndTheArgumentsAsGiven() throws Exception {
        final Outcome outcome = quorate("run", "Commit|Floor", "-p", "two words");

        assertEquals(0, outcome.exitCode(), outcome.text());
        assertEquals(List.of(
                "@" + home + "/consensus-core/target/classes/io/quorate/jvm.flags",
                "-Dquorate.home=" + home, "-jar", home + "/benchmarks/target/benchmarks.jar",
                "run", "Commit|Floor", "-p", "two words"), outcome.text().lines().toList());
    }

    @Test
    void helpWithAVerbGoesToTheJarOfThatVerb() throws Exception {
        assertEquals(new Outcome(0, "server\nhelp\nclient\nget\n"),
                quorate("help", "client", "get"));
        assertTrue(quorate("help", "peers", "ycsb").text()
                .endsWith("/quorate-peers.jar\nhelp\npeers\nycsb\n"));
    }

    @Test
    void otherSystemsHaveAJarOfTheirOwnWhichNobodyElseNeeds() throws Exception {
        final Outcome outcome = quorate("peers", "--forks", "1");

        assertTrue(outcome.text().contains(
                "mvn -B -ntp -q -DskipTests -pl benchmarks/peers -am package"), outcome.text());
        assertTrue(outcome.text().endsWith("-jar\n" + home
                + "/benchmarks/peers/target/quorate-peers.jar\npeers\n--forks\n1\n"),
                outcome.text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client", "status", "members", "recover", "backup", "keygen"})
    void aServerRunsWithoutTheBenchmarks(final String verb) throws Exception {
        Files.delete(home.resolve("benchmarks/target/benchmarks.jar"));
        write(home.resolve("benchmarks/src/main/Source.java"), "newer");

        assertEquals(new Outcome(0, "server\n" + verb + "\na file\n"), quorate(verb, "a file"));

        Files.delete(home.resolve("server/target/quorate-server.jar"));
        assertTrue(quorate(verb).text().contains(" -pl server -am package"));
    }

    @Test
    void itFindsItsCheckoutThroughASymbolicLink() throws Exception {
        final Path link = Files.createSymbolicLink(temp.resolve("q"), home.resolve("quorate"));

        assertTrue(run(link.toString()).text().contains("-Dquorate.home=" + home));
    }

    @Test
    void itBuildsWhenASourceIsNewerThanTheJar() throws Exception {
        age(home.resolve("benchmarks/target/benchmarks.jar"));
        write(home.resolve("benchmarks/src/main/Source.java"), "newer");

        final String text = quorate().text();

        assertTrue(text.startsWith(BUILDING), text);
        assertTrue(text.contains("mvn -B -ntp -q -DskipTests -pl benchmarks -am package"), text);
    }

    @Test
    void theBuildersClassIsKeptUntilItsSourceChanges() throws Exception {
        age(write(home.resolve(COMPILED), "of an older source"));

        final Outcome fromSource = quorate("list");
        write(home.resolve(SOURCE), "is not read again");
        age(home.resolve(SOURCE));

        assertEquals(0, fromSource.exitCode(), fromSource.text());
        assertEquals(fromSource, quorate("list"));
    }

    @Test
    void aRecordedRunIsNoReasonToBuildAgain() throws Exception {
        write(home.resolve("results/runs/a run/trials.csv"), "newer");

        final String text = quorate().text();

        assertFalse(text.contains(BUILDING), text);
    }

    @Test
    void itBuildsWhenThereIsNoJar() throws Exception {
        Files.delete(home.resolve("benchmarks/target/benchmarks.jar"));

        assertTrue(quorate().text().startsWith(BUILDING));
    }

    /** Three members were started after an update: each built the same files, and one failed. */
    @Test
    void ofSeveralThatStartAtOnceOneBuilds() throws Exception {
        final Path jar = home.resolve("server/target/quorate-server.jar");
        Files.delete(jar);
        command("mvn", "echo built; echo > '" + jar + "'");
        final Callable<Outcome> start = () -> quorate("node");
        final ExecutorService members = Executors.newFixedThreadPool(MEMBERS);
        final StringBuilder text = new StringBuilder();
        try {
            for (final Future<Outcome> member : members.invokeAll(
                    Collections.nCopies(MEMBERS, start))) {
                assertEquals(0, member.get().exitCode());
                text.append(member.get().text());
            }
        } finally {
            members.shutdownNow();
        }
        assertEquals(1, text.toString().lines().filter("built"::equals).count(), text.toString());
    }

    @Test
    void anInterruptedBuildIsCompletedByTheNextCall() throws Exception {
        final Path jar = home.resolve("benchmarks/target/benchmarks.jar");
        write(home.resolve("target/building"), "benchmarks/peers");
        command("mvn", "[ -f '" + jar + "' ] || echo built anew; echo > '" + jar + "'");

        assertTrue(quorate().text().contains("built anew"));
        assertFalse(quorate().text().contains(BUILDING));
    }

    @Test
    void aMissingLibraryIsBuiltAgain() throws Exception {
        final Path lib = home.resolve("benchmarks/peers/target/lib");
        command("mvn", "mkdir -p '" + lib + "'; echo > '" + lib + "/a.jar'; echo > '"
                + lib.resolveSibling("quorate-peers.jar") + "'");
        assertTrue(quorate("peers").text().contains(BUILDING));
        assertFalse(quorate("peers").text().contains(BUILDING));

        Files.delete(lib.resolve("a.jar"));

        assertTrue(quorate("peers").text().contains(BUILDING));
    }

    @Test
    void bothLaunchersStartByARelativePathWithCdpath() throws Exception {
        final Path archive = anArchive();

        for (final String launcher : List.of("a checkout/quorate", "archive/bin/quorate")) {
            final Outcome outcome = run(Map.of("CDPATH", "."), launcher, "help");
            assertEquals(0, outcome.exitCode(), outcome.text());
            assertFalse(outcome.text().contains(BUILDING), outcome.text());
        }
        assertTrue(run(Map.of("CDPATH", "."), "archive/bin/quorate").text()
                .startsWith("@" + archive + "/lib/jvm.flags\n"));
    }

    @Test
    void bothLaunchersPassTheCallersVariablesOnUnchanged() throws Exception {
        anArchive();
        fakeJava("[ \"$1\" = -version ] && echo 'version \"25\"' ||"
                + " echo $name $version $home");

        for (final String launcher : List.of("a checkout/quorate", "archive/bin/quorate")) {
            assertEquals(new Outcome(0, "a b c\n"),
                    run(Map.of("name", "a", "version", "b", "home", "c"), launcher, "help"));
        }
    }

    /** Asked for its version, a JVM with a wrong option says what is wrong instead. */
    @Test
    void aWrongOptionForTheJvmIsReportedByTheJvm() throws Exception {
        anArchive();
        fakeJava("[ -z \"${JDK_JAVA_OPTIONS:-}\" ] || { echo Invalid heap size; exit 1; }\n"
                + "echo 'openjdk version \"25.0.3\"'");

        for (final String launcher : List.of("a checkout/quorate", "archive/bin/quorate")) {
            assertEquals(new Outcome(1, "Invalid heap size\n"),
                    run(Map.of("JDK_JAVA_OPTIONS", "-Xmx2gb"), launcher, "help"));
        }
    }

    /** The server's archive, with its own launcher. */
    private Path anArchive() throws IOException {
        final Path archive = temp.resolve("archive");
        write(archive.resolve("lib/jvm.flags"), "-ea");
        Files.createDirectories(archive.resolve("bin"));
        Files.copy(Path.of("..", "server/src/dist/bin/quorate"), archive.resolve("bin/quorate"));
        return archive;
    }

    @Test
    void itDoesNotRunWhatCouldNotBeBuilt() throws Exception {
        Files.delete(home.resolve("benchmarks/target/benchmarks.jar"));
        command("mvn", "exit 1");

        final Outcome outcome = quorate();

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.text().endsWith("the build failed; see Maven's output above.\n"));
        assertFalse(outcome.text().contains("-jar"));
    }

    @Test
    void aMachineWithoutJavaIsToldSoInOneSentence() throws Exception {
        Files.delete(bin.resolve("java"));

        assertEquals(new Outcome(2,
                "quorate: no java found; install JDK 25 or newer, or set JAVA_HOME.\n"), quorate());
    }

    @Test
    void anOldJavaIsNamed() throws Exception {
        java("11.0.2");

        assertEquals(new Outcome(2, "quorate: " + bin.resolve("java")
                + " is Java 11; Quorate needs 25 or newer.\n"), quorate());
    }

    @Test
    void aMachineWithoutMavenIsToldOnlyIfThereIsSomethingToBuild() throws Exception {
        Files.delete(bin.resolve("mvn"));
        assertEquals(0, quorate().exitCode());

        Files.delete(home.resolve("benchmarks/target/benchmarks.jar"));
        assertEquals(new Outcome(2,
                "quorate: no mvn found; install Maven 3.10 or newer to build.\n"), quorate());
    }

    private Outcome quorate(String... arguments) throws Exception {
        final List<String> command = new ArrayList<>(List.of(home.resolve("quorate").toString()));
        command.addAll(List.of(arguments));
        return run(command.toArray(String[]::new));
    }

    private Outcome run(String... command) throws Exception {
        return run(Map.of(), command);
    }

    private Outcome run(Map<String, String> more, String... command) throws Exception {
        final ProcessBuilder builder = new ProcessBuilder(command).directory(temp.toFile())
                .redirectErrorStream(true);
        final Map<String, String> environment = builder.environment();
        environment.remove("JAVA_HOME");
        environment.remove("JDK_JAVA_OPTIONS");
        environment.put("PATH", bin.toString());
        environment.putAll(more);
        final Process process = builder.start();
        final byte[] text = process.getInputStream().readAllBytes();
        return new Outcome(process.waitFor(), new String(text, StandardCharsets.UTF_8));
    }

    private void java(String version) throws IOException {
        fakeJava("[ \"$1\" = -version ] && echo 'openjdk version \"" + version + "\"'"
                + " || printf '%s\\n' \"$@\"");
    }

    private void fakeJava(String body) throws IOException {
        command("java", "case \"$*\" in *' Build '* | */Build.java*) exec '"
                + Path.of(System.getProperty("java.home"), "bin", "java") + "' \"$@\";; esac\n"
                + body);
    }

    private void command(String name, String body) throws IOException {
        final Path file = write(bin.resolve(name), "#!/bin/sh\n" + body + "\n");
        assertTrue(file.toFile().setExecutable(true));
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static void age(Path file) throws IOException {
        Files.setLastModifiedTime(file, LONG_AGO);
    }

    private static Path which(String tool) {
        return Stream.of(System.getenv("PATH").split(":"))
                .map(directory -> Path.of(directory, tool)).filter(Files::isExecutable)
                .findFirst().orElseThrow();
    }
}
