package io.quorate.benchmarks.noise;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.results.host.Disturbance;
import io.quorate.results.host.NoiseMeter;
import io.quorate.results.run.IterationNoise;
import io.quorate.results.run.RunPart;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * Records what disturbed each iteration in the run's {@code noise.csv}: steal, pressure, garbage
 * collection and the like. JMH creates one in every fork; outside of a recorded run it does
 * nothing.
 */
public final class NoiseProfiler implements InternalProfiler {
    private static volatile String latestLog = "";

    private final RunPart part = RunPart.ofThisJvm();
    private NoiseMeter.Moment start;
    private int iterations;

    /** Made by JMH. */
    public NoiseProfiler() {
        if (part.isRecording()) {
            OrphanGuard.exitWithParent();
            printIntoOutputOfJmh();
        }
    }

    /**
     * JMH copies a fork's {@code System.out} and {@code System.err} to its own, past the run's log
     * and into the progress line. What a fork writes to its real output becomes part of JMH's.
     */
    private static void printIntoOutputOfJmh() {
        System.setOut(new PrintStream(new FileOutputStream(FileDescriptor.out), true,
                StandardCharsets.UTF_8));
        System.setErr(System.out);
    }

    /** Sets the name of the histogram log of the current iteration. */
    public static void show(final String log) {
        latestLog = log;
    }

    @Override
    public String getDescription() {
        return "What disturbed each iteration: steal, pressure, context switches, GC, JIT, hiccups";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        latestLog = "";
        if (part.isRecording()) {
            start = NoiseMeter.ofThisJvm().now();
        }
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(final BenchmarkParams benchmark,
            final IterationParams iteration, final IterationResult result) {
        if (start != null) {
            final Disturbance disturbance = NoiseMeter.ofThisJvm().since(start);
            part.record(IterationNoise.of(benchmark.getBenchmark(),
                    JmhParamsConverter.of(benchmark),
                    iterations++, iteration.getType() == IterationType.WARMUP, latestLog,
                    disturbance));
        }
        return List.of();
    }
}
