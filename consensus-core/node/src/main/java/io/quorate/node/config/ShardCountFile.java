package io.quorate.node.config;

import io.quorate.DurableFiles;
import io.quorate.FileErrorMessages;
import io.quorate.Uninterrupted;
import io.quorate.node.ConfigException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How many shards a member's directory was founded with. The file {@code shards} says so in
 * decimal; a member without shards has no such file. Internal.
 */
public final class ShardCountFile {
    /** The most that a cluster may have. */
    public static final int MAX = 1024;

    private static final String FILE = "shards";

    private ShardCountFile() {
    }

    /**
     * Throws if the directory holds a member that was founded with a different number of shards.
     *
     * @param directory null for a member that keeps no files
     * @throws ConfigException if it was founded with another number, or is being restored
     */
    public static void require(final Path directory, final int shards) {
        UnfinishedRestoreMarker.requireNone(directory);
        final int founded = directory == null ? 0 : of(directory);
        if (founded != 0 && founded != shards) {
            throw new ConfigException("shards = " + shards + ", but the member in " + directory
                    + " was founded with shards = " + founded + "; this number never changes, so"
                    + " set shards = " + founded);
        }
    }

    /** Checks the shard count as {@link #require} does, and stores it if the directory is new. */
    public static void found(final Path directory, final int shards) {
        require(directory, shards);
        if (directory != null && of(directory) == 0) {
            Uninterrupted.run(() -> store(directory, shards));
        }
    }

    /** Durably stores the shard count, without checking an existing one. */
    public static void store(final Path directory, final int shards) {
        try {
            DurableFiles.createDirectories(directory);
            DurableFiles.publish(Files.writeString(directory.resolve(FILE + ".new"), shards + "\n"),
                    directory.resolve(FILE));
        } catch (final IOException e) {
            throw new ConfigException("cannot store the number of shards in "
                    + directory.resolve(FILE) + " (" + FileErrorMessages.describe(e)
                    + "); make the directory writable", e);
        }
    }

    /** The directory of a shard, within that of its member. */
    public static Path directoryOf(final Path directory, final int shard) {
        return directory.resolve("shard-" + shard);
    }

    /** Whether a member with shards was founded there. */
    static boolean isStored(final Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    /** Returns the shard count that the directory was founded with; 0 if it holds no member. */
    private static int of(final Path directory) {
        final Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return DirectorySettingParser.holdsMember(directory) ? 1 : 0;
        }
        try {
            return Integer.parseInt(Files.readString(file).strip());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file + " ("
                    + FileErrorMessages.describe(e)
                    + "); check the disk and the permissions", e);
        } catch (final NumberFormatException e) {
            throw new ConfigException(file + " must hold the number of shards, and does not; put"
                    + " back what was in it, which all members have", e);
        }
    }
}
