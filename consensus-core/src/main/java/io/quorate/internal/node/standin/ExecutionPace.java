package io.quorate.internal.node.standin;

import io.quorate.node.Overload;
import java.util.concurrent.TimeUnit;

/**
 * Estimates how many entries the state machine applies within {@link Overload#BACKLOG_SECONDS},
 * from its latest batches. The two longest are left out, so that neither a pause of the JVM nor a
 * single long command makes a leader refuse anything.
 */
public final class ExecutionPace {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(Overload.BACKLOG_SECONDS);
    private static final long QUICK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int BATCHES = 8;

    private final long[] tookNs = new long[BATCHES];
    private final long[] entries = new long[BATCHES];
    private int next;
    private int quickInRow = BATCHES;
    private long bearable = Long.MAX_VALUE;

    public void onBatch(final long count, final long ns) {
        final boolean isQuick = ns < QUICK_NS;
        if (isQuick && quickInRow == BATCHES) {
            return;
        }
        quickInRow = isQuick ? quickInRow + 1 : 0;
        tookNs[next] = isQuick ? 0 : ns;
        entries[next] = count;
        next = (next + 1) % BATCHES;
        estimate();
    }

    private void estimate() {
        final int longest = longestBut(-1);
        final int second = longestBut(longest);
        long sumNs = 0;
        long count = 0;
        for (int i = 0; i < BATCHES; i++) {
            if (i != longest && i != second) {
                sumNs += tookNs[i];
                count += entries[i];
            }
        }
        bearable = sumNs == 0 ? Long.MAX_VALUE : Math.max(1, LIMIT_NS * count / sumNs);
    }

    private int longestBut(final int excluded) {
        int longest = excluded == 0 ? 1 : 0;
        for (int i = 0; i < BATCHES; i++) {
            longest = i != excluded && tookNs[i] > tookNs[longest] ? i : longest;
        }
        return longest;
    }

    /** How many entries may wait to be applied; at least 1. */
    public long bearable() {
        return bearable;
    }
}
