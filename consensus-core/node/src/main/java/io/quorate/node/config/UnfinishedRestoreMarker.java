package io.quorate.node.config;

import io.quorate.node.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file that lies in a member's directory until a back-up is restored into it completely. */
public final class UnfinishedRestoreMarker {
    private static final String FILE = "unfinished-restore";

    private UnfinishedRestoreMarker() {
    }

    /** The mark's path in a member's directory. */
    public static Path in(final Path directory) {
        return directory.resolve(FILE);
    }

    /**
     * Throws if the directory holds an unfinished restore, so that no member starts on it.
     *
     * @param directory null for a member that keeps no files
     * @throws ConfigException if the directory has the mark
     */
    static void requireNone(final Path directory) {
        if (directory != null && Files.exists(in(directory))) {
            throw new ConfigException(directory + " holds a back-up that is not restored"
                    + " completely; wait for the restore, or give the same command again, after"
                    + " moving away any directory that it calls not empty");
        }
    }
}
