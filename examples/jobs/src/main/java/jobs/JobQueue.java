package jobs;

import io.quorate.port.CloseableStateMachine;
import io.quorate.port.IncrementalStateMachine;
import io.quorate.port.NodeState;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import io.quorate.typed.Codec;
import io.quorate.typed.RefusedException;
import io.quorate.typed.TypedStateMachine;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import jobs.JobTable.Row;
import jobs.Jobs.Count;
import jobs.Jobs.Done;
import jobs.Jobs.IndexTexts;
import jobs.Jobs.Lease;
import jobs.Jobs.Put;
import jobs.Jobs.Search;
import jobs.Jobs.Take;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A job queue with leases. Each member keeps the jobs in an H2 database of its own, and after a
 * restart replays only what that lacks. A lease is a timer in the log, so it ends at the same place
 * on all members, whichever of them leads.
 */
final class JobQueue extends TypedStateMachine
        implements
            TimerStateMachine,
            IncrementalStateMachine,
            CloseableStateMachine {
    private static final int TEXT_MAX = 10_000;
    private static final long LEASE_MS_MAX = 86_400_000;

    record Snapshot(List<Row> jobs) {}

    private final JobTable table;
    private Timers timers;
    private boolean isIndexDue;                          // no reply depends on the index

    JobQueue(Path database) {
        super(Codec.records());
        table = new JobTable(database);
        onCommand(Put.class, this::apply);
        onCommand(Take.class, this::apply);
        onCommand(Done.class, this::apply);
        onCommand(IndexTexts.class, this::apply);
        onQuery(Count.class, count -> table.count());
        onQuery(Search.class, search -> table.countMatches(search.pattern()));
        onSnapshot(Snapshot.class, () -> new Snapshot(table.all()),
                snapshot -> snapshot.jobs().forEach(table::insert));
    }

    // A handler refuses what is invalid: any other exception would stop every member.

    private long apply(Put put) {
        if (put.text() == null || put.text().length() > TEXT_MAX) {
            throw new RefusedException("a job is a text of " + TEXT_MAX + " characters at most");
        }
        table.insert(new Row(index(), put.text(), 0));
        return index();
    }

    private Optional<Lease> apply(Take take) {
        if (take.leaseMs() < 1 || take.leaseMs() > LEASE_MS_MAX) {
            throw new RefusedException("a lease lasts from 1 ms to a day");
        }
        for (Row job : table.oldestFree()) {
            table.setToken(job.id(), index());
            timers.scheduleAfter(job.id(), take.leaseMs());
            return Optional.of(new Lease(job.id(), job.text(), index()));
        }
        return Optional.empty();
    }

    private Void apply(Done done) {
        Lease lease = done.lease();
        if (lease == null || lease.token() == 0 || !table.delete(lease.job(), lease.token())) {
            throw new RefusedException("this lease has ended");
        }
        timers.cancel(lease.job());
        return null;
    }

    /** H2 commits when it makes an index, so that must wait for the checkpoint. */
    private Void apply(IndexTexts command) {
        isIndexDue = true;
        return null;
    }

    @Override
    public void useTimers(Timers timers) {
        this.timers = timers;
    }

    @Override
    public void onTimer(long job) {
        table.setToken(job, 0);
    }

    @Override
    public DirectBuffer committedState() {
        byte[] state = table.nodeState();
        return state == null ? null : new UnsafeBuffer(state);
    }

    @Override
    public void committedRecords(BiConsumer<Long, byte[]> records) {
        table.forEachNodeRecord(records);
    }

    @Override
    public void onCheckpoint(long index, NodeState state) {
        byte[] head = state.writeChanges(table.nodeRecords);
        table.commit(head);
        if (isIndexDue) {
            isIndexDue = false;
            table.indexTexts();
        }
    }

    @Override
    public void beginRestore() {
        super.beginRestore();
        table.clear();
    }

    @Override
    public void close() throws SQLException {
        table.close();
    }
}
