package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.profile.ElectionPhasesProfiler;
import io.quorate.results.host.NoiseMeter;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.Timeline;
import io.quorate.results.run.Trial;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Runs the steps of a {@link RepeatableTrial} and records each trial in the run's folder. A trial
 * that throws is recorded as failed, without a time, and its error is passed on to JMH.
 */
public final class TrialRunner implements AutoCloseable {
    private final RunPart part = RunPart.ofThisJvm();
    private final RepeatableTrial experiment;
    private final BenchmarkParams params;
    private final long seed;
    private int trials;
    private long performedNs;
    private NoiseMeter.Moment began;

    /** {@code seed} is that of the trials' random choices, for the record. */
    public TrialRunner(final RepeatableTrial experiment, final BenchmarkParams params,
            final long seed) {
        this.experiment = experiment;
        this.params = params;
        this.seed = seed;
    }

    /** Prepares a trial, before the measured part. */
    public void prepare() {
        orFail(experiment::prepare);
        began = part.isRecording() ? NoiseMeter.ofThisJvm().briefly() : null;
    }

    /** Runs the measured part, and nothing else. */
    public void perform() {
        final long startNs = System.nanoTime();
        orFail(experiment::perform);
        performedNs = System.nanoTime() - startNs;
    }

    /** Repairs and checks the cluster after the measured part, and records the trial. */
    public void recover(final IterationParams iteration) {
        final Collection<String> disturbances =
                began == null ? List.of() : NoiseMeter.ofThisJvm().since(began).flags();
        orFail(() -> record(experiment.recover(), disturbances,
                iteration.getType() == IterationType.WARMUP));
    }

    private void record(final RepeatableTrial.Result result, final Collection<String> flags,
            final boolean isWarmup) {
        Trial measured = result.addTo(next().with(experiment.counts()));
        if (result.times().isEmpty()) {
            measured = measured.with(Measure.MISSED_NS, performedNs);
        }
        for (final String flag : flags) {
            measured = measured.flagged(flag);
        }
        ElectionPhasesProfiler.show(measured);
        if (!result.moments().isEmpty()) {
            part.record(Timeline.of(measured, result.moments()));
        }
        part.record(isWarmup ? measured.flagged(Trial.WARMUP) : measured);
    }

    private void orFail(final Runnable step) {
        try {
            step.run();
        } catch (final RuntimeException e) {
            part.record(next().flagged(Trial.FAILED));
            throw e;
        }
    }

    private Trial next() {
        return Trial.of(params.getBenchmark(), JmhParamsConverter.of(params), trials++, seed);
    }

    @Override
    public void close() {
        part.close();
    }
}
