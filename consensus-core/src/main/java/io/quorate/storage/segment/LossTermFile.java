package io.quorate.storage.segment;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.frames.Crc32c;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the term to which the last accepted loss has moved a member; see {@link
 * io.quorate.port.VoteStore#lossTerm}.
 *
 * <p>Terms are counted in blocks of {@value #BLOCK}. The hard state is synced whenever its term
 * enters a new block, so a power failure takes back only terms of the block that is on the disk.
 * A term of any later block is therefore one that the member has never known. That block
 * follows from the date, so that a later history has higher terms than an earlier one that this
 * member never heard of. A random part gives other terms to two recoveries at the same moment.
 *
 * <p>The file is one line: the term, and a checksum of the term and the storage's identity. It lies
 * beside the hard state, where older builds neither read nor erase it.
 */
final class LossTermFile {
    static final String FILE = "loss-term";

    private static final long BLOCK = 1_000;
    /** The date has a block for each second since this one. */
    private static final Instant FIRST_DATE = Instant.parse("2026-12-01T00:00:00Z");
    /** That of 2058. Later dates count as this one, because a log holds terms below 2^40. */
    private static final long LAST_BLOCK_OF_DATE = 1_000_000_000;
    private static final int BLOCKS_TO_DRAW = 4;
    /** The end of a block is left to the entries of {@code recover --members}. */
    private static final int TERMS_TO_DRAW = 500;

    private LossTermFile() {
    }

    /** The first term of the block that holds {@code term}. */
    static long blockOf(final long term) {
        return term - term % BLOCK;
    }

    /** Draws a term in the first half of a block that is more than two above {@code term}. */
    static long drawAbove(final long term, final Instant now) {
        final long ofDate =
                Math.min(Duration.between(FIRST_DATE, now).toSeconds(), LAST_BLOCK_OF_DATE);
        final SecureRandom random = new SecureRandom();
        final long block = Math.max(term / BLOCK + 3, ofDate) + random.nextInt(BLOCKS_TO_DRAW);
        return block * BLOCK + random.nextInt(TERMS_TO_DRAW);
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
        final long newest = state.termAndVote.term();
        final long highest = Math.min(newest, blockOf(newest) + TERMS_TO_DRAW - 1);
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
