package io.quorate.node.engine;

import io.quorate.FileErrorMessages;
import io.quorate.node.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The transport that a member of a cluster has used, in a file of its directory. Members with
 * different transports do not hear each other, so a change member by member would end the cluster
 * with the second restart. A member therefore refuses another transport until the file is removed.
 */
final class TransportNameFile {
    private static final String FILE = "transport";

    private TransportNameFile() {
    }

    /**
     * Checks that a member's directory has not been used with another transport.
     *
     * @throws ConfigException naming both transports, and how to change that of a whole cluster
     */
    static void require(final Path directory, final String transport) {
        final String used = read(directory);
        if (!used.isEmpty() && !used.equals(transport)) {
            throw new ConfigException("transport = " + transport + ", but the member in "
                    + directory + " has used transport = " + used + ", and members with different"
                    + " transports do not hear each other; set it back, or change all at once: stop"
                    + " all members, remove each file named \"" + FILE + "\" in their directories,"
                    + " and start them");
        }
    }

    /** Stores the transport. Call it while the member's storage is open. */
    static void store(final Path directory, final String transport) {
        try {
            if (!read(directory).equals(transport)) {
                Files.writeString(directory.resolve(FILE), transport + "\n");
            }
        } catch (final IOException e) {
            throw failure(directory, e);
        }
    }

    /**
     * Returns the stored transport name; empty if the file is missing or a crash has left it empty.
     */
    private static String read(final Path directory) {
        try {
            return Files.readString(directory.resolve(FILE)).trim();      // trim() removes NULs
        } catch (final NoSuchFileException e) {
            return "";
        } catch (final IOException e) {
            throw failure(directory, e);
        }
    }

    private static ConfigException failure(final Path directory, final IOException reason) {
        return new ConfigException("cannot use " + directory.resolve(FILE) + " ("
                + FileErrorMessages.describe(reason) + "); check the disk and the permissions",
                reason);
    }
}
