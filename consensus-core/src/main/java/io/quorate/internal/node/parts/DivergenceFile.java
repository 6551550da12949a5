package io.quorate.internal.node.parts;

import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.raft.ExecutionComparison.Difference;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.Scanner;

/**
 * Remembers where a member has diverged, so that a restart does not let it answer again. The file
 * has one line of three numbers: the other member, and the first and the last entry.
 */
public final class DivergenceFile {
    /** Its name in the member's directory. */
    public static final String NAME = "diverged";

    private DivergenceFile() {
    }

    /** Lets a member that keeps files begin with what its directory says, and write there. */
    public static void attach(final Path directory, final NodeDescription node) {
        final Path file = directory.resolve(NAME);
        node.onDiverged = where -> write(file, where);
        if (isIn(directory)) {
            node.divergence = read(file);
        }
    }

    /** Whether the member of that directory has diverged. */
    public static boolean isIn(final Path directory) {
        return Files.exists(directory.resolve(NAME));
    }

    private static Difference read(final Path file) {
        try (Scanner numbers = new Scanner(file, StandardCharsets.UTF_8)) {
            return new Difference(numbers.nextInt(), numbers.nextLong(), numbers.nextLong());
        } catch (final IOException | NoSuchElementException e) {
            return new Difference(0, 0, 0);              // it has diverged all the same
        }
    }

    private static void write(final Path file, final Difference where) {
        try {
            DurableFiles.publish(Files.writeString(file.resolveSibling(NAME + ".new"),
                    where.member() + " " + where.first() + " " + where.last() + "\n"), file);
        } catch (final IOException e) {
            throw new StorageException("cannot write " + file + ", which records that this member"
                    + " has diverged; check its disk, and do not start it again as it is", e);
        }
    }
}
