package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher with a stand-in for java, which writes archives and prints its arguments. */
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
class LauncherTest {
    private static final String USED = "-XX:AOTCache=";
    private static final String MARK = "-Dquorate.archive.refused=";

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        for (final String file : List.of("bin/quorate", "lib/class-archive")) {
            Files.createDirectory(home.resolve(file).getParent());
            Files.copy(Path.of("src/dist", file), home.resolve(file));
        }
        Files.writeString(home.resolve("lib/quorate-server.jar"), "one build");
        assertTrue(Files.writeString(home.resolve("bin/java"), """
                #!/bin/sh
                case "$*" in
                    -version) echo 'version "25"' ;;
                    *AOTCacheOutput*) all=$*; echo Main > "${all##* }/archive" ;;
                    *) printf '%s\\n' "$@" ;;
                esac
                """).toFile().setExecutable(true));
    }

    @Test
    void anArchiveIsUsedUntilTheJarsChangeAndThenReplaced() throws IOException {
        assertEquals(Optional.empty(), option(USED, ""));
        launch("", "--prepare");
        final Path first = Path.of(option(USED, "").orElseThrow());
        assertEquals("Main\n", Files.readString(first));

        Files.writeString(home.resolve("lib/quorate-server.jar"), "new build");
        assertEquals(Optional.empty(), option(USED, ""));
        launch("", "--prepare");

        assertTrue(option(USED, "").isPresent());
        assertFalse(Files.exists(first));
    }

    @Test
    void aRefusedArchiveIsNamedOnceAndLeftOutWithTheseOptionsAlone() throws IOException {
        launch("", "--prepare");
        final StringWriter said = new StringWriter();

        ClassArchiveCheck.run(option(MARK, "-Xmx40g").orElseThrow(), "mixed mode",
                new PrintWriter(said));

        assertEquals(1, said.toString().lines().count(), said.toString());
        assertEquals(Optional.empty(), option(USED, "-Xmx40g"));
        assertTrue(option(USED, "-Xmx2g").isPresent());
    }

    @Test
    void optionsOfTheUserForArchivesWin() throws IOException {
        launch("", "--prepare");

        assertEquals(Optional.empty(), option(USED, "-Xshare:off"));
    }

    @ParameterizedTest
    @CsvSource({"node FILE, true", "client FILE backup save copy, true", "client FILE list, false",
        "client FILE --timeout 1m watch jobs/, true", "client FILE get backups, false",
        "status FILE, false"})
    void theOptimizingCompilerRunsWhereMuchDataMayBeDecrypted(final String words,
            final boolean isOptimized) throws IOException {
        final String arguments = launch("-Xshare:off", words).replace('\n', ' ').strip();

        assertTrue(arguments.endsWith(words), arguments);
        assertEquals(isOptimized, !arguments.contains("TieredStopAtLevel"), arguments);
    }

    private Optional<String> option(final String name, final String jvmOptions) throws IOException {
        return launch(jvmOptions, "client").lines().filter(word -> word.startsWith(name))
                .map(word -> word.substring(name.length())).findFirst();
    }

    private String launch(final String jvmOptions, final String words) throws IOException {
        final ProcessBuilder launcher = new ProcessBuilder("sh", home + "/bin/quorate");
        launcher.command().addAll(List.of(words.split(" ")));
        launcher.environment().remove("QUORATE_CLASS_ARCHIVE");
        launcher.environment().put("JAVA_HOME", home.toString());
        launcher.environment().put("JDK_JAVA_OPTIONS", jvmOptions);
        return new String(launcher.redirectErrorStream(true).start().getInputStream()
                .readAllBytes(), StandardCharsets.UTF_8);
    }
}
