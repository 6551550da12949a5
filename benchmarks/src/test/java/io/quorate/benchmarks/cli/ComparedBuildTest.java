package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.runner.BenchmarkListEntry;

class ComparedBuildTest {
    @TempDir
    private Path directory;

    @Test
    void aJarIsComparedAsItIs() throws IOException {
        final Path jar = Files.createFile(directory.resolve("before 1.jar"));
        final ComparedBuild build = ComparedBuild.of(jar.toString()).orElseThrow();
        assertEquals("before-1", build.name());
        assertEquals(jar, build.jar());
        assertNull(build.home());
    }

    @Test
    void theJarOfACheckoutHasItsName() throws IOException {
        final Path target = Files.createDirectories(directory.resolve("before/benchmarks/target"));
        final Path jar = Files.createFile(target.resolve("benchmarks.jar"));
        assertEquals("before", ComparedBuild.of(jar.toString()).orElseThrow().name());
    }

    @Test
    void aCheckoutIsBuiltWhereItIs() throws IOException {
        Files.createFile(directory.resolve("quorate"));
        Files.createFile(directory.resolve("pom.xml"));
        final ComparedBuild build = ComparedBuild.of(directory.toString()).orElseThrow();
        assertEquals(directory, build.home());
        assertEquals(directory.resolve("benchmarks/target/benchmarks.jar"), build.jar());
    }

    /** Behaves like a JMH whose only fork has failed: an empty result, and exit code 0. */
    public static final class FailedJmh {
        private FailedJmh() {
        }

        public static void main(final String[] words) throws IOException {
            Files.writeString(Path.of(words[List.of(words).indexOf("-rff") + 1]), "[]");
            System.out.println("Iteration   1: <failure>\nmember 2 has died"
                    + "\nhome " + System.getProperty("quorate.home")
                    + "\nin " + Path.of("").toAbsolutePath()
                    + "\nwith " + String.join(" ", words)
                    + "\n\tat".repeat(100));
        }
    }

    @Test
    @Tag("ci")
    void aForkThatLeavesNoResultFailsTheRunWithItsCause() throws IOException {
        final String message = failureOf(directory.resolve("failing.jar"));

        assertTrue(message.contains("\nmember 2 has died"), message);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"copy/b.jar, ''", "before/benchmarks/target/benchmarks.jar, before"})
    void aJarFindsNoServerButItsOwnAndRelativePathsKeepTheirMeaning(final String jar,
            final String home) throws IOException {
        final String message = failureOf(directory.resolve(jar));

        assertTrue(message.contains("\nhome " + directory.resolve(home) + "\nin "
                + Path.of("").toAbsolutePath() + "\n"), message);
    }

    private String failureOf(final Path jar) throws IOException {
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, FailedJmh.class.getName());
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH,
                FailedJmh.class.getProtectionDomain().getCodeSource().getLocation().toString());
        Files.createDirectories(jar.getParent());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new ZipEntry("io/quorate/benchmarks/load/LatencyProfiler.class"));
        }
        final BenchmarkCase commits = Planned.asTyped("CommitThroughput").get(0);

        return assertThrows(ForkStarter.Failure.class,
                () -> ComparedBuild.of(jar.toString()).orElseThrow().run(commits, List.of(),
                        directory.resolve("00.json"), ProgressLine.of(1)))
                .output();
    }

    @Test
    void aBuildWithOtherParametersIsRefused() throws IOException {
        final List<BenchmarkCase> cases = Planned.asTyped("DeployedCommits");
        final Path jar = directory.resolve("old.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/BenchmarkList"));
            for (final BenchmarkListEntry entry : BenchmarkCatalogue.matching(
                    List.of("DeployedCommits"), List.of())) {
                entry.getParams().get().remove("server");
                out.write((entry.toLine() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        final ComparedBuild old = ComparedBuild.of(jar.toString()).orElseThrow();

        assertTrue(assertThrows(BadInputException.class, () -> old.requireSameBenchmarks(cases))
                .getMessage().startsWith("old has no DeployedCommits.commit with today's param"));
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"no-such-commit", "heartbeat=10ms", "no-such.jar", "--help"})
    void otherWordsNameNoBuild(final String word) {
        assertTrue(ComparedBuild.of(word).isEmpty());
    }
}
