package io.quorate.internal.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The mounts that this process sees. The JDK reads them from {@code /proc/mounts}, which a service
 * with {@code ProcSubset=pid} does not have.
 */
public final class Mounts {
    private static final Path MOUNT_INFO = Path.of("/proc/self/mountinfo");
    private static final Pattern LINE = Pattern.compile("(?:\\S+ ){4}(\\S+) .*? - (\\S+) .*");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    /** XFS copies only shared blocks, but a plain {@code cp} shares them at any time. */
    private static final Set<String> COPY_ON_WRITE = Set.of("btrfs", "zfs", "bcachefs", "xfs");

    private final List<Mount> mounts = new ArrayList<>();

    private record Mount(String point, String type) {
        boolean holds(final String path) {
            return point.equals("/") || (path + "/").startsWith(point + "/");
        }
    }

    /** Parses the text of {@code mountinfo}. */
    Mounts(final String text) {
        text.lines().map(LINE::matcher).filter(Matcher::matches)
                .forEach(line -> mounts.add(new Mount(unescape(line.group(1)), line.group(2))));
    }

    /** Reads the current mounts; the result is empty if the host does not list them. */
    public static Mounts read() {
        try {
            return new Mounts(new String(Files.readAllBytes(MOUNT_INFO), StandardCharsets.UTF_8));
        } catch (final IOException e) {
            return new Mounts("");
        }
    }

    private static String unescape(final String point) {
        return ESCAPE.matcher(point).replaceAll(escape -> Matcher
                .quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 8))));
    }

    /** Whether something is mounted at exactly that path. */
    public boolean isMountPoint(final Path path) {
        return mounts.stream().anyMatch(mount -> mount.point.equals(path.toString()));
    }

    /**
     * Returns whether {@code path}, which need not exist, is on a copy-on-write file system. There,
     * even overwriting a file can fail for lack of space.
     */
    public boolean isCopiedOnWrite(final Path path) {
        Path existing = path.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        try {
            return COPY_ON_WRITE.contains(mounts.isEmpty() ? Files.getFileStore(existing).type()
                    : typeAt(existing.toRealPath().toString()));
        } catch (final IOException | SecurityException e) {
            return false;                    // unknown: most file systems overwrite in place
        }
    }

    private String typeAt(final String path) {
        Mount deepest = new Mount("", "");
        for (final Mount mount : mounts) {
            if (mount.holds(path) && mount.point.length() >= deepest.point.length()) {
                deepest = mount;
            }
        }
        return deepest.type;
    }
}
