package io.quorate.results.run;

import io.quorate.results.Json;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The folders with what the single forks of a run wrote. A published run has them in one archive,
 * because they hold most of its files, with names that are too long for Git on Windows.
 */
final class RawForks {
    static final String FILE = "raw.zip";

    private static final List<String> FOLDERS =
            List.of("jmh", RunPart.HIST, Timeline.DIRECTORY, "broken");

    private RawForks() {
    }

    /**
     * Gives {@code reader} the files of one of these folders, sorted by name, whether or not the
     * run has an archive. Paths in an archive are valid only during the call.
     */
    static <T> T read(final Path run, final String folder, final Function<Stream<Path>, T> reader) {
        final Path file = run.resolve(FILE);
        try (FileSystem archive = Files.exists(file) ? FileSystems.newFileSystem(file) : null) {
            return reader.apply(ForkOutputMerger.children(
                    archive == null ? run.resolve(folder) : archive.getPath(folder)).stream());
        } catch (final IOException e) {
            throw Json.unreadable(Files.exists(file) ? file : run.resolve(folder), e);
        }
    }

    /** Moves these folders of a run into its archive. */
    static void pack(final Path run) throws IOException {
        try (FileSystem archive =
                FileSystems.newFileSystem(run.resolve(FILE), Map.of("create", true))) {
            for (final Path folder : FOLDERS.stream().map(run::resolve).filter(Files::exists)
                    .toList()) {
                try (Stream<Path> tree = Files.walk(folder)) {
                    for (final Path file : tree.sorted().toList()) {
                        Files.copy(file, archive.getPath(run.relativize(file).toString()));
                    }
                }
                ForkOutputMerger.deleteTree(folder);
            }
        }
    }
}
