package io.quorate.storage.segment;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.ports.DirectoryLock;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A member's directory: its layout, and the lock that lets only one process use it.
 * <pre>
 *  lock          locked as long as the storage is open
 *  hard-state    identity, term, vote; made last, so that storage without it never began
 *  log-end       how far the log goes
 *  executed      how far the state machine has ever got
 *  members       the newest committed configuration
 *  boot-clock    tells a restart of the host where its boot id does not
 *  loss-term     the term of the last accepted loss, if there was one
 *  repairing     exists while the member may lack entries that a repair has cut off
 *  damaged-N/    a log and snapshots of which a repair could use nothing
 *  log/          the segments
 *  snapshots/    what stands in for the log's purged beginning
 * </pre>
 */
final class StorageDirectory implements AutoCloseable {
    private static final String HARD_STATE = "hard-state";
    private static final String COUNTERS = "counters.dat";
    private static final String LOG = "log";
    private static final String LOG_END = "log-end";
    private static final String SNAPSHOTS = "snapshots";
    /**
     * Files that may exist in a directory without storage: left by an interrupted first start, kept
     * by a node with {@code storage = memory}, or present in the top directory of a file system.
     */
    private static final Set<String> BEFORE_BEGINNING = Set.of(DirectoryLock.FILE, LOG, SNAPSHOTS,
            HARD_STATE + ".new", COUNTERS, "health.probe", "lost+found", "unfinished-restore");

    private final Path path;
    private DirectoryLock lock;

    StorageDirectory(final Path path) {
        this.path = path;
    }

    Path path() {
        return path;
    }

    Path hardState() {
        return path.resolve(HARD_STATE);
    }

    Path log() {
        return path.resolve(LOG);
    }

    Path logEnd() {
        return path.resolve(LOG_END);
    }

    Path snapshots() {
        return path.resolve(SNAPSHOTS);
    }

    /**
     * Whether no storage was ever created here. Changes nothing.
     *
     * @throws StorageException if the directory holds anything that is not a member's storage, or
     *         if this user may not read it
     */
    boolean isNew() throws IOException {
        if (exists(hardState())) {
            return false;
        }
        if (!exists(path)) {
            return true;
        }
        if (!Files.isDirectory(path)) {
            throw new StorageException(path + " is not a directory; choose a directory for this"
                    + " member");
        }
        final boolean hasRun = exists(logEnd()) || exists(log()) && exists(path.resolve(COUNTERS));
        if (hasRun || holdsFiles(log()) || holdsFiles(snapshots())) {
            throw new StorageException(path + " holds a member's files but no " + HARD_STATE
                    + ", so this member's votes are unknown; " + HardStateSlots.WITHOUT_VOTES);
        }
        final Set<String> others = names(path);
        others.removeAll(BEFORE_BEGINNING);
        if (!others.isEmpty()) {
            throw new StorageException(path + " holds " + others.iterator().next() + ", which is"
                    + " not expected in a new member's directory; choose an empty directory for"
                    + " this member");
        }
        return true;
    }

    private static boolean holdsFiles(final Path directory) throws IOException {
        return exists(directory) && !Set.of("lost+found").containsAll(names(directory));
    }

    /**
     * Whether a file exists. Throws if access is denied, where {@link Files#exists} returns false.
     */
    private static boolean exists(final Path file) throws IOException {
        try {
            Files.readAttributes(file, BasicFileAttributes.class);
            return true;
        } catch (final NoSuchFileException e) {
            return false;
        } catch (final AccessDeniedException e) {
            throw new StorageException("cannot check whether " + file + " exists, because"
                    + " permission is denied; give this user access to its parent directories, or"
                    + " start the member as the user that owns them", e);
        } catch (final FileSystemException e) {
            if (file.getParent() != null && Files.isRegularFile(file.getParent())) {
                return false;                // a file stands where a directory should
            }
            throw e;
        }
    }

    private static Set<String> names(final Path directory) throws IOException {
        final Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> !DurableFiles.isScratch(file))
                    .forEach(file -> names.add(file.getFileName().toString()));
        }
        return names;
    }

    /**
     * Locks the directory for this process. Creates it if necessary.
     *
     * @throws StorageException if another storage uses it, in this process or another one
     */
    void lock() throws IOException {
        Files.createDirectories(path);
        lock = DirectoryLock.take(path);
    }

    /** Locks an existing directory like {@link #lock}, unless that would create the lock's file. */
    void lockToRead() throws IOException {
        if (exists(path.resolve(DirectoryLock.FILE))) {
            lock = DirectoryLock.take(path);
        }
    }

    /** Creates the subdirectories that must exist before the hard state does. */
    void prepare() throws IOException {
        DurableFiles.makePrivate(log());
        DurableFiles.makePrivate(snapshots());
        Disk.forceDirectory(path);
        forceAncestors();
    }

    /**
     * Keeps other users out. The subdirectories with data are closed too, because the directory
     * itself may be a volume that this user does not own.
     */
    void makePrivate() throws IOException {
        final boolean isClosed = DurableFiles.makePrivate(path);
        for (final String name : names(path)) {
            final Path data = path.resolve(name);
            if (name.matches(LOG + "|" + SNAPSHOTS + "|damaged-\\d+") && Files.isDirectory(data)
                    && !DurableFiles.makePrivate(data) && !isClosed) {
                StorageLogger.warn("other users may be able to read " + data + ", because this user"
                        + " cannot change its mode; make this user its owner");
            }
        }
    }

    /** Moves log and snapshots into a new directory, and leaves empty ones; returns that. */
    Path setDataAside() throws IOException {
        int number = 1;
        while (exists(path.resolve("damaged-" + number))) {
            number++;
        }
        final Path aside = Files.createDirectory(path.resolve("damaged-" + number));
        for (final String name : List.of(SNAPSHOTS, LOG)) {
            if (exists(path.resolve(name))) {
                Files.move(path.resolve(name), aside.resolve(name));
            }
        }
        Disk.forceDirectory(aside);
        prepare();
        return aside;
    }

    /**
     * Syncs the directories above, as far as the file system goes. Any of them may be new, no
     * matter who has created it. One that cannot be synced is left to the file system's journal.
     */
    private void forceAncestors() throws IOException {
        final Path real = path.toRealPath();
        final long device = MountId.deviceOf(real);
        for (Path above = real.getParent(); above != null && MountId.deviceOf(above) == device;
                above = above.getParent()) {
            if (DurableFiles.canForceAncestor(above)) {
                Disk.forceDirectory(above);
            }
        }
    }

    /**
     * Syncs the names of the hard state and the segments. An earlier run may have been killed after
     * it had changed one, and before it had synced it.
     */
    void syncNames() throws IOException {
        Disk.forceDirectory(path);
        if (Files.isDirectory(log())) {
            Disk.forceDirectory(log());
        }
    }

    /** Releases the lock. */
    @Override
    public void close() {
        CloseHelper.quietClose(lock);
    }
}
