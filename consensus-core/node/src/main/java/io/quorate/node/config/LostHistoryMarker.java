package io.quorate.node.config;

import io.quorate.DurableFiles;
import io.quorate.FileErrorMessages;
import io.quorate.node.ConfigException;
import io.quorate.raft.LostHistoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file that lies in the directory of a member that holds a history which its cluster has given
 * up. Without it the member would answer local reads from that history after each restart, until it
 * hears of the leader again.
 */
public final class LostHistoryMarker {
    private static final String FILE = "lost-history";

    private LostHistoryMarker() {
    }

    /**
     * Marks the directory if its member has stopped for that reason.
     *
     * @param directory null for a member that keeps no files
     */
    public static void onFailure(final Path directory, final Throwable reason) {
        if (directory != null && reason instanceof LostHistoryException) {
            try {
                DurableFiles.publish(Files.writeString(directory.resolve(FILE + ".new"),
                        reason.getMessage()), directory.resolve(FILE));
            } catch (final IOException e) {
                reason.addSuppressed(e);
            }
        }
    }

    /**
     * Throws if the directory has the mark.
     *
     * @param directory null for a member that keeps no files
     */
    public static void requireNone(final Path directory) {
        if (directory != null && Files.exists(directory.resolve(FILE))) {
            throw new ConfigException(directory + " holds committed entries that its cluster has"
                    + " given up, when it began a new history after \"quorate recover\"; keep the"
                    + " directory if you need those writes, and replace this member's disk as"
                    + " docs/OPERATIONS.md tells");
        }
    }

    /** Removes the mark, as an operator makes this member's history that of the cluster. */
    public static void remove(final Path directory) {
        try {
            Files.deleteIfExists(directory.resolve(FILE));
        } catch (final IOException e) {
            throw new ConfigException("cannot remove " + directory.resolve(FILE) + " ("
                    + FileErrorMessages.describe(e) + "); remove it before you start", e);
        }
    }
}
