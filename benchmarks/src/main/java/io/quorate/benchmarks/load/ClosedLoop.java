package io.quorate.benchmarks.load;

import org.agrona.BitUtil;

/**
 * Keeps a window of commands outstanding: when one completes, the next is offered.
 *
 * <p>The clock is read once per cycle, and stamps every command that was offered or completed in
 * it; so each command's latency is recorded, at the price of one reading for a whole batch. A
 * command is stamped before it is offered and after it was seen to complete: what is recorded is
 * never shorter than what happened.
 */
public final class ClosedLoop extends TimedLoadLoop {
    private final int window;
    private final long[] offeredAtNs;
    private long offered;
    private long goal;
    private long nowNs;
    private long progressNs;

    /**
     * A loop with nothing outstanding.
     *
     * @param window  how many commands are outstanding at most, 1 or more
     * @param payload bytes of each command, {@value #PAYLOAD_MIN} or more
     */
    public ClosedLoop(final LoadTarget target, final int window, final int payload) {
        super(target, payload);
        this.window = window;
        this.offeredAtNs = new long[BitUtil.findNextPositivePowerOfTwo(window)];
    }

    /**
     * Runs until {@code commands} more commands are completed, without draining the window. Any
     * surplus counts towards the next call.
     */
    @Override
    public void complete(final long commands) {
        goal += commands;
        begin();
        while (completed < goal) {
            fill(window);
            target.turn();
            recordCompleted();
        }
    }

    /** Offers exactly {@code commands} more commands, and runs until none is outstanding. */
    public void completeExactly(final long commands) {
        goal = offered + commands;
        begin();
        while (completed < goal) {
            fill(Math.min(window, goal - completed));
            target.turn();
            recordCompleted();
        }
    }

    /**
     * Completes one window, because its commands find an empty queue and so are too fast. Then it
     * stops within the next batch of answers, as the interval will. The rest of that batch makes up
     * for the rest of the last one, which nobody counts.
     */
    @Override
    public void rampUp(final int commandsPerCall) {
        complete(window);
        goal = completed;
        complete((Math.min(window, commandsPerCall) + 1) / 2);
    }

    @Override
    public void drain() {
        completeExactly(0);
    }

    private void begin() {
        nowNs = System.nanoTime();
        progressNs = nowNs;
    }

    private void fill(final long outstanding) {
        while (offered - completed < outstanding && offer(offered)) {
            offeredAtNs[slot(offered)] = nowNs;
            offered++;
        }
    }

    private void recordCompleted() {
        final long total = target.completed();
        nowNs = System.nanoTime();
        if (total > completed) {
            record(total);
            progressNs = nowNs;
        } else if (nowNs - progressNs > STALLED_NS) {
            throw stalled(offered - completed);
        }
    }

    /**
     * Records latencies until {@code total} commands are completed. Commands of one cycle share
     * both timestamps, and are recorded together.
     */
    private void record(final long total) {
        while (completed < total) {
            final long stampNs = offeredAtNs[slot(completed)];
            final long first = completed;
            do {
                completed++;
            } while (completed < total && offeredAtNs[slot(completed)] == stampNs);
            latencyNs.recordValueWithCount(
                    Math.min(nowNs - stampNs, latencyNs.getHighestTrackableValue()),
                    completed - first);
        }
    }

    private int slot(final long number) {
        return (int) number & offeredAtNs.length - 1;
    }

    @Override
    public long offered() {
        return offered;
    }
}
