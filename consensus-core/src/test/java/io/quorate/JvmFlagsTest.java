package io.quorate;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValueStore;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JvmFlagsTest {
    private static final String[] EVERY_PACKAGE_WE_NEED = {
        "jdk.internal.misc", "java.util.zip",
        "sun.nio.ch", "java.lang.reflect", "jdk.internal.ref"
    };

    @Test
    void theTestsThemselvesRunWithTheFlags() {
        assertDoesNotThrow(() -> JvmFlags.require(EVERY_PACKAGE_WE_NEED));
    }

    @Test
    void everyEntryOfTheListIsOneFlag() {
        assertTrue(JvmFlags.list().size() >= EVERY_PACKAGE_WE_NEED.length);
        for (final String flag : JvmFlags.list()) {
            assertTrue(flag.matches("-\\S+"), flag);
        }
    }

    @Test
    void aClosedPackageIsNamedByTheFlagThatOpensIt() {
        final IllegalStateException refusal = assertThrows(IllegalStateException.class,
                () -> JvmFlags.require("jdk.internal.misc", "jdk.internal.loader"));

        assertEquals("This JVM has not opened the JDK packages that Quorate needs;"
                + " start java with --add-opens=java.base/jdk.internal.loader=ALL-UNNAMED",
                refusal.getMessage());
    }

    @Test
    @Tag("ci")
    void aJvmStartedWithoutFlagsNamesEachMissingOne() throws Exception {
        final String output = runBare(List.of());

        for (final String name : EVERY_PACKAGE_WE_NEED) {
            assertTrue(output.contains("--add-opens=java.base/" + name + "=ALL-UNNAMED"), output);
        }
    }

    /** Else an embedder would learn of one flag at each start, or of none at the last. */
    @Test
    @Tag("ci")
    void whoeverLacksOneFlagIsToldAllThatAreMissing() throws Exception {
        final List<String> told = flagsIn(runBare(List.of(), "jdk.internal.misc"));

        assertEquals(EVERY_PACKAGE_WE_NEED.length, told.size(), told.toString());
        assertEquals("", runBare(told));
    }

    @Test
    @Tag("ci")
    void aProcessThatIsOnlyAClientIsToldItsFlags() throws Exception {
        final List<String> told = flagsIn(run(List.of(), "-cp",
                System.getProperty("java.class.path"), OnlyClient.class.getName()));

        assertEquals(List.of("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--add-opens=java.base/java.util.zip=ALL-UNNAMED"), told);
    }

    @Test
    @Tag("ci")
    void aStoreThatIsMadeBeforeItsMemberNamesTheFlags() throws Exception {
        assertEquals(2, flagsIn(run(List.of(), "-cp", System.getProperty("java.class.path"),
                OnlyStore.class.getName())).size());
    }

    static final class OnlyStore {
        private OnlyStore() {
        }

        static void main() {
            var _ = new KeyValueStore();
        }
    }

    @Test
    void theCheckOfChosenPartsAlsoNamesTheLineOfTheManifest() {
        final String message = assertThrows(IllegalStateException.class,
                () -> JvmFlags.requireCore(List.of("jdk.internal.loader"))).getMessage();

        assertEquals(List.of("--add-opens=java.base/jdk.internal.loader=ALL-UNNAMED"),
                flagsIn(message));
        assertTrue(message.endsWith("Add-Opens: java.base/jdk.internal.misc"
                + " java.base/java.util.zip java.base/jdk.internal.loader"), message);
    }

    @Test
    @Tag("ci")
    void aModularApplicationIsToldTheModulesThatNeedAFlag(@TempDir Path folder) throws Exception {
        final Path requirer = Path.of(Requirer.class.getName().replace('.', '/') + ".class");
        Files.createDirectories(folder.resolve(requirer).getParent());
        Files.copy(Path.of(home(Requirer.class)).resolve(requirer), folder.resolve(requirer));
        final String[] modular = {
            "-p", home(JvmFlags.class) + File.pathSeparator + home(DirectBuffer.class),
            "--patch-module", "io.quorate.core=" + folder, "-m",
            "io.quorate.core/" + Requirer.class.getName(), "jdk.internal.misc", "java.util.zip"
        };
        final List<String> flags = new ArrayList<>(JvmFlags.list());

        final List<String> told = flagsIn(run(flags, modular));

        assertEquals(Set.of("--add-opens=java.base/jdk.internal.misc=org.agrona",
                "--add-opens=java.base/sun.nio.ch=org.agrona",
                "--add-opens=java.base/java.util.zip=io.quorate.core"), Set.copyOf(told));
        flags.addAll(told);
        assertEquals("", run(flags, modular));
    }

    private static List<String> flagsIn(String output) {
        return Stream.of(output.split("\\s+")).filter(word -> word.startsWith("--add-opens="))
                .toList();
    }

    private static String home(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }

    @Test
    @Tag("ci")
    void aJvmStartedWithTheListedFlagsSaysNothing() throws Exception {
        assertEquals("", runBare(JvmFlags.list()));
    }

    private static String runBare(List<String> flags, String... packages) throws Exception {
        final List<String> rest = new ArrayList<>(List.of("-cp",
                System.getProperty("java.class.path"), Requirer.class.getName()));
        rest.addAll(List.of(packages.length == 0 ? EVERY_PACKAGE_WE_NEED : packages));
        return run(flags, rest.toArray(String[]::new));
    }

    private static String run(List<String> flags, String... rest) throws Exception {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(List.of(rest));
        final Process java = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** What an embedder's JVM would do. */
    static final class Requirer {
        private Requirer() {
        }

        public static void main(String[] args) {
            JvmFlags.require(args);
        }
    }

    /** A program that has no member of its own. */
    static final class OnlyClient {
        private OnlyClient() {
        }

        public static void main(String[] args) {
            QuorateClient.builder(1).transport("loopback").member(1, "").connect().close();
        }
    }
}
