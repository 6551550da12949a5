package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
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
    void aChangedClassCountsAndAnotherBuildOfTheSameClassesDoesNot() throws IOException {
        final String first = ofJar(1, 1);

        assertEquals(first, ofJar(1, 2));
        assertNotEquals(first, ofJar(2, 1));
    }
}
