package io.quorate.storage.volume;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * A file system that forgets what was not synced, directory entries included. Its files are real,
 * so they can be mapped, and they play the page cache. What the disk holds is kept beside them.
 *
 * <p>An accident does not stop the code under test. It copies what would be left into a new volume,
 * between two steps. Each step holds this object's monitor. Changes that bypass {@link #root}, as
 * Chronicle's do, are noticed at the next step that changes a name or syncs.
 */
public final class ForgetfulVolume implements AutoCloseable {
    /** Is told of each step that changes or syncs something, just before it. */
    public interface Observer {
        /** {@code step} is a verb and a path, such as "sync log/00000001.log". */
        void before(String step) throws IOException;
    }

    interface Step<T> {
        T run() throws IOException;
    }

    private final Path real;
    private final ObservedProvider provider = new ObservedProvider(this);
    private final Map<Object, Inode> inodes = new HashMap<>();
    private final Inode top;
    private Observer observer = step -> {};
    private Predicate<String> isSyncIgnored = name -> false;

    /** Creates an empty volume in a new directory below {@code parent}. */
    public ForgetfulVolume(final Path parent) throws IOException {
        real = Files.createTempDirectory(parent, "volume").toRealPath();
        top = inodeOf(real);
    }

    /** The volume's top directory, for the code under test. */
    public Path root() {
        return provider.wrap(real);
    }

    /** Replaces the observer. */
    public synchronized void observe(final Observer next) {
        observer = next;
    }

    /** Plants a fault: files whose path matches are not synced, as if nobody had asked for it. */
    public synchronized void ignoreSyncsOf(final Predicate<String> paths) {
        isSyncIgnored = paths;
    }

    synchronized <T> T step(final String name, final Step<T> step) throws IOException {
        observer.before(name);
        return step.run();
    }

    synchronized <T> T changeNames(final String verb, final Path path, final Step<T> change)
            throws IOException {
        final T result = step(verb + " " + real.relativize(path), change);
        readNames(real, top);
        return result;
    }

    synchronized FileChannel open(final Path path, final Set<? extends OpenOption> options)
            throws IOException {
        final Step<FileChannel> opening = () -> FileChannel.open(path, options);
        final FileChannel channel =
                options.contains(WRITE) ? changeNames("open", path, opening) : opening.run();
        return new ObservedChannel(this, channel, path.startsWith(real) ? inodeOf(path) : null,
                real.relativize(path).toString());
    }

    synchronized void sync(final Inode inode, final String name) throws IOException {
        observer.before("sync " + name);
        if (inode.isDirectory) {
            readNames(real, top);
        }
        if (!isSyncIgnored.test(name)) {
            inode.sync();
        }
    }

    /** Syncs everything, as the kernel does some time after a write. */
    public synchronized void writeBack() throws IOException {
        readNames(real, top);
        for (final Inode inode : inodes.values()) {
            inode.sync();
        }
    }

    private Inode inodeOf(final Path path) throws IOException {
        final BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
        if (!inodes.containsKey(file.fileKey())) {
            inodes.put(file.fileKey(), new Inode(FileChannel.open(path, READ), file.isDirectory()));
        }
        return inodes.get(file.fileKey());
    }

    private void readNames(final Path path, final Inode directory) throws IOException {
        final SortedMap<String, Inode> listing = new TreeMap<>();
        try (Stream<Path> files = Files.list(path)) {
            for (final Path file : files.toList()) {
                listing.put(file.getFileName().toString(), inodeOf(file));
            }
        } catch (final NoSuchFileException e) {
            readNames(path, directory);          // Chronicle has renamed a file meanwhile
            return;
        }
        if (!listing.equals(directory.listing())) {
            directory.listings.add(listing);
        }
        for (final Map.Entry<String, Inode> entry : listing.entrySet()) {
            if (entry.getValue().isDirectory) {
                readNames(path.resolve(entry.getKey()), entry.getValue());
            }
        }
    }

    /**
     * Returns what the disk holds now, as after a power failure.
     *
     * @param arrived the probability that an unsynced sector or directory entry has arrived
     */
    public synchronized ForgetfulVolume withoutPageCache(final Random random, final double arrived)
            throws IOException {
        readNames(real, top);
        final ForgetfulVolume next = new ForgetfulVolume(real.getParent());
        copyDisk(top, next.real, random, arrived);
        next.writeBack();
        return next;
    }

    private static void copyDisk(final Inode directory, final Path to, final Random random,
            final double arrived) throws IOException {
        for (final Map.Entry<String, Inode> entry : directory.listingOnDisk(random, arrived)
                .entrySet()) {
            final Path path = to.resolve(entry.getKey());
            if (entry.getValue().isDirectory) {
                copyDisk(entry.getValue(), Files.createDirectory(path), random, arrived);
            } else {
                Files.write(path, entry.getValue().bytesOnDisk(random, arrived));
            }
        }
    }

    /** Returns a copy of disk and page cache, as a killed process leaves them. */
    public synchronized ForgetfulVolume withPageCache() throws IOException {
        readNames(real, top);
        final ForgetfulVolume next = new ForgetfulVolume(real.getParent());
        final Map<Inode, Inode> copies = new HashMap<>();
        next.copyNamed(top, next.real, copies);
        next.copyHistory(top, copies);
        return next;
    }

    private void copyNamed(final Inode from, final Path to, final Map<Inode, Inode> copies)
            throws IOException {
        if (from.isDirectory) {
            Files.createDirectories(to);
            for (final Map.Entry<String, Inode> entry : from.listing().entrySet()) {
                copyNamed(entry.getValue(), to.resolve(entry.getKey()), copies);
            }
        } else {
            Files.write(to, from.cached());
        }
        copies.put(from, inodeOf(to));
    }

    /** Copies what is on the disk, also of files whose deletion has not been synced. */
    private Inode copyHistory(final Inode from, final Map<Inode, Inode> copies) throws IOException {
        if (!copies.containsKey(from)) {
            final Path deleted = real.resolve("deleted");
            copyNamed(from, deleted, copies);
            IoUtil.delete(deleted.toFile(), false);
        }
        final Inode copy = copies.get(from);
        copy.synced = from.synced;
        final List<SortedMap<String, Inode>> listings = new ArrayList<>();
        for (final SortedMap<String, Inode> listing : from.listings) {
            listings.add(new TreeMap<>());
            for (final Map.Entry<String, Inode> entry : listing.entrySet()) {
                listings.getLast().put(entry.getKey(),
                        copyHistory(entry.getValue(), copies));
            }
        }
        copy.listings.clear();
        copy.listings.addAll(listings);
        return copy;
    }

    /** The files below a directory, in the order of their paths. */
    public List<Path> files(final Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(ObservedFileSystem.unwrap(directory))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Changes bits of a byte in one of the {@link #files}, in the page cache and on the disk. */
    public synchronized void flip(final Path file, final int at, final int bits)
            throws IOException {
        final Inode inode = inodeOf(file);
        final byte old = inode.cached()[at];
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {(byte) (old ^ bits)}), at);
        }
        if (at < inode.synced.length && inode.synced[at] == old) {
            inode.synced = inode.synced.clone();
            inode.synced[at] = (byte) (old ^ bits);
        }
    }

    /** Deletes the volume. */
    @Override
    public synchronized void close() {
        inodes.values().forEach(inode -> CloseHelper.quietClose(inode.channel));
        IoUtil.delete(real.toFile(), true);
    }
}
