package io.quorate.benchmarks.load;

import io.quorate.benchmarks.noise.NoiseProfiler;
import io.quorate.results.RunPart;
import org.HdrHistogram.Histogram;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Writes the latencies of each measured iteration into the run's folder, and passes those of every
 * iteration to {@link LatencyProfiler}.
 */
public final class IterationLatencyRecorder implements AutoCloseable {
    private final RunPart part = RunPart.ofThisJvm();
    private final String name;

    /** A recorder for one benchmark; its parameters are part of the histogram log's name. */
    public IterationLatencyRecorder(final String benchmark, final BenchmarkParams params) {
        name = JmhParamsConverter.name(benchmark, JmhParamsConverter.of(params));
    }

    /** Records an iteration of an open loop: its latencies and the rate that it achieved. */
    public void record(final LatencyLoop loop, final IterationParams iteration) {
        record(loop.latencyNs(), iteration);
        LatencyProfiler.achieved(loop.achievedPerSecond());
    }

    /** Records an iteration's latencies, in nanoseconds. */
    public void record(final Histogram latencyNs, final IterationParams iteration) {
        LatencyProfiler.show(latencyNs);
        NoiseProfiler.show(name);
        if (iteration.getType() == IterationType.MEASUREMENT) {
            part.record(name, "", latencyNs);
        }
    }

    @Override
    public void close() {
        part.close();
    }
}
