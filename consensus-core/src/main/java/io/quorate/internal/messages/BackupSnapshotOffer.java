package io.quorate.internal.messages;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/**
 * A snapshot that a member holds for a client's back-up: the answer to {@link #OPEN}.
 *
 * <p>A request of kind {@code ClientRequest.BACKUP} has one of the levels below. Its body has 16
 * bytes: a number that the client has drawn for this back-up, and a position. Each request may be
 * repeated.
 *
 * @param clusterId  the id of the member's Raft group
 * @param lastIndex  the last entry that the snapshot covers
 * @param lastTerm   the term of that entry
 * @param length     the snapshot's length in bytes
 * @param digest     the digest of its checksums
 * @param pieceBytes the length of each piece but the last
 * @param version    the member's version of Quorate
 */
public record BackupSnapshotOffer(long clusterId, long lastIndex, long lastTerm, long length,
        long digest, int pieceBytes, String version) {

    /**
     * Asks for a snapshot with all entries that are committed now. The answer is empty until there
     * is one; its index rises whenever the member has come closer.
     */
    public static final int OPEN = 0;
    /** Asks for the piece at the position. The answer is empty if the member holds no snapshot. */
    public static final int READ = 1;
    /** Lets the member drop the snapshot. */
    public static final int CLOSE = 2;
    /** The length of a request's body. */
    public static final int REQUEST_LENGTH = 2 * Long.BYTES;

    private static final int VERSION = 44;

    /** Encodes the body of a request from {@code number} and {@code position}. */
    public static byte[] request(final long number, final long position) {
        return ByteBuffer.allocate(REQUEST_LENGTH).order(LITTLE_ENDIAN).putLong(number)
                .putLong(position).array();
    }

    /** Encodes this offer's fields in their declared order. */
    public byte[] encode() {
        final byte[] text = version.getBytes(UTF_8);
        return ByteBuffer.allocate(VERSION + text.length).order(LITTLE_ENDIAN).putLong(clusterId)
                .putLong(lastIndex).putLong(lastTerm).putLong(length).putLong(digest)
                .putInt(pieceBytes).put(text).array();
    }

    /** Decodes what {@link #encode} has written. */
    public static BackupSnapshotOffer decode(final byte[] bytes) {
        final ByteBuffer fields = ByteBuffer.wrap(bytes).order(LITTLE_ENDIAN);
        return new BackupSnapshotOffer(fields.getLong(), fields.getLong(), fields.getLong(),
                fields.getLong(), fields.getLong(), fields.getInt(),
                new String(bytes, VERSION, bytes.length - VERSION, UTF_8));
    }
}
