package io.quorate.benchmarks.load;

import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.noise.NoiseProfiler;
import io.quorate.results.run.RunPart;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Runs a loop for JMH. Writes the latencies of each measured iteration into the run's folder, and
 * passes those of every iteration to {@link LatencyProfiler}.
 */
public final class RecordedClosedLoop implements AutoCloseable {
    private final RunPart part = RunPart.ofThisJvm();
    private final String name;
    private final TimedLoadLoop loop;
    private final int commandsPerCall;

    /** Records latencies under the name {@code histogram}, followed by the parameters. */
    public RecordedClosedLoop(final String histogram, final BenchmarkParams params,
            final TimedLoadLoop loop) {
        name = JmhParamsConverter.name(histogram, JmhParamsConverter.of(params));
        this.loop = loop;
        commandsPerCall = params.getOpsPerInvocation();
    }

    /** Records latencies under the name that the benchmark declares. */
    public RecordedClosedLoop(final BenchmarkParams params, final TimedLoadLoop loop) {
        this(Declaration.of(params.getBenchmark()).histogram(), params, loop);
    }

    /** Does so for a new {@link ClosedLoop}. */
    public RecordedClosedLoop(final BenchmarkParams params, final LoadTarget target,
            final int window, final int payload) {
        this(params, new ClosedLoop(target, window, payload));
    }

    /** Begins an iteration, once the load is steady. */
    public void begin() {
        loop.rampUp(commandsPerCall);
        loop.beginInterval();
    }

    /** Begins an iteration that times something else, which must not advance unmeasured. */
    public void beginAtOnce() {
        loop.beginInterval();
    }

    /** Runs until that many more commands are completed. */
    public void complete(final long commands) {
        loop.complete(commands);
    }

    /** Completes the outstanding commands and offers no more. */
    public void drain() {
        loop.drain();
    }

    /** Records the iteration, then completes what is outstanding. */
    public void end(final IterationParams iteration) {
        loop.endInterval();
        LatencyProfiler.show(loop.latencyNs(),
                loop instanceof RecordedOpenLoop open ? open.achievedPerSecond() : 0);
        NoiseProfiler.show(name);
        if (iteration.getType() == IterationType.MEASUREMENT) {
            part.record(name, "", loop.latencyNs());
        }
        loop.drain();
    }

    /** How many commands the target has accepted. */
    public long offered() {
        return loop.offered();
    }

    @Override
    public void close() {
        part.close();
    }
}
