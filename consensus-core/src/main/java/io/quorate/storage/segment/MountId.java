package io.quorate.storage.segment;

import io.quorate.internal.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Identifies one mounting of a file system, within one boot of the host. Thread safe.
 *
 * <p>Linux creates a directory such as {@code /sys/fs/ext4/sda1} when it mounts a volume, and
 * removes it when the last mount is gone. The directory gets a new inode number each time. That
 * number is the same in all containers and for all bind mounts, which is not true of the ids in
 * {@code mountinfo}. A device number would not do either, as the next volume may get the same.
 *
 * <p>Where the mount is {@link #UNKNOWN}, a member cannot notice that its volume was disconnected.
 * With {@code page-cache} it then starts without its newest writes. With {@code fsync} it takes a
 * half-written last batch for damage, until the host is restarted or {@code recover} is run.
 */
final class MountId {
    /** Returned for other file systems and systems, and where {@code /sys} is hidden. */
    static final long UNKNOWN = 0;

    /** The driver of ext4 also serves ext2 and ext3. */
    private static final List<String> DRIVERS = List.of("ext4", "xfs", "f2fs");

    private MountId() {
    }

    /** Returns the id of the mount that holds {@code path}, which need not exist. */
    static long of(final Path path) {
        if (!OperatingSystem.LINUX.isCurrent()) {
            return UNKNOWN;
        }
        Path existing = path.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        try {
            return ofDevice(deviceOf(existing), Path.of("/sys"));
        } catch (final IOException | SecurityException e) {
            return UNKNOWN;
        }
    }

    /** Looks a device number up in the sysfs at {@code sys}. */
    static long ofDevice(final long device, final Path sys) throws IOException {
        final long major = (device >>> 8 & 0xFFF) | (device >>> 32 & 0xFFFF_F000L);
        final long minor = (device & 0xFF) | (device >>> 12 & 0xFFFF_FF00L);
        final Path link = sys.resolve("dev/block/" + major + ":" + minor);
        if (!Files.isSymbolicLink(link)) {
            return UNKNOWN;
        }
        final Path name = Files.readSymbolicLink(link).getFileName();
        for (final String driver : DRIVERS) {
            final Path mounted = sys.resolve("fs").resolve(driver).resolve(name);
            if (Files.isDirectory(mounted)) {
                return (Long) Files.getAttribute(mounted, "unix:ino");
            }
        }
        return UNKNOWN;
    }

    /** The number of the device that holds an existing file; 0 if the system has none. */
    static long deviceOf(final Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? (Long) Files.getAttribute(file, "unix:dev") : 0;
    }
}
