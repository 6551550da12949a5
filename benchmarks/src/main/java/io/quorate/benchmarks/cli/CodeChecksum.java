package io.quorate.benchmarks.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Tells whether forks run the same code, which a commit does not if there are uncommitted changes.
 * Of a jar only the classes count, so that building it again changes nothing.
 */
final class CodeChecksum {
    private CodeChecksum() {
    }

    /** Returns a checksum of the JVM's version and of these jars and programs; not of folders. */
    static String of(final List<Path> code) {
        long sum = Runtime.version().toString().hashCode();
        for (final Path file : code.stream().filter(Files::isRegularFile).toList()) {
            try {
                sum = 31 * sum + (file.toString().endsWith(".jar") ? ofJar(file)
                        : Arrays.hashCode(Files.readAllBytes(file)));
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
            }
        }
        return Long.toHexString(sum);
    }

    private static long ofJar(final Path file) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            return jar.stream().filter(entry -> entry.getName().endsWith(".class"))
                    .mapToLong(ZipEntry::getCrc).sum();
        }
    }
}
