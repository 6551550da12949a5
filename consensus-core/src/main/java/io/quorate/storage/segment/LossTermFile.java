package io.quorate.storage.segment;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.storage.Disk;
import io.quorate.wire.Crc32c;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the term to which the last accepted loss has moved a member; see {@link
 * io.quorate.port.VoteStore#lossTerm}.
 *
 * <p>Terms are counted in blocks of {@value #BLOCK}. The hard state is synced whenever its term
 * enters a new block, so a power failure takes back only terms of the block that is on the disk.
 * The first term of any later block is therefore one that the member has never known. That block
 * is drawn at random, so that two recoveries from the same state begin histories of other terms.
 *
 * <p>The file is one line: the term, and a checksum of the term and the storage's identity. It lies
 * beside the hard state, where older builds neither read nor erase it.
 */
final class LossTermFile {
    static final String FILE = "loss-term";

    private static final long BLOCK = 1_000;
    private static final int BLOCKS_TO_DRAW = 1_000_000;

    private LossTermFile() {
    }

    /** The first term of the block that holds {@code term}. */
    static long blockOf(final long term) {
        return term - term % BLOCK;
    }

    /** Draws the first term of a block that is more than two whole blocks above {@code term}. */
    static long drawAbove(final long term) {
        return Math.addExact(blockOf(term),
                BLOCK * (3 + new SecureRandom().nextInt(BLOCKS_TO_DRAW)));
    }

    /** Replaces the file, atomically and durably. */
    static void write(final Path hardState, final long identity, final long term)
            throws IOException {
        Disk.replace(hardState.resolveSibling(FILE), US_ASCII.encode(line(identity, term)));
    }

    /**
     * Returns the stored term, or 0 if there is no file. If the file is damaged, it returns the
     * highest term that the file can have held.
     */
    static long read(final Path hardState, final HardState state) throws IOException {
        final Path file = hardState.resolveSibling(FILE);
        final String line;
        try {
            line = new String(Files.readAllBytes(file), US_ASCII);
        } catch (final NoSuchFileException e) {
            return 0;
        }
        final long term = line.matches("\\d{1,18} \\w+\n")
                ? Long.parseLong(line.substring(0, line.indexOf(' '))) : 0;
        if (line.equals(line(state.identity, term))) {
            return term;
        }
        final long highest = blockOf(state.termAndVote.term());
        StorageLogger.warn(file + " is damaged, so this member assumes that it last accepted a loss"
                + " in term " + highest + "; check the disk");
        return highest;
    }

    private static String line(final long identity, final long term) {
        final byte[] covered = (identity + " " + term).getBytes(US_ASCII);
        final int crc = Crc32c.of(new UnsafeBuffer(covered), 0, covered.length);
        return term + " " + Integer.toHexString(crc) + "\n";
    }
}
