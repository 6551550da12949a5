package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.internal.disk.TermAndVote;
import io.quorate.internal.frames.Crc32c;
import io.quorate.port.Durability;
import java.nio.ByteBuffer;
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
 * after a clean stop the log ends with {@code end index}, and after a stop during a sync it reaches
 * at least that far. {@code holder} is the member whose log this one has heard of while it had
 * none; builds that do not know the field keep it as it is.
 *
 * <p>{@code highest} is the highest number of a segment that was ever written to; it never falls.
 *
 * <p>Version 3 ends before {@code newest}, versions 4 and 5 before {@code highest}; the fields
 * after the end count as 0. Versions from 5 on mark a directory that may hold the formats of an
 * upgraded cluster, so that older builds refuse it. Version 6 stands for wire version 5, version 7
 * for wire version 6, and so on: raise {@link #NEWEST_VERSION} to add one.
 *
 * <p>A change is written only if {@code sequence} has risen, which the methods see to. Not thread
 * safe.
 */
final class HardState {
    /** Length of the whole record, in bytes. */
    static final int LENGTH = 140;
    /** Length of the longest storage name. */
    static final int MAX_NAME_LENGTH = 16;
    /** The version of this record that is written until the cluster is upgraded. */
    static final int VERSION = 4;
    /** The version that is written from the first upgrade on. */
    static final int UPGRADED_VERSION = 6;
    /** The newest version that is read and written. */
    static final int NEWEST_VERSION = 9;
    /** The newest version of the segment format; see {@link Batch}. */
    static final int LOG_VERSION = 2;
    /** The {@link #repairedHistory} of a member that is not being repaired. */
    static final int NO_REPAIR = -1;

    /** How a run ended. The ordinal is stored. */
    enum Stop {
        /** Still running, or killed. */
        NONE,
        /** Stopped during a sync, or a sync failed: the page cache may mark lost bytes as clean. */
        SYNCING,
        /** Closed cleanly; everything is on the disk. */
        CLEAN
    }

    private static final int OLDEST_VERSION = 3;
    private static final int OLDEST_LENGTH = 104;
    private static final long MAGIC = 0x45_54_41_52_4F_55_51L;      // "QUORATE"
    private static final int VERSION_SHIFT = 56;
    private static final int CRC = 8;
    private static final int FIELDS = 12;
    private static final Stop[] STOPS = Stop.values();

    final TermAndVote termAndVote = new TermAndVote();
    /** The version in which the record is written next. */
    int version = VERSION;
    int memberId;
    long sequence;
    long clusterId;
    long identity;
    int incarnation;
    boolean usedPageCache;
    UUID bootId = HostBootId.UNKNOWN;
    /** The mount of the last run. {@link HardStateSlots} stores it behind the record. */
    long mountId = MountId.UNKNOWN;
    int newestSegment;
    int syncedSegment;
    long keptIndex;
    long endIndex;
    /** The term of entry {@link #endIndex} during a sync; 0 if unknown. Stored like the mount. */
    long endTerm;
    /** Whether the last run has maintained a {@link LogEndFile}. Stored like the mount. */
    boolean hasEndFile;
    /** See {@link io.quorate.port.VoteStore#isEndInDoubt}. Stored like the mount. */
    boolean isEndInDoubt;
    /** The number in the file {@code repairing}, or {@link #NO_REPAIR}. Stored like the mount. */
    int repairedHistory = NO_REPAIR;
    /** The number in the {@link LossTermFile}; 0 if it is not known. Stored like the mount. */
    long lossTerm;
    Stop stop = Stop.NONE;
    int logHolder;
    private int logVersion;
    private int highestSegment;
    private final byte[] name = new byte[MAX_NAME_LENGTH];
    private final ByteBuffer bytes = ByteBuffer.allocate(LENGTH).order(LITTLE_ENDIAN);
    private final UnsafeBuffer record = new UnsafeBuffer(bytes);

    /**
     * Reads the slot at {@code at} of a file.
     *
     * @return null if the slot is not whole, or of a version that this build cannot read
     */
    static HardState read(final DirectBuffer file, final int at) {
        final int version = version(file, at);
        if (version < OLDEST_VERSION || version > NEWEST_VERSION) {
            return null;
        }
        final HardState state = new HardState();
        state.record.putBytes(0, file, at, lengthOf(version));
        if (state.bytes.getInt(CRC) != checksum(state.record, version)) {
            return null;
        }
        state.version = version > VERSION ? Math.max(version, UPGRADED_VERSION) : VERSION;
        state.decodeFields();
        return state;
    }

    private void decodeFields() {
        memberId = bytes.position(FIELDS).getInt();
        sequence = bytes.getLong();
        clusterId = bytes.getLong();
        identity = bytes.getLong();
        incarnation = bytes.getInt();
        final int votedFor = bytes.getInt();
        termAndVote.replace(bytes.getLong(), votedFor, bytes.getLong());
        usedPageCache = bytes.getInt() != 0;
        logVersion = bytes.getInt();
        bootId = new UUID(bytes.getLong(), bytes.getLong());
        bytes.get(name);
        newestSegment = bytes.getInt();
        syncedSegment = bytes.getInt();
        keptIndex = bytes.getLong();
        endIndex = bytes.getLong();
        final int stopCode = bytes.getInt();
        stop = stopCode >= 0 && stopCode < STOPS.length ? STOPS[stopCode] : Stop.NONE;
        logHolder = bytes.getInt();
        highestSegment = bytes.getInt();
    }

    /** Returns the record, which is valid until the next call. Allocates nothing. */
    @SuppressWarnings("EnumOrdinal")
    DirectBuffer encode() {
        bytes.position(FIELDS).putInt(memberId).putLong(sequence).putLong(clusterId)
                .putLong(identity).putInt(incarnation).putInt(termAndVote.votedFor())
                .putLong(termAndVote.term()).putLong(termAndVote.promiseNs())
                .putInt(usedPageCache ? 1 : 0).putInt(logVersion)
                .putLong(bootId.getMostSignificantBits()).putLong(bootId.getLeastSignificantBits())
                .put(name).putInt(newestSegment).putInt(syncedSegment).putLong(keptIndex)
                .putLong(endIndex).putInt(stop.ordinal()).putInt(logHolder).putInt(highestSegment);
        bytes.putLong(0, (long) version << VERSION_SHIFT | MAGIC)
                .putInt(CRC, checksum(record, version));
        return record;
    }

    /** The length of a record of that version, in bytes. */
    static int lengthOf(final int version) {
        return version == OLDEST_VERSION ? OLDEST_LENGTH
                : version < UPGRADED_VERSION ? LENGTH - Integer.BYTES : LENGTH;
    }

    /**
     * Computes a record's checksum. The version field is not among the bytes that it covers, so the
     * result is changed in a different way for each version of the same length.
     */
    static int checksum(final DirectBuffer record, final int version) {
        final int crc = Crc32c.of(record, FIELDS, lengthOf(version) - FIELDS);
        return version > VERSION ? ~crc ^ Math.max(0, version - UPGRADED_VERSION) : crc;
    }

    /** The wire version that this record is marked with; 0 before the first upgrade. */
    int markedWireVersion() {
        return version < UPGRADED_VERSION ? 0 : version - 1;
    }

    /**
     * Returns the version that only builds read which know that wire version.
     *
     * @throws IllegalArgumentException if this build has no such version
     */
    static int versionFor(final int wireVersion) {
        final int version = wireVersion + 1;
        if (version < UPGRADED_VERSION || version > NEWEST_VERSION) {
            throw new IllegalArgumentException("the hard state has marks for wire versions "
                    + (UPGRADED_VERSION - 1) + " to " + (NEWEST_VERSION - 1) + ", not for "
                    + wireVersion);
        }
        return version;
    }

    /** The version of a slot; -1 if no hard state was ever written there. */
    static int version(final DirectBuffer file, final int at) {
        final long magic = file.getLong(at, LITTLE_ENDIAN);
        return (magic & (1L << VERSION_SHIFT) - 1) == MAGIC ? (int) (magic >>> VERSION_SHIFT) : -1;
    }

    /** Whether the slot's format version is too old for this build to read. */
    static boolean isOutdated(final DirectBuffer file, final int at) {
        final int version = version(file, at);
        return version >= 0 && version < OLDEST_VERSION;
    }

    /** Returns a copy, which later changes leave as it is. */
    HardState copy() {
        final HardState copy = read(encode(), 0);
        copy.mountId = mountId;
        copy.endTerm = endTerm;
        return copy;
    }

    /**
     * Permanently raises the version of the hard state, so that old builds refuse the file. Also
     * raises the log's format version to {@code newLogVersion}.
     */
    void setUpgraded(final int newVersion, final int newLogVersion) {
        version = Math.max(newVersion, version);
        logVersion = Math.max(newLogVersion, logVersion());
        sequence++;
    }

    /** Sets the owner of new storage. */
    void setOwner(final long cluster, final int member, final long storageIdentity,
            final String storageName) {
        clusterId = cluster;
        memberId = member;
        identity = storageIdentity;
        ByteBuffer.wrap(name).put(storageName.getBytes(US_ASCII));
    }

    /**
     * Starts a new run: raises the incarnation by 1 and clears the mark of how the last run ended.
     */
    void countOpening(final Durability durability, final PageCacheId cache) {
        incarnation++;
        usedPageCache = durability == Durability.PAGE_CACHE;
        bootId = cache.boot();
        mountId = cache.mount();
        logVersion = logVersion();
        hasEndFile = true;
        setStop(Stop.NONE, endIndex);
    }

    /** Records how far the log goes. */
    void setLogEnd(final int newest, final int synced, final long kept) {
        noteSegment(newest);
        newestSegment = newest;
        syncedSegment = synced;
        keptIndex = kept;
        sequence++;
    }

    /** Records that a segment {@code number} has existed. This is written with the next change. */
    void noteSegment(final int number) {
        highestSegment = Math.max(number, highestSegment());
    }

    /** Records how the run ended, and with which entry. */
    void setStop(final Stop how, final long lastIndex) {
        stop = how;
        endIndex = lastIndex;
        endTerm = 0;
        sequence++;
    }

    /** Records that the log is being synced up to that entry. */
    void setSyncing(final long lastIndex, final long lastTerm) {
        setStop(Stop.SYNCING, lastIndex);
        endTerm = lastTerm;
    }

    /** Records term, vote and lease promise, if {@link TermAndVote#replace} accepts them. */
    void setTermAndVote(final long term, final int votedFor, final long promiseNs) {
        termAndVote.replace(term, votedFor, promiseNs);
        sequence++;
    }

    /** Records what the log may lack. */
    void setRepair(final int history, final boolean isInDoubt) {
        repairedHistory = history;
        isEndInDoubt = isInDoubt;
        sequence++;
    }

    /** Records which member is known to have a log; 0 for none. */
    void setLogHolder(final int member) {
        logHolder = member;
        sequence++;
    }

    String storageName() {
        return new String(name, US_ASCII).trim();      // trim() removes the NULs, too
    }

    /** The version of the segment format; 1 if it was not recorded yet. */
    int logVersion() {
        return Math.max(1, logVersion);
    }

    int highestSegment() {
        return Math.max(newestSegment, highestSegment);
    }
}
