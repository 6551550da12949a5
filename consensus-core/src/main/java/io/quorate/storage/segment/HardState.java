package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.port.Durability;
import io.quorate.storage.TermAndVote;
import io.quorate.wire.Crc32c;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The content of the hard state file: the owner of the storage, the member's term and vote, and how
 * far the log goes.
 * <pre>
 *  0                8        12       16               24               32
 *  +----------------+--------+--------+----------------+----------------+
 *  | magic, version | crc32c | member |    sequence    |   cluster id   |
 *  +----------------+--------+--------+----------------+----------------+
 *  |    identity    |incarn. |votedFor|      term      |   promise ns   |
 *  +----------------+--------+--------+----------------+----------------+
 *  | pages? | log v.|     boot id of the host         |  storage name  |
 *  +----------------+---------------------------------+----------------+
 *  |     (name)     | newest | synced |   kept index   |    end index   |
 *  +----------------+--------+--------+----------------+----------------+
 *  |  stop  |holder |highest|
 *  +----------------+--------+
 *  128              136      140
 * </pre>
 * {@code crc32c} covers everything after it. {@code sequence} rises with each change. {@code
 * pages?} is 1 if the last run used {@code durability = page-cache}, and {@code boot id} is the
 * boot of the host in which it ran. {@code log v.} is the version of the segment format. The
 * storage name is that of the storage that created the log.
 *
 * <p>{@code newest} is the number of the newest segment that must exist. {@code synced} is that of
 * the last segment that is on the disk, with all before it. The log reaches at least {@code kept
 * index}: entries up to there are committed and durable. {@code stop} tells how the last run ended;
 * after a clean stop the log ends with {@code end index}. {@code holder} is the member whose log
 * this one has heard of while it had none; builds that do not know the field keep it as it is.
 *
 * <p>{@code highest} is the highest number of a segment that was ever written to; it never falls.
 *
 * <p>Version 3 ends before {@code newest}, versions 4 and 5 before {@code highest}; the fields
 * after the end count as 0. Versions 5 and 6 mark a directory that may hold the formats of an
 * upgraded cluster, so that old builds refuse it. A flyweight with a buffer of its own; not thread
 * safe.
 */
final class HardState {
    /** Length of the whole record, in bytes. */
    static final int LENGTH = 140;
    /** Length of the longest storage name. */
    static final int MAX_NAME_LENGTH = 16;
    /** The version of this record that is written until the cluster is upgraded. */
    static final int VERSION = 4;
    /** The version that is written from then on, and the newest that is read. */
    static final int UPGRADED_VERSION = 6;
    /** The newest version of the segment format; see {@link Batch}. */
    static final int LOG_VERSION = 2;

    /** How a run ended. */
    enum Stop {
        /** Still running, or killed. */
        NONE(0),
        /** Stopped during a sync, or a sync failed: the page cache may mark lost bytes as clean. */
        SYNCING(1),
        /** Closed cleanly; everything is on the disk. */
        CLEAN(2);

        private final int code;

        Stop(final int code) {
            this.code = code;
        }

        private static Stop ofCode(final int code) {
            return code == CLEAN.code ? CLEAN : code == SYNCING.code ? SYNCING : NONE;
        }
    }

    private static final int OLDEST_VERSION = 3;
    private static final long MAGIC = 0x45_54_41_52_4F_55_51L;      // "QUORATE"
    private static final int VERSION_SHIFT = 56;
    private static final int CRC = 8;
    private static final int MEMBER = 12;
    private static final int SEQUENCE = 16;
    private static final int CLUSTER_ID = 24;
    private static final int IDENTITY = 32;
    private static final int INCARNATION = 40;
    private static final int VOTED_FOR = 44;
    private static final int TERM = 48;
    private static final int PROMISE_NS = 56;
    private static final int IS_PAGE_CACHE = 64;
    private static final int LOG_FORMAT = 68;
    private static final int BOOT_ID = 72;
    private static final int NAME = 88;
    private static final int NEWEST_SEGMENT = 104;
    private static final int SYNCED_SEGMENT = 108;
    private static final int KEPT_INDEX = 112;
    private static final int END_INDEX = 120;
    private static final int STOP = 128;
    private static final int LOG_HOLDER = 132;
    private static final int HIGHEST_SEGMENT = 136;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);

    /**
     * Reads the slot at {@code at} of the file into this hard state; false if the slot is not
     * valid.
     *
     * @return false if the slot is not whole, or of a version that this build cannot read
     */
    boolean read(final DirectBuffer file, final int at) {
        final int version = version(file, at);
        if (version < OLDEST_VERSION || version > UPGRADED_VERSION) {
            return false;
        }
        final int length = lengthOf(version);
        buffer.setMemory(0, LENGTH, (byte) 0);
        buffer.putBytes(0, file, at, length);
        return buffer.getInt(CRC, LITTLE_ENDIAN) == checksum(length);
    }

    /** The length of a record of that version, in bytes. */
    static int lengthOf(final int version) {
        return version == OLDEST_VERSION ? NEWEST_SEGMENT
                : version < UPGRADED_VERSION ? HIGHEST_SEGMENT : LENGTH;
    }

    /**
     * Computes the checksum of a record. It is inverted for upgraded versions, because the version
     * itself lies outside the checksum's range.
     */
    private int checksum(final int length) {
        final int crc = Crc32c.of(buffer, MEMBER, length - MEMBER);
        return isUpgraded() ? ~crc : crc;
    }

    /** The version of a slot; -1 if no hard state was ever written there. */
    static int version(final DirectBuffer file, final int at) {
        final long magic = file.getLong(at, LITTLE_ENDIAN);
        return (magic & (1L << VERSION_SHIFT) - 1) == MAGIC ? (int) (magic >>> VERSION_SHIFT) : -1;
    }

    /** Whether the slot has a version that was never released and that no build reads any more. */
    static boolean isOutdated(final DirectBuffer file, final int at) {
        final int version = version(file, at);
        return version >= 0 && version < OLDEST_VERSION;
    }

    /** Copies another hard state. */
    void set(final HardState other) {
        buffer.putBytes(0, other.buffer, 0, LENGTH);
    }

    /**
     * Writes version and checksum into the record, and returns its bytes.
     *
     * @return the first {@link #LENGTH} bytes are ready to be written
     */
    DirectBuffer seal() {
        final int version = isUpgraded() ? UPGRADED_VERSION : VERSION;
        putVersion(version);
        buffer.putInt(CRC, checksum(lengthOf(version)), LITTLE_ENDIAN);
        return buffer;
    }

    private void putVersion(final int version) {
        buffer.putLong(0, (long) version << VERSION_SHIFT | MAGIC, LITTLE_ENDIAN);
    }

    /**
     * Permanently raises the version of the hard state, so that old builds refuse the file. Also
     * raises the log's format version to {@code logVersion}.
     */
    void setUpgraded(final int logVersion) {
        putVersion(UPGRADED_VERSION);
        buffer.putInt(LOG_FORMAT, Math.max(logVersion, logVersion()), LITTLE_ENDIAN);
        buffer.putLong(SEQUENCE, sequence() + 1, LITTLE_ENDIAN);
    }

    boolean isUpgraded() {
        return version(buffer, 0) > VERSION;
    }

    /** Sets the owner of new storage. */
    void setOwner(final long clusterId, final int memberId, final long identity,
            final String storageName) {
        buffer.putLong(CLUSTER_ID, clusterId, LITTLE_ENDIAN);
        buffer.putInt(MEMBER, memberId, LITTLE_ENDIAN);
        buffer.putLong(IDENTITY, identity, LITTLE_ENDIAN);
        buffer.putBytes(NAME, storageName.getBytes(US_ASCII));
    }

    /**
     * Starts a new run: raises the incarnation by 1 and clears the mark of how the last run ended.
     */
    void countOpening(final Durability durability, final UUID bootId) {
        buffer.putInt(INCARNATION, incarnation() + 1, LITTLE_ENDIAN);
        buffer.putInt(IS_PAGE_CACHE, durability == Durability.PAGE_CACHE ? 1 : 0, LITTLE_ENDIAN);
        buffer.putLong(BOOT_ID, bootId.getMostSignificantBits(), LITTLE_ENDIAN);
        buffer.putLong(BOOT_ID + 8, bootId.getLeastSignificantBits(), LITTLE_ENDIAN);
        buffer.putInt(LOG_FORMAT, logVersion(), LITTLE_ENDIAN);
        buffer.putInt(STOP, Stop.NONE.code, LITTLE_ENDIAN);
        buffer.putLong(SEQUENCE, sequence() + 1, LITTLE_ENDIAN);
    }

    /** Records how far the log goes. */
    void setLogEnd(final int newestSegment, final int syncedSegment, final long keptIndex) {
        noteSegment(newestSegment);
        buffer.putInt(NEWEST_SEGMENT, newestSegment, LITTLE_ENDIAN);
        buffer.putInt(SYNCED_SEGMENT, syncedSegment, LITTLE_ENDIAN);
        buffer.putLong(KEPT_INDEX, keptIndex, LITTLE_ENDIAN);
        buffer.putLong(SEQUENCE, sequence() + 1, LITTLE_ENDIAN);
    }

    /** Records that a segment {@code number} has existed. This is written with the next change. */
    void noteSegment(final int number) {
        buffer.putInt(HIGHEST_SEGMENT, Math.max(number, highestSegment()), LITTLE_ENDIAN);
    }

    /** Records how the run ended; {@code endIndex} matters only after a clean stop. */
    void setStop(final Stop stop, final long endIndex) {
        buffer.putInt(STOP, stop.code, LITTLE_ENDIAN);
        buffer.putLong(END_INDEX, endIndex, LITTLE_ENDIAN);
        buffer.putLong(SEQUENCE, sequence() + 1, LITTLE_ENDIAN);
    }

    /** Records term, vote and lease promise. */
    void setTermAndVote(final TermAndVote termAndVote) {
        buffer.putLong(TERM, termAndVote.term(), LITTLE_ENDIAN);
        buffer.putInt(VOTED_FOR, termAndVote.votedFor(), LITTLE_ENDIAN);
        buffer.putLong(PROMISE_NS, termAndVote.promiseNs(), LITTLE_ENDIAN);
        buffer.putLong(SEQUENCE, sequence() + 1, LITTLE_ENDIAN);
    }

    /** Records which member is known to have a log; 0 for none. */
    void setLogHolder(final int memberId) {
        buffer.putInt(LOG_HOLDER, memberId, LITTLE_ENDIAN);
        buffer.putLong(SEQUENCE, sequence() + 1, LITTLE_ENDIAN);
    }

    int logHolder() {
        return buffer.getInt(LOG_HOLDER, LITTLE_ENDIAN);
    }

    long sequence() {
        return buffer.getLong(SEQUENCE, LITTLE_ENDIAN);
    }

    long clusterId() {
        return buffer.getLong(CLUSTER_ID, LITTLE_ENDIAN);
    }

    int memberId() {
        return buffer.getInt(MEMBER, LITTLE_ENDIAN);
    }

    long identity() {
        return buffer.getLong(IDENTITY, LITTLE_ENDIAN);
    }

    int incarnation() {
        return buffer.getInt(INCARNATION, LITTLE_ENDIAN);
    }

    long term() {
        return buffer.getLong(TERM, LITTLE_ENDIAN);
    }

    int votedFor() {
        return buffer.getInt(VOTED_FOR, LITTLE_ENDIAN);
    }

    long promiseNs() {
        return buffer.getLong(PROMISE_NS, LITTLE_ENDIAN);
    }

    boolean usedPageCache() {
        return buffer.getInt(IS_PAGE_CACHE, LITTLE_ENDIAN) != 0;
    }

    UUID bootId() {
        return new UUID(buffer.getLong(BOOT_ID, LITTLE_ENDIAN),
                buffer.getLong(BOOT_ID + 8, LITTLE_ENDIAN));
    }

    String storageName() {
        final byte[] name = new byte[MAX_NAME_LENGTH];
        buffer.getBytes(NAME, name);
        return new String(name, US_ASCII).trim();      // trim() removes the NULs, too
    }

    /** The version of the segment format; 1 if it was not recorded yet. */
    int logVersion() {
        return Math.max(1, buffer.getInt(LOG_FORMAT, LITTLE_ENDIAN));
    }

    int newestSegment() {
        return buffer.getInt(NEWEST_SEGMENT, LITTLE_ENDIAN);
    }

    int highestSegment() {
        return Math.max(newestSegment(), buffer.getInt(HIGHEST_SEGMENT, LITTLE_ENDIAN));
    }

    int syncedSegment() {
        return buffer.getInt(SYNCED_SEGMENT, LITTLE_ENDIAN);
    }

    long keptIndex() {
        return buffer.getLong(KEPT_INDEX, LITTLE_ENDIAN);
    }

    long endIndex() {
        return buffer.getLong(END_INDEX, LITTLE_ENDIAN);
    }

    Stop stop() {
        return Stop.ofCode(buffer.getInt(STOP, LITTLE_ENDIAN));
    }
}
