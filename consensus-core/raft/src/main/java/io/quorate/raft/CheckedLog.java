package io.quorate.raft;

import io.quorate.port.ForwardingLog;
import io.quorate.port.StorageException;
import org.agrona.DirectBuffer;

/**
 * The log as those read it who act on its entries: a damaged entry stops the node instead of being
 * applied.
 *
 * <p>One case is left out, so that a busy member does not compute each checksum twice. After
 * {@value #BYTES_PER_PERIOD} bytes in a period of 10 ms, entries that were appended in the same
 * period pass unchecked. Their checksums were just computed or checked, and they have not left
 * memory since.
 */
final class CheckedLog extends ForwardingLog {
    private static final long PERIOD_NS = 10_000_000;
    private static final int BYTES_PER_PERIOD = 64 << 10;

    private final RaftState state;
    private final FrameScan scan;
    private long periodNs;               // when the period began
    private long olderIndex;             // the log's last entry at that time
    private long checkedBytes;           // in this period

    CheckedLog(final RaftState state) {
        super(state.log.storage);
        this.state = state;
        scan = new FrameScan(state);
        beginPeriod();
    }

    @Override
    public long read(final long fromIndex, final long toIndex, final int maxBytes,
            final DirectBuffer view) {
        final long last;
        try {
            last = super.read(fromIndex, toIndex, maxBytes, view);
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            throw scan.findsDamage(fromIndex, Math.min(toIndex, lastIndex())) ? damaged() : e;
        }
        if (isCheckDue(fromIndex)) {
            checkedBytes += view.capacity();
            if (scan.findsDamage(view, fromIndex, last)) {
                throw damaged();
            }
        }
        return last;
    }

    private boolean isCheckDue(final long fromIndex) {
        if (state.nowNs() - periodNs >= PERIOD_NS) {
            beginPeriod();
        }
        return checkedBytes < BYTES_PER_PERIOD
                || fromIndex <= Math.max(olderIndex, state.damage.logIndex());
    }

    private void beginPeriod() {
        periodNs = state.nowNs();
        olderIndex = lastIndex();
        checkedBytes = 0;
    }

    private StorageException damaged() {
        return new StorageException("member " + state.id + " has found damage in "
                + state.damage.logFinding() + ", and stops rather than apply it; check its disk,"
                + " and let it rejoin as docs/OPERATIONS.md tells");
    }
}
