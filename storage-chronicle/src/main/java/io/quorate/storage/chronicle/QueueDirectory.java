package io.quorate.storage.chronicle;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.disk.Disk;
import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one segment: a queue in a directory of its own.
 * <pre>
 *  log/00000042/19700101-000001R.cq4           the queue's only file: our batches
 *  log/00000042/19700101-000001R.precreated    what it is until Chronicle takes it over
 *  log/00000042/metadata.cq4t                  Chronicle's, not needed once it is closed
 *  log/00000041.torn-1                         the torn tail of one, kept for people
 * </pre>
 * A directory counts as a segment as soon as the {@code .cq4} file exists, which has all its blocks
 * by then. Immutable. The caller makes sure that two threads never work on one directory.
 */
record QueueDirectory(Path path, int number) {
    private static final Pattern SEGMENT = Pattern.compile("\\d{8,10}");
    private static final String FILE = SingleRollCycle.NAME + ".cq4";
    private static final String PRECREATED = SingleRollCycle.NAME + ".precreated";

    static QueueDirectory of(final Path log, final int number) {
        return new QueueDirectory(log.resolve(String.format(Locale.ROOT, "%08d", number)), number);
    }

    /** Lists the segments in a log's directory, by rising number. */
    static List<QueueDirectory> in(final Path log) throws IOException {
        try (Stream<Path> paths = Files.list(log)) {
            return paths.map(path -> path.getFileName().toString())
                    .filter(name -> SEGMENT.matcher(name).matches())
                    .map(name -> of(log, Integer.parseInt(name)))
                    .filter(directory -> Files.exists(directory.file()))
                    .sorted(Comparator.comparingInt(QueueDirectory::number))
                    .toList();
        }
    }

    /** The file with the batches. */
    Path file() {
        return path.resolve(FILE);
    }

    /** Creates the directory with a file full of zeros, which Chronicle then takes over. */
    void prepare(final int fileBytes, final Durability durability) throws IOException {
        if (Files.exists(path)) {
            delete();
        }
        Files.createDirectory(path);
        try (FileChannel channel = FileChannel.open(path.resolve(PRECREATED), CREATE_NEW, WRITE)) {
            Disk.fill(channel, fileBytes, durability);
        }
    }

    /** Syncs the directory and its parent, so that the files durably exist. */
    void force() throws IOException {
        Disk.forceDirectory(path);
        Disk.forceDirectory(path.getParent());
    }

    FileChannel open() throws IOException {
        return FileChannel.open(file(), READ, WRITE);
    }

    /**
     * Deletes the directory. The queue's file goes last, as the other files mean nothing without
     * it.
     */
    void delete() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (final Path file : files) {
                if (!file.equals(file())) {
                    Files.delete(file);
                }
            }
        }
        Files.deleteIfExists(file());
        Files.delete(path);
        Disk.forceDirectory(path.getParent());
    }

    /** Renames the directory so that it no longer counts as a segment. */
    void moveTo(final Path aside) throws IOException {
        Files.move(path, aside, ATOMIC_MOVE);
        Disk.forceDirectory(path.getParent());
    }
}
