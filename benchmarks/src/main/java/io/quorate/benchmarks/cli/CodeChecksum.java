package io.quorate.benchmarks.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * Tells whether forks run the same code, which a commit does not if there are uncommitted changes.
 * Of a jar only the classes count, so that building it again changes nothing.
 */
final class CodeChecksum {
    private CodeChecksum() {
    }

    /**
     * Returns a checksum of this JVM's version, of the flags that every JVM takes from the
     * environment, and of these files with the jars that their manifests name. A folder stands
     * for the jars and flags in it, so a folder of classes adds nothing.
     */
    static String of(final List<Path> code) {
        long sum = Runtime.version().toString().hashCode() + flagsOfEnvironment().hashCode() * 31L;
        final Set<Path> seen = new HashSet<>();
        final Deque<Path> files = new ArrayDeque<>(code);
        while (!files.isEmpty()) {
            final Path file = files.remove().toAbsolutePath().normalize();
            try {
                if (Files.isDirectory(file)) {
                    try (Stream<Path> all = Files.list(file)) {
                        all.filter(each -> each.toString().matches(".*\\.(jar|flags)")).sorted()
                                .forEach(files::add);
                    }
                } else if (Files.isRegularFile(file) && seen.add(file)) {
                    sum = 31 * sum + (file.toString().endsWith(".jar") ? ofJar(file, files)
                            : Arrays.hashCode(Files.readAllBytes(file)));
                }
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
            }
        }
        return Long.toHexString(sum);
    }

    /** The files of the server that some benchmarks start from that checkout. */
    static Stream<Path> serverOf(final Path home) {
        return Stream.of("bin/quorate", "lib")
                .map(home.resolve("server/target/quorate")::resolve);
    }

    private static List<String> flagsOfEnvironment() {
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .flatMap(name -> words(System.getenv(name)))
                .filter(flag -> !flag.startsWith("-Djmh.ignoreLock")).toList();
    }

    private static Stream<String> words(final String text) {
        return text == null || text.isBlank() ? Stream.of()
                : Stream.of(text.strip().split("\\s+", -1));
    }

    private static long ofJar(final Path file, final Deque<Path> further) throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            if (jar.getManifest() != null) {
                words(jar.getManifest().getMainAttributes().getValue("Class-Path"))
                        .map(file::resolveSibling).forEach(further::add);
            }
            return jar.stream().filter(entry -> entry.getName().endsWith(".class"))
                    .mapToLong(ZipEntry::getCrc).sum();
        }
    }
}
