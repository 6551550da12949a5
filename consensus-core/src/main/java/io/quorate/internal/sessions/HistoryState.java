package io.quorate.internal.sessions;

import static io.quorate.internal.frames.Hashes.mix;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.abilities.HistoryAwareStateMachine;
import io.quorate.session.SessionLimits;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The replicated facts about the present history. It begins in two steps: a forced configuration
 * gives it an id, and the leader's next date entry relates it to the clocks. Its item in a
 * snapshot, which exists only once a new history has begun:
 * <pre>
 *  0        8        16         24        32         40            48            56
 *  +--------+--------+----------+---------+----------+-------------+-------------+
 *  |20, kind|   id   | floorMs  | leadMs  | datedMs  | lockWaitMs  | floorLeadMs |
 *  +--------+--------+----------+---------+----------+-------------+-------------+
 * </pre>
 */
public final class HistoryState implements HistoryAwareStateMachine.History {
    /** The wire version from which a new history ends sessions and has an id. */
    public static final int FIRST_VERSION = 6;

    static final int KIND = 20;
    static final int ITEM_LENGTH = 56;
    private static final long ID_MIN = 1L << 61;         // above every log index
    private static final long UNDATED = Long.MIN_VALUE;

    private final LongSupplier nowMs;
    private final long ownLockTimeoutMsMax;
    private long id;
    private long floorMs;
    private long leadMs;
    private long floorLeadMs;
    private long datedMs;                                // the stamp of its first date entry
    private long lockWaitMs;

    HistoryState(final LongSupplier nowMs, final long ownLockTimeoutMsMax) {
        this.nowMs = nowMs;
        this.ownLockTimeoutMsMax = ownLockTimeoutMsMax;
    }

    /**
     * Returns the id of the history that begins with an entry. A recovery draws its terms at
     * random, and a restored cluster has another identity, so no two histories share all three.
     */
    public static long idOf(final long clusterIdentity, final long term, final long index) {
        return ID_MIN | mix(mix(mix(clusterIdentity) + term) + index) >>> 3;
    }

    void begin(final long newId, final long newFloorMs) {
        id = newId;
        floorMs = Math.max(floorMs, newFloorMs);
        datedMs = UNDATED;
    }

    /** Whether a new history has begun and still waits for {@link #onDate}. */
    public boolean isUndated() {
        return datedMs == UNDATED;
    }

    /**
     * Completes the beginning of a history.
     *
     * @param dateMs     the log's date now
     * @param lostDateMs the latest date that the lost history can have reached
     * @param waitMs     the leader's {@code locks.max-timeout}
     */
    public void onDate(final long dateMs, final long lostDateMs, final long waitMs) {
        leadMs += Math.max(0, lostDateMs - dateMs);
        floorLeadMs = floorMs == 0 ? floorLeadMs : Math.max(floorLeadMs, floorMs - dateMs - leadMs);
        floorMs = 0;
        datedMs = nowMs.getAsLong();
        lockWaitMs = waitMs;
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public long leadMs() {
        return leadMs;
    }

    @Override
    public long floorLeadMs() {
        return floorLeadMs;
    }

    @Override
    public long ageMs() {
        return isUndated() ? 0 : nowMs.getAsLong() - datedMs;
    }

    @Override
    public long lockWaitMs() {
        return isUndated() ? SessionLimits.LOCK_TIMEOUT_MS_USUAL : lockWaitMs;
    }

    @Override
    public long ownLockTimeoutMsMax() {
        return ownLockTimeoutMsMax;
    }

    void clear() {
        id = 0;
        floorMs = 0;
        leadMs = 0;
        floorLeadMs = 0;
        datedMs = 0;
        lockWaitMs = 0;
    }

    /** Writes the item, if there is one; returns where the next one begins. */
    int write(final MutableDirectBuffer out, final int at) {
        if (id == 0) {
            return at;
        }
        out.putLong(at, KIND, LITTLE_ENDIAN);
        out.putLong(at + 8, id, LITTLE_ENDIAN);
        out.putLong(at + 16, floorMs, LITTLE_ENDIAN);
        out.putLong(at + 24, leadMs, LITTLE_ENDIAN);
        out.putLong(at + 32, datedMs, LITTLE_ENDIAN);
        out.putLong(at + 40, lockWaitMs, LITTLE_ENDIAN);
        out.putLong(at + 48, floorLeadMs, LITTLE_ENDIAN);
        return at + ITEM_LENGTH;
    }

    void read(final DirectBuffer in, final int at) {
        id = in.getLong(at + 8, LITTLE_ENDIAN);
        floorMs = in.getLong(at + 16, LITTLE_ENDIAN);
        leadMs = in.getLong(at + 24, LITTLE_ENDIAN);
        datedMs = in.getLong(at + 32, LITTLE_ENDIAN);
        lockWaitMs = in.getLong(at + 40, LITTLE_ENDIAN);
        floorLeadMs = in.getLong(at + 48, LITTLE_ENDIAN);
    }
}
