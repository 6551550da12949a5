package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.JvmFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Reads {@code target/quorate}, which the archive packs, so it runs after the phase package. */
class ServerArchiveIT {
    private static final Path HOME = Path.of("target", "quorate");

    @Test
    void noJarHasAClassOfTheSimulatorTheCheckerOrTheSuite() throws IOException {
        final List<String> entries = new ArrayList<>();
        try (Stream<Path> files = Files.list(HOME.resolve("lib"))) {
            for (final Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    zip.stream().map(ZipEntry::getName).forEach(entries::add);
                }
            }
        }

        assertTrue(entries.containsAll(List.of("io/quorate/internal/warmup/ElectionWarmup.class",
                "io/quorate/jvm.flags", "META-INF/services/io.quorate.port.StorageFactory")));
        assertEquals(List.of(), entries.stream()
                .filter(name -> name.matches(".*/(sim|check|benchmarks|results)/.*"))
                .toList());
    }

    @Test
    void theManifestOpensAllThatTheLaunchersFlagsOpen() throws IOException {
        try (JarFile server = new JarFile(HOME.resolve("lib/quorate-server.jar").toFile())) {
            final String opens = server.getManifest().getMainAttributes().getValue("Add-Opens");

            assertEquals(JvmFlags.list().stream().filter(flag -> flag.startsWith("--add-opens"))
                    .toList(),
                    Stream.of(opens.strip().split(" +"))
                            .map(name -> "--add-opens=" + name + "=ALL-UNNAMED").toList());
        }
    }

    @Test
    void eachJarOnTheServersClassPathIsThere() throws IOException {
        try (JarFile server = new JarFile(HOME.resolve("lib/quorate-server.jar").toFile())) {
            final String classPath = server.getManifest().getMainAttributes()
                    .getValue("Class-Path");

            assertEquals(List.of(), Pattern.compile(" ").splitAsStream(classPath)
                    .filter(jar -> !Files.exists(HOME.resolve("lib").resolve(jar))).toList());
        }
    }
}
