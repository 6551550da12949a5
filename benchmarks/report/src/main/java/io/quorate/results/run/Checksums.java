package io.quorate.results.run;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes and checks {@code SHA256SUMS}, the checksums of a finished run's files, in the format of
 * {@code sha256sum}. A file that is not listed is not checked, so a report may be added later.
 */
final class Checksums {
    private static final String FILE = "SHA256SUMS";
    /** Besides the run's own scaffolding, these are made from its data and can be made again. */
    private static final String UNSEALED = String.join("|", FILE, RunFolder.INCOMPLETE,
            RunPart.PARTS, "results\\.csv", ".*\\.(html|svg)");

    private Checksums() {
    }

    /** Writes the checksum of every file that is now in the folder {@code run}. */
    static void write(final Path run) throws IOException {
        final List<String> lines = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(run)) {
            for (final Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
                final String name = run.relativize(file).toString().replace('\\', '/');
                if (!name.replaceFirst("/.*", "").matches(UNSEALED)) {
                    lines.add(sha256(file) + "  " + name);
                }
            }
        }
        AtomicFileWriter.replace(run.resolve(FILE), String.join("\n", lines) + "\n");
    }

    /** Throws if a listed file of the run is missing or has changed. */
    static void verify(final Path run) {
        final Path sums = run.resolve(FILE);
        requirePresent(sums);
        try {
            for (final String line : Files.readAllLines(sums)) {
                final int gap = line.indexOf("  ");
                if (gap < 0) {
                    throw new ResultsException(
                            sums + " is not a list of checksums; " + Json.REMEDY);
                }
                verify(run.resolve(line.substring(gap + 2)), line.substring(0, gap));
            }
        } catch (final IOException e) {
            throw Json.unreadable(sums, e);
        }
    }

    private static void requirePresent(final Path file) {
        if (!Files.exists(file)) {
            throw new ResultsException(file + " is missing from the run; " + Json.REMEDY);
        }
    }

    private static void verify(final Path file, final String expected) throws IOException {
        requirePresent(file);
        if (!sha256(file).equals(expected)) {
            throw new ResultsException(file + " has changed since the run wrote it (truncated or"
                    + " edited: its SHA-256 does not match " + FILE + "); " + Json.REMEDY);
        }
    }

    private static String sha256(final Path file) throws IOException {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(Files.readAllBytes(file)));
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
