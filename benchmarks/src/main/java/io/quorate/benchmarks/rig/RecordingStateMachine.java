package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A state machine that records what one member applied, across restarts: for each index the
 * command's number, and a hash of everything up to there. Equal hashes at one index mean equal
 * histories.
 *
 * <p>A restarted member applies its log again; each command must be the same as before. The last
 * {@value #REMEMBERED} indexes are kept. The member's thread writes; other threads may read up to
 * an index that the member has published as applied.
 */
public final class RecordingStateMachine implements StateMachine {
    static final int REMEMBERED = 1 << 20;
    private static final int MASK = REMEMBERED - 1;
    private static final long NO_COMMAND = -1;
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final int member;
    private final long[] commands = new long[REMEMBERED];
    private final long[] histories = new long[REMEMBERED];
    private long lastIndex;
    private long applied;
    private long history = MULTIPLIER;
    private long knownFrom;                              // earlier entries came with a snapshot

    RecordingStateMachine(final int member) {
        this.member = member;
        histories[0] = history;
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        final long number = command.getLong(offset);
        if (index <= lastIndex) {
            requireSame(index, number);
            return 0;
        }
        for (long gap = lastIndex + 1; gap < index; gap++) {     // entries of the log's own
            note(gap, NO_COMMAND);
        }
        history = (history ^ number ^ (long) length << 32) * MULTIPLIER + index;
        note(index, number);
        lastIndex = index;
        applied++;
        return 0;
    }

    /** Answers every query with nothing, so that a read costs only its transport. */
    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        return 0;
    }

    private void note(final long index, final long number) {
        commands[(int) index & MASK] = number;
        histories[(int) index & MASK] = history;
    }

    private void requireSame(final long index, final long number) {
        if (remembers(index) && commands[(int) index & MASK] != number) {
            throw new SafetyViolation("member " + member + " restarted and applied command "
                    + number + " at index " + index + ", where it had applied command "
                    + commands[(int) index & MASK] + " before");
        }
    }

    /** Whether the command at that index is known: it is recent, and came in no snapshot. */
    boolean remembers(final long index) {
        return index > lastIndex - REMEMBERED && index >= knownFrom && index <= lastIndex;
    }

    /** A snapshot brings the hash at its last index, though not the command there. */
    private boolean hasHashAt(final long index) {
        return index > lastIndex - REMEMBERED && index >= knownFrom - 1;
    }

    @Override
    public SnapshotView snapshot() {
        return SnapshotView.of(encode());
    }

    @Override
    public void beginRestore() {
        // the record outlives a restart, so that what is applied again can be compared with it
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        if (record.getLong(offset) > lastIndex) {
            restore(record, offset);
        }
    }

    /** Encodes the state for a snapshot. */
    UnsafeBuffer encode() {
        final UnsafeBuffer state = new UnsafeBuffer(new byte[3 * Long.BYTES]);
        state.putLong(0, lastIndex);
        state.putLong(8, applied);
        state.putLong(16, history);
        return state;
    }

    /** Restores the state from a snapshot. */
    void restore(final DirectBuffer state, final int offset) {
        lastIndex = state.getLong(offset);
        applied = state.getLong(offset + 8);
        history = state.getLong(offset + 16);
        histories[(int) lastIndex & MASK] = history;
        commands[(int) lastIndex & MASK] = NO_COMMAND;
        knownFrom = lastIndex + 1;
    }

    /** How many commands were applied; one that is applied again after a restart counts once. */
    public long applied() {
        return applied;
    }

    long lastIndex() {
        return lastIndex;
    }

    /**
     * Checks that the member applied command {@code number} at {@code index}, as the client was
     * told. If it no longer {@link #remembers} that index, checks only that it has got that far.
     *
     * @throws SafetyViolation if it applied another command there, or none
     */
    void requireHolds(final long index, final long number) {
        if (index > lastIndex) {
            throw new SafetyViolation("lost: command " + number + " was acknowledged at index "
                    + index + ", but member " + member + " has only applied up to index "
                    + lastIndex);
        }
        if (remembers(index) && commands[(int) index & MASK] != number) {
            throw new SafetyViolation("lost: command " + number + " was acknowledged at index "
                    + index + ", but member " + member + " has applied command "
                    + commands[(int) index & MASK] + " there");
        }
    }

    /**
     * Checks that both members applied the same commands, up to an index that both have published.
     *
     * @throws SafetyViolation if they did not
     */
    void requireAgrees(final RecordingStateMachine other, final long upTo) {
        final long common = Math.min(upTo, Math.min(lastIndex, other.lastIndex));
        if (hasHashAt(common) && other.hasHashAt(common)
                && histories[(int) common & MASK] != other.histories[(int) common & MASK]) {
            throw new SafetyViolation("members " + member + " and " + other.member
                    + " applied different commands up to index " + common);
        }
    }
}
