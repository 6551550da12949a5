package io.quorate.storage.segment;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.quorate.internal.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives ASCII digits to the names of segments and snapshots. Earlier versions wrote them in the
 * digits of the default locale, such as Arabic or Persian ones.
 *
 * <p>Those versions did not find such files again. If one of them continued the log without them,
 * they belong to an abandoned history, and keep their names.
 */
final class LocalizedFileNameMigration {
    private static final Pattern SEGMENT = Pattern.compile("\\d{8,10}(\\.log)?");

    private LocalizedFileNameMigration() {
    }

    /** A file, and its name in ASCII digits. */
    private record Name(Path file, String ascii, boolean isLocalized) {
        static Name of(final Path file) {
            final String name = nameOf(file);
            final StringBuilder ascii = new StringBuilder();
            name.codePoints().forEach(letter -> ascii.appendCodePoint(
                    Character.isDigit(letter) ? '0' + Character.digit(letter, 10) : letter));
            return new Name(file, ascii.toString(), !name.contentEquals(ascii));
        }

        /** Returns a file's name from its URI, which works whatever the process's character set. */
        private static String nameOf(final Path file) {
            final String[] names = file.toUri().getPath().split("/", -1);
            final String last = names[names.length - 1];
            return last.isEmpty() ? names[names.length - 2] : last;
        }

        boolean isSegment() {
            return SEGMENT.matcher(ascii).matches();
        }

        boolean needsRenaming() {
            return isLocalized && !Files.exists(renamed());
        }

        Path renamed() {
            return file.resolveSibling(ascii);
        }
    }

    /** Renames the files of a locked storage. After a crash the next call renames the rest. */
    static void rename(final Path log, final Path snapshots) throws IOException {
        final List<Name> segments = list(log);
        final Name abandoned = firstAbandoned(segments);
        if (abandoned != null) {
            StorageLogger.warn(abandoned.file() + " has digits of another locale in its name, and"
                    + " the log has continued without it; such files are ignored, so move them"
                    + " away");
            return;
        }
        renameAll(list(snapshots));
        renameAll(segments);
    }

    /** Whether {@link #rename} has anything to do. Changes nothing. */
    static boolean isPending(final Path log, final Path snapshots) throws IOException {
        final List<Name> segments = list(log);
        return firstAbandoned(segments) == null
                && Stream.concat(segments.stream(), list(snapshots).stream())
                        .anyMatch(Name::needsRenaming);
    }

    /**
     * Finds the first segment with localized digits that a later run has superseded; null if none.
     */
    private static Name firstAbandoned(final List<Name> names) {
        Name localized = null;
        for (final Name name : names.stream().filter(Name::isSegment).toList()) {
            if (localized != null
                    && (!name.isLocalized() || name.ascii().equals(localized.ascii()))) {
                return localized;
            }
            localized = name.isLocalized() ? name : null;
        }
        return null;
    }

    private static void renameAll(final List<Name> names) throws IOException {
        for (final Name name : names) {
            if (name.needsRenaming()) {
                Files.move(name.file(), name.renamed(), ATOMIC_MOVE);
                Disk.forceDirectory(name.file().getParent());
            }
        }
    }

    /**
     * Lists a directory's files by rising number. If two have the same number, the name with
     * localized digits comes first.
     */
    private static List<Name> list(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Name::of).sorted(Comparator.comparing(Name::ascii)
                    .thenComparing(name -> !name.isLocalized())).toList();
        }
    }
}
