package io.quorate.internal.node.config;

import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.raft.LostHistoryException;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.node.ConfigException;
import io.quorate.port.StorageException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a member's directory says about the member, before its storage is opened. */
public final class MemberDirectory {
    /** The most shards that a cluster may have. */
    public static final int SHARDS_MAX = 1024;
    /** The storage of a new directory. */
    static final String DEFAULT_STORAGE = "mapped";

    /** A file that every member's directory contains. */
    private static final String HARD_STATE = "hard-state";
    /**
     * Holds the number of shards in decimal. It is written when all shards have their storage. A
     * member without shards has no such file.
     */
    private static final String SHARDS = "shards";
    /** Stands in for that file until then, so that a shard may be missing only meanwhile. */
    private static final String UNFINISHED_SHARDS = "shards.new";
    /** Marks a directory until a backup is restored into it completely. */
    private static final String UNFINISHED_RESTORE = "unfinished-restore";
    /**
     * Marks a history that the cluster has given up. Without it the member would answer local reads
     * from that history after each restart, until it hears of the leader again.
     */
    private static final String LOST_HISTORY = "lost-history";

    private MemberDirectory() {
    }

    /** The path that the value of {@code directory} names. */
    public static Path toPath(final String text) {
        try {
            return Path.of(text);
        } catch (final InvalidPathException e) {
            throw new ConfigException("directory = " + text + " is not a valid path; choose a"
                    + " directory for this member's files, and set LC_ALL=C.UTF-8 if its path has"
                    + " non-ASCII characters", e);
        }
    }

    /** Whether a member has used this directory. */
    public static boolean holdsMember(final Path directory) {
        return Files.exists(directory.resolve(HARD_STATE)) || hasShards(directory);
    }

    /**
     * Throws if a member lives in a directory whose name is the raw {@code text} of a setting, such
     * as {@code data # our disk}. It would otherwise start empty in the directory {@code data}.
     */
    static void requireNoMemberNamed(final String text) {
        if (new File(text, HARD_STATE).exists()) {
            throw new ConfigException("directory = " + text + " does not mean "
                    + new File(text).getAbsolutePath() + ", which contains a member's files; rename"
                    + " that directory, or put quotes around the path that you mean");
        }
    }

    /**
     * Returns the name of the storage that the directory holds, or the default for a new directory.
     *
     * @param directory null if the settings name none
     */
    public static String storageOf(final Path directory) {
        if (directory == null || !holdsMember(directory)) {
            return DEFAULT_STORAGE;
        }
        final String name = Adapters.storage(DEFAULT_STORAGE).nameIn(hasShards(directory)
                ? ofShard(directory, 0) : directory);
        return name == null ? DEFAULT_STORAGE : name;
    }

    // ---- shards ---------------------------------------------------------------------------------

    /**
     * Throws if the directory holds a member that was founded with a different number of shards.
     *
     * @param directory null for a member that keeps no files
     * @throws ConfigException if it was founded with another number, or is being restored
     */
    public static void requireShards(final Path directory, final int shards) {
        requireNoRestore(directory);
        final int founded = directory == null ? 0 : shardsOf(directory);
        if (founded != 0 && founded != shards) {
            throw new ConfigException("shards = " + shards + ", but the member in " + directory
                    + " was founded with shards = " + founded + "; this number never changes, so"
                    + " set shards = " + founded);
        }
    }

    /**
     * Throws if a member's directory has lost a shard, which would otherwise count as new. In a new
     * directory, records that the shards are being created.
     *
     * @throws StorageException naming that shard's directory
     */
    public static void requireAllShards(final Path directory, final int shards) {
        if (!holdsMember(directory) && !hasAnyShard(directory, shards)) {
            Uninterrupted.run(() -> store(directory, UNFINISHED_SHARDS, shards));
        } else if (shardsOf(directory) > 0
                || Files.notExists(directory.resolve(UNFINISHED_SHARDS))) {
            IntStream.range(0, shards).forEach(shard -> requireShard(directory, shard));
        }
    }

    private static boolean hasAnyShard(final Path directory, final int shards) {
        return IntStream.range(0, shards).anyMatch(shard -> holdsMember(ofShard(directory, shard)));
    }

    private static void requireShard(final Path directory, final int shard) {
        final Path file = ofShard(directory, shard).resolve(HARD_STATE);
        if (Files.notExists(file)) {
            throw new StorageException(file + " is missing, so this member's votes in that shard"
                    + " are unknown; keep " + directory + "; if the other members have a leader,"
                    + " replace this member's disk; a single member must be restored from a backup;"
                    + " see docs/operate/repair.md#damaged-data");
        }
    }

    /**
     * Stores the shard count unless it is stored, and keeps other users out. Call it when all
     * shards have their storage.
     */
    public static void foundWithShards(final Path directory, final int shards) {
        if (directory != null && shardsOf(directory) == 0) {
            Uninterrupted.run(() -> storeShards(directory, shards));
        }
        if (directory != null) {
            makePrivate(directory);
        }
    }

    /** Each shard closes its own directory, so one that also holds other files may stay open. */
    private static void makePrivate(final Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            if (files.allMatch(file ->
                    file.getFileName().toString().matches("shard.*|lost\\+found"))) {
                DurableFiles.makePrivate(directory);
            }
        } catch (final IOException e) {
            throw new ConfigException("cannot use " + directory + " ("
                    + FileErrorMessages.describe(e) + "); " + FileErrorMessages.remedy(e), e);
        }
    }

    /** Durably stores the shard count, without checking an existing one. */
    public static void storeShards(final Path directory, final int shards) {
        store(directory, SHARDS, shards);
    }

    /** Both files are written under the name of the first, so the second replaces it. */
    private static void store(final Path directory, final String name, final int shards) {
        try {
            DurableFiles.createDirectories(directory);
            DurableFiles.publish(
                    Files.writeString(directory.resolve(UNFINISHED_SHARDS), shards + "\n"),
                    directory.resolve(name));
        } catch (final IOException e) {
            throw new ConfigException("cannot store the number of shards in "
                    + directory.resolve(name) + " (" + FileErrorMessages.describe(e)
                    + "); make the directory writable", e);
        }
    }

    /** The directory of a shard, within that of its member. */
    public static Path ofShard(final Path directory, final int shard) {
        return directory.resolve("shard-" + shard);
    }

    /** Whether a member with shards was founded there. */
    static boolean hasShards(final Path directory) {
        return Files.exists(directory.resolve(SHARDS))
                || Files.exists(ofShard(directory, 0).resolve(HARD_STATE));
    }

    /** Returns the shard count that the directory was founded with; 0 if none is stored. */
    private static int shardsOf(final Path directory) {
        final Path file = directory.resolve(SHARDS);
        if (!Files.exists(file)) {
            return Files.exists(directory.resolve(HARD_STATE)) ? 1 : 0;
        }
        try {
            return Integer.parseInt(Files.readString(file).strip());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file + " ("
                    + FileErrorMessages.describe(e)
                    + "); " + FileErrorMessages.remedy(e), e);
        } catch (final NumberFormatException e) {
            throw new ConfigException(file + " does not contain a valid number of shards; restore"
                    + " its contents, which are the same on all members", e);
        }
    }

    // ---- an unfinished restore ------------------------------------------------------------------

    /** The file that marks a directory while a backup is restored into it. */
    public static Path restoreMarker(final Path directory) {
        return directory.resolve(UNFINISHED_RESTORE);
    }

    /**
     * Throws if the directory holds an unfinished restore, so that no member starts on it.
     *
     * @param directory null for a member that keeps no files
     * @throws ConfigException if the directory has the mark
     */
    static void requireNoRestore(final Path directory) {
        if (directory != null && Files.exists(restoreMarker(directory))) {
            throw new ConfigException(directory + " holds a backup that is not completely restored;"
                    + " wait for the restore to finish, or run the same restore command again,"
                    + " after moving away any directory that it reports as not empty");
        }
    }

    // ---- a lost history -------------------------------------------------------------------------

    /**
     * Marks the directory if its member has stopped because its history was given up.
     *
     * @param directory null for a member that keeps no files
     */
    public static void markIfHistoryLost(final Path directory, final Throwable reason) {
        if (directory != null && reason instanceof LostHistoryException) {
            try {
                DurableFiles.publish(Files.writeString(directory.resolve(LOST_HISTORY + ".new"),
                        reason.getMessage()), directory.resolve(LOST_HISTORY));
            } catch (final IOException e) {
                reason.addSuppressed(e);
            }
        }
    }

    /**
     * Throws if the directory holds a history that was given up.
     *
     * @param directory null for a member that keeps no files
     */
    public static void requireNoLostHistory(final Path directory) {
        if (directory != null && Files.exists(directory.resolve(LOST_HISTORY))) {
            throw new ConfigException(directory + " holds committed entries that its cluster"
                    + " discarded when it began a new history after \"quorate recover\"; keep the"
                    + " directory if you need those writes, and replace this member's disk as"
                    + " docs/operate/change.md#replace-a-disk describes");
        }
    }

    /** Removes the mark, as an operator makes this member's history that of the cluster. */
    public static void clearLostHistory(final Path directory) {
        try {
            Files.deleteIfExists(directory.resolve(LOST_HISTORY));
        } catch (final IOException e) {
            throw new ConfigException("cannot remove " + directory.resolve(LOST_HISTORY) + " ("
                    + FileErrorMessages.describe(e) + "); remove it before you start", e);
        }
    }
}
