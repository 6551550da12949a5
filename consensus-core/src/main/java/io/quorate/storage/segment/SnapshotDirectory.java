package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.READ;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.messages.SnapshotCheck;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import io.quorate.port.StorageInspection.Loss;
import io.quorate.storage.segment.HardState.Stop;
import io.quorate.wire.SnapshotBlock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The directory of the snapshot files. The newest good file counts. Half-written and older files
 * are deleted. Damaged files are set aside for people to look at, if the log still holds what they
 * covered.
 * <pre>
 *  snapshots/00000000000000004711-7.snapshot           of entry 4711, of term 7
 *  snapshots/00000000000000004711-07.snapshot          being replaced by the one above
 *  snapshots/unfinished.new                            being written
 *  snapshots/00000000000000005813-8.snapshot.damaged   set aside
 * </pre>
 */
final class SnapshotDirectory {
    private static final Pattern NAME = Pattern.compile("(\\d{20})-(\\d+)\\.snapshot");
    private static final int READ_BYTES = 1 << 20;

    private final Path path;
    private final long clusterId;
    private final Opening opening;
    private final List<Loss> damaged = new ArrayList<>();       // newest first
    private final List<Path> older = new ArrayList<>();
    private SnapshotFile newest;
    private long highestTerm;

    SnapshotDirectory(final Path path, final long clusterId, final Opening opening) {
        this.path = path;
        this.clusterId = clusterId;
        this.opening = opening;
    }

    Path path() {
        return path;
    }

    long clusterId() {
        return clusterId;
    }

    /** The newest good snapshot; null if there is none. */
    SnapshotFile newest() {
        return newest;
    }

    /** The last entry that the newest good snapshot covers; 0 if there is none. */
    long lastIndex() {
        return newest == null ? 0 : newest.lastIndex();
    }

    /** The term of the entry at {@link #lastIndex}; 0 if there is no good snapshot. */
    long lastTerm() {
        return newest == null ? 0 : newest.lastTerm();
    }

    /** The damaged files that are newer than the newest good one. */
    List<Loss> losses() {
        return damaged;
    }

    /** The highest term that a snapshot covers, even a damaged one; 0 if there is none. */
    long highestTerm() {
        return highestTerm;
    }

    /** Returns the temporary path of the snapshot that is being written. */
    Path unfinished() {
        return path.resolve("unfinished.new");
    }

    /**
     * Reads every byte of the newest file, and of older ones if that is damaged. Changes nothing.
     */
    void scan() throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        final List<Path> files;
        try (Stream<Path> found = Files.list(path)) {
            files = found.sorted(Comparator.reverseOrder()).toList();
        }
        for (final Path file : files) {
            final Matcher name = NAME.matcher(file.getFileName().toString());
            if (name.matches() && newest != null) {
                older.add(file);
            } else if (name.matches()) {
                scan(file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
            }
        }
    }

    private void scan(final Path file, final long lastIndex, final long lastTerm) {
        final SnapshotCheck check = new SnapshotCheck(clusterId, lastIndex, lastTerm);
        highestTerm = Math.max(highestTerm, lastTerm);
        try {
            if (isSound(file, check)) {
                newest = new SnapshotFile(file, lastIndex, lastTerm, check.digest());
            } else {
                damaged.add(new Loss(file, 1, lastIndex, file + " is damaged, so this snapshot of"
                        + " entries 1 to " + lastIndex + " is set aside"));
            }
        } catch (final IOException e) {
            throw new StorageException(file + " cannot be read (" + FileErrorMessages.describe(e)
                    + "); nothing was changed: " + FileErrorMessages.remedy(e), e);
        }
    }

    private static boolean isSound(final Path file, final SnapshotCheck check)
            throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_BYTES);
        final UnsafeBuffer view = new UnsafeBuffer(bytes);
        try (FileChannel channel = FileChannel.open(file, READ)) {
            int count = channel.read(bytes);
            requireKnownFormat(file, view, count);
            while (count > 0 && check.take(view, 0, count)) {
                count = channel.read(bytes.clear());
            }
        }
        return check.isWhole();
    }

    /**
     * Throws if the snapshot's first block is intact and names a format that is too new for this
     * build.
     */
    private static void requireKnownFormat(final Path file, final DirectBuffer start,
            final int length) {
        if (SnapshotBlock.isSound(start, 0, Math.max(0, length))
                && SnapshotBlock.section(start, 0) == SnapshotBlock.BEGIN) {
            final long format = start.getLong(SnapshotBlock.HEADER_LENGTH, LITTLE_ENDIAN);
            if (format > SnapshotBlock.FORMAT) {
                throw new StorageException(file + " was written by a newer version of Quorate, in"
                        + " format " + format + "; this version reads formats up to "
                        + SnapshotBlock.FORMAT + "; start the member with the newer version");
            }
        }
    }

    /**
     * Checks that the log continues the newest good snapshot, and makes up for the damaged ones. If
     * the operator accepts a loss, it is enough that something is left.
     *
     * @throws StorageException if entries are missing
     */
    void requireNoGap(final long firstIndex, final long lastIndex) {
        final long covered = lastIndex();
        final long found = Math.max(covered, lastIndex);
        if (firstIndex - 1 > covered && (newest != null || !damaged.isEmpty())) {
            throw refusal("the log begins with entry " + firstIndex);
        }
        if (!damaged.isEmpty()
                && (opening.isLossAccepted() ? found == 0 : found < damaged.get(0).lastIndex())) {
            throw refusal("the remaining data ends with entry " + found);
        }
    }

    private StorageException refusal(final String rest) {
        final String what = damaged.isEmpty()
                ? path + " has no snapshot beyond entry " + lastIndex()
                : damaged.get(0).file() + " is damaged";
        return StorageException.ofDamage(what + ", and " + rest + "; nothing was changed");
    }

    /**
     * Syncs the newest snapshot and its name, before anything is deleted for it. Builds up to
     * b527f619 left it to the page cache, and any build may have been killed just after the rename.
     */
    void sync(final HardState before) throws IOException {
        if (newest == null) {
            return;
        }
        if (before.usedPageCache && before.stop == Stop.SYNCING) {
            Disk.rewrite(newest.file(), 0, newest.length());
        }
        if (before.usedPageCache && before.stop != Stop.CLEAN) {
            Disk.force(newest.file());
        }
        Disk.forceDirectory(path);
    }

    /**
     * Deletes unfinished and older files, sets damaged files aside, and creates the directory if
     * necessary. Call {@link #sync} first.
     */
    FileSnapshotStore repair(final Durability durability) throws IOException {
        DurableFiles.makePrivate(path);
        Files.deleteIfExists(unfinished());
        for (final Path file : older) {
            Files.deleteIfExists(file);
        }
        for (final Loss loss : damaged) {
            final Path file = loss.file();
            Files.move(file, file.resolveSibling(file.getFileName() + ".damaged"), ATOMIC_MOVE);
            Disk.forceDirectory(path);
        }
        return new FileSnapshotStore(this, durability);
    }

    /**
     * Renames the finished file to its final name, which makes it a valid snapshot. A snapshot of
     * the same entry may be open, so it is not replaced. It first gets a name with a zero before
     * the term, which is valid too and counts as older. So one of the two is valid at any time.
     */
    SnapshotFile adopt(final long lastIndex, final long lastTerm, final long digest)
            throws IOException {
        final Path file = fileOf(lastIndex, "", lastTerm);
        final Path replaced = fileOf(lastIndex, "0", lastTerm);
        if (Files.exists(file)) {
            Files.move(file, replaced, ATOMIC_MOVE);
        }
        Files.move(unfinished(), file, ATOMIC_MOVE);
        Disk.forceDirectory(path);
        DurableFiles.unlink(replaced);
        return new SnapshotFile(file, lastIndex, lastTerm, digest);
    }

    private Path fileOf(final long lastIndex, final String zero, final long lastTerm) {
        return path.resolve(
                String.format(Locale.ROOT, "%020d-%s%d.snapshot", lastIndex, zero, lastTerm));
    }
}
