package io.quorate.benchmarks.load;

import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

/** A closed loop whose latencies are recorded, those of each iteration by themselves. */
public final class RecordedLoop implements AutoCloseable {
    private final ClosedLoop loop;
    private final IterationLatencyRecorder recorder;

    /**
     * A loop with nothing outstanding.
     *
     * @param histogram the name under which latencies are recorded
     * @param window    how many commands are outstanding at most
     * @param payload   bytes of each command
     */
    public RecordedLoop(final String histogram, final BenchmarkParams params,
            final LoadTarget target,
            final int window, final int payload) {
        loop = new ClosedLoop(target, window, payload);
        recorder = new IterationLatencyRecorder(histogram, params);
    }

    /** Begins an iteration. */
    public void begin() {
        loop.beginInterval();
    }

    /** Runs until that many more commands are completed. */
    public void complete(final long commands) {
        loop.complete(commands);
    }

    /** Records the iteration, then completes what is outstanding. */
    public void end(final IterationParams iteration) {
        loop.endInterval();
        recorder.record(loop.latencyNs(), iteration);
        loop.drain();
    }

    /** How many commands the target has accepted. */
    public long offered() {
        return loop.offered();
    }

    @Override
    public void close() {
        recorder.close();
    }
}
