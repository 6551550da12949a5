package io.quorate.benchmarks.trial;

import io.quorate.node.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The load of a failover between processes: one write at a time to each group, repeated until
 * another member than the killed one has committed it. The first writes of all groups are sent
 * together, so that the groups' outages overlap.
 */
public final class RepeatedWrites implements FailoverTimer.Load {
    private record Write(long issuedNs, CompletableFuture<Reply> reply) {
    }

    private final int groups;
    private final int killedId;
    private final IntFunction<CompletableFuture<Reply>> writer;
    private final Function<CompletableFuture<Reply>, Reply> waiter;
    private final List<Write> writes = new ArrayList<>();            // the newest, by group
    private int group;                                               // all before have recovered
    private Reply newest;

    /**
     * The writes of one failover.
     *
     * @param groups as many as the timer has
     * @param writer sends a write to the group of that number
     * @param waiter returns a write's reply, and runs the client until then if it has no thread
     */
    public RepeatedWrites(final int groups, final int killedId,
            final IntFunction<CompletableFuture<Reply>> writer,
            final Function<CompletableFuture<Reply>, Reply> waiter) {
        this.groups = groups;
        this.killedId = killedId;
        this.writer = writer;
        this.waiter = waiter;
    }

    @Override
    public void turn(final FailoverTimer timer) {
        while (writes.size() < groups) {
            writes.add(write(writes.size()));
        }
        final Write write = writes.get(group);
        newest = waiter.apply(write.reply);
        if (newest.outcome().isDone()) {
            timer.onCommit(group, write.issuedNs, System.nanoTime(), newest.leaderId() != killedId);
        }
        if (timer.hasRecovered(group)) {
            group++;
        } else {
            writes.set(group, write(group));
        }
    }

    private Write write(final int to) {
        return new Write(System.nanoTime(), writer.apply(to));
    }

    /** Returns the id of the member whose commit has ended the failover. */
    public int successorId() {
        return newest.leaderId();
    }

    @Override
    public String toString() {
        return "member " + killedId + " was killed, and the last reply was " + newest;
    }
}
