package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeChecksumTest {
    @TempDir
    private Path folder;

    private String ofJar(final int code, final int manifest) throws IOException {
        final Path jar = folder.resolve(code + "-" + manifest + ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("A.class"));
            out.write(code);
            out.putNextEntry(new ZipEntry("MANIFEST.MF"));
            out.write(manifest);
        }
        return CodeChecksum.of(List.of(jar));
    }

    @Test
    void aJarThatAManifestNamesCountsToo() throws IOException {
        final Path thin = folder.resolve("thin.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(thin))) {
            out.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
            out.write("Class-Path: thin.jar 1-1.jar\n".getBytes(StandardCharsets.UTF_8));
        }
        final String without = CodeChecksum.of(List.of(thin));

        ofJar(1, 1);

        assertNotEquals(without, CodeChecksum.of(List.of(thin)));
    }

    @Test
    void theJarsOfTheServerCount() throws IOException {
        final List<Path> server = CodeChecksum.serverOf(folder).toList();
        final Path lib = Files.createDirectories(folder.resolve("server/target/quorate/lib"));
        final String without = CodeChecksum.of(server);

        ofJar(1, 1);
        Files.move(folder.resolve("1-1.jar"), lib.resolve("a.jar"));

        assertNotEquals(without, CodeChecksum.of(server));
    }

    @Test
    void aChangedClassCountsAndAnotherBuildOfTheSameClassesDoesNot() throws IOException {
        final String first = ofJar(1, 1);

        assertEquals(first, ofJar(1, 2));
        assertNotEquals(first, ofJar(2, 1));
    }
}
