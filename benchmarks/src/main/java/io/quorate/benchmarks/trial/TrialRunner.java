package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.profile.ElectionPhasesProfiler;
import io.quorate.results.Disturbance;
import io.quorate.results.NoiseMeter;
import io.quorate.results.RunPart;
import io.quorate.results.Timeline;
import io.quorate.results.Trial;
import java.util.List;
import java.util.Map;

/**
 * Runs the steps of an {@link RepeatableTrial} and records each trial in the run's folder. A trial
 * that throws is recorded as failed, without a time, and its error is passed on to JMH.
 */
public final class TrialRunner implements AutoCloseable {
    private final RunPart part = RunPart.ofThisJvm();
    private final RepeatableTrial experiment;
    private final String benchmark;
    private final Map<String, String> params;
    private final long seed;
    private int trials;
    private NoiseMeter.Moment began;

    /**
     * A runner for one benchmark with its parameters.
     *
     * @param benchmark JMH's full name of the benchmark
     * @param params    its JMH parameters
     * @param seed      the seed of the trials' random choices, for the record
     */
    public TrialRunner(final RepeatableTrial experiment, final String benchmark,
            final Map<String, String> params, final long seed) {
        this.experiment = experiment;
        this.benchmark = benchmark;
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
        orFail(experiment::perform);
    }

    /** Repairs and checks the cluster after the measured part, and records the trial. */
    public void recover(final boolean isWarmup) {
        final Disturbance disturbance =
                began == null ? null : NoiseMeter.ofThisJvm().since(began);
        orFail(experiment::recover);
        Trial measured = experiment.measured(next());
        if (disturbance != null) {
            for (final String flag : disturbance.flags()) {
                measured = measured.flagged(flag);
            }
        }
        ElectionPhasesProfiler.show(measured);
        final List<Timeline.Moment> moments = experiment.moments();
        if (!moments.isEmpty()) {
            part.record(Timeline.of(measured, moments));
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
        return Trial.of(benchmark, params, trials++, seed);
    }

    @Override
    public void close() {
        part.close();
    }
}
