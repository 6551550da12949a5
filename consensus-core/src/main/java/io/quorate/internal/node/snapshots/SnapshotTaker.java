package io.quorate.internal.node.snapshots;

import io.quorate.internal.messages.SnapshotBuilder;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.raft.Compaction;
import io.quorate.internal.raft.Raft;
import io.quorate.port.SnapshotStore;
import io.quorate.port.SnapshotView;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.SnapshotWriter.State;
import io.quorate.wire.SnapshotBlock;
import java.util.concurrent.TimeUnit;

/**
 * Writes one snapshot at a time, a slice in each duty cycle, while commands go on. The view keeps
 * the state of the moment at which the snapshot was begun. The store decides how fast the disk is
 * used.
 *
 * <p>If the state machine cannot give its state, the snapshot is given up, as the log still holds
 * everything. The next one may begin after 1 s, then after 2 s, and so on up to a minute.
 */
final class SnapshotTaker {
    private static final int SLICE_BYTES = 32 << 10;
    private static final long FIRST_PAUSE_S = 1;
    private static final long LONGEST_PAUSE_S = 60;

    private final long clusterId;
    private final SnapshotStore store;
    private final SnapshotContents contents;
    private final NodeLog log;
    private final SnapshotBuilder builder = new SnapshotBuilder();
    private final RecordSplitter records = new RecordSplitter(builder);
    private SnapshotView view;              // null once all of it is written
    private boolean isViewDone;             // it has put its last record
    private SnapshotWriter writer;          // null unless a snapshot is being taken
    private int offered;                    // bytes of the builder's slice that the store has taken
    private long offeredBytes;
    private long pauseS;                    // after the last failure; 0 if there was none
    private long retryNs;

    SnapshotTaker(final long clusterId, final SnapshotStore store,
            final SnapshotContents contents, final NodeLog log) {
        this.log = log;
        this.clusterId = clusterId;
        this.store = store;
        this.contents = contents;
    }

    /** Whether a snapshot is being taken. */
    boolean isUnderWay() {
        return writer != null;
    }

    long writtenBytes() {
        return writer == null ? 0 : writer.written();
    }

    /** How many bytes of this snapshot the store has taken. */
    long offeredBytes() {
        return offeredBytes;
    }

    /** Whether the next slice can be written at once. */
    boolean isBusy() {
        return view != null || offered < builder.length();
    }

    /**
     * Begins a snapshot of the state as of an applied entry. Returns false if the state machine has
     * no snapshots.
     */
    boolean begin(final long index, final Raft raft, final long nowNs) {
        try {
            view = contents.machine();
        } catch (final RuntimeException | OutOfMemoryError e) {
            giveUp(index, e, nowNs);
            return true;
        }
        if (view == null) {
            return false;
        }
        final Compaction compaction = raft.compaction();
        if (compaction.isReceiving() || !store.isReady()
                || store.newest() != null && store.newest().lastIndex() > index) {
            end();                               // the leader has sent one during the call
            return true;
        }
        final long term = compaction.termAt(index);
        final var configuration = compaction.configurationAsOf(index);
        writer = store.begin(index, term);
        builder.begin(clusterId, index, term, compaction.configurationIndexAsOf(index));
        builder.configuration(configuration, 0, configuration.capacity());
        builder.section(SnapshotBlock.SESSIONS);
        isViewDone = false;
        offeredBytes = 0;
        offered = 0;
        try {
            contents.putSessions(builder::put);
            builder.section(SnapshotBlock.MACHINE);
        } catch (final RuntimeException | OutOfMemoryError e) {
            giveUp(index, e, nowNs);
        }
        return true;
    }

    /** Writes as much of the next slice as the store accepts; returns the work done. */
    int write(final long nowNs) {
        final State state = writer.state();
        if (state != State.WRITING) {
            end();
            return 1;
        }
        final int work = offer();
        if (offered == builder.length() && view != null) {
            builder.clear();
            offered = 0;
            try {
                writeSlice();
            } catch (final RuntimeException | OutOfMemoryError e) {
                giveUp(writer.lastIndex(), e, nowNs);
            }
            return 1;
        }
        return work;
    }

    private int offer() {
        final int length = builder.length() - offered;
        if (length == 0) {
            return 0;
        }
        final int taken = writer.offer(builder.buffer(), offered, length);
        offered += taken;
        offeredBytes += taken;
        if (view == null && offered == builder.length()) {
            writer.finish();
        }
        return taken;
    }

    private void writeSlice() {
        if (records.isEmpty()) {
            isViewDone = contents.write(view, records, SLICE_BYTES);
        } else {
            records.writeSlice();
        }
        if (isViewDone && records.isEmpty()) {
            closeView();
            builder.end();
        } else {
            builder.seal();
        }
    }

    private void closeView() {
        final SnapshotView open = view;
        view = null;
        if (open != null) {
            contents.close(open);
        }
    }

    private void giveUp(final long index, final Throwable reason, final long nowNs) {
        if (writer != null) {
            writer.abandon();
        }
        end();
        pauseS = Math.min(Math.max(FIRST_PAUSE_S, 2 * pauseS), LONGEST_PAUSE_S);
        retryNs = nowNs + TimeUnit.SECONDS.toNanos(pauseS);
        log.warn("could not take a snapshot of entry " + index + ": " + describe(reason)
                + "; it keeps its log entries for now, and will try again in " + pauseS + " s");
    }

    private static String describe(final Throwable reason) {
        if (reason instanceof OutOfMemoryError) {
            return "there is not enough memory for a copy of the state (" + reason.getMessage()
                    + "); give the JVM more memory, or write the state in smaller records";
        }
        final StackTraceElement[] trace = reason.getStackTrace();
        return "its state machine threw " + reason + (trace.length == 0 ? "" : " at " + trace[0]);
    }

    /** Whether the last snapshot was given up because of the state machine. */
    boolean hasFailed() {
        return pauseS > 0;
    }

    /** Whether the pause after a failed snapshot is over. */
    boolean isRetryDue(final long nowNs) {
        return nowNs - retryNs >= 0;
    }

    /** Cancels the retry of a failed snapshot, as a snapshot has become durable. */
    void forgetFailures() {
        pauseS = 0;
    }

    /** Frees the resources of the current snapshot, once it is durable, abandoned or superseded. */
    void end() {
        records.clear();
        try {
            closeView();
        } catch (final RuntimeException e) {
            log.warn("could not close the view of a snapshot: " + describe(e));
        }
        builder.clear();
        offered = 0;
        writer = null;
    }
}
