package io.quorate.benchmarks.trial;

import io.quorate.results.run.Measure;
import io.quorate.results.run.Timeline;
import io.quorate.results.run.Trial;
import java.util.List;
import java.util.Map;

/**
 * One kind of trial, repeated on the same cluster. Each trial has three steps, of which only the
 * second one is timed.
 */
public interface RepeatableTrial {
    /** Brings the cluster into the state in which a trial begins. */
    void prepare();

    /** Returns what the last {@link #prepare} has counted, which holds even for a missed trial. */
    default Map<Measure, Long> counts() {
        return Map.of();
    }

    /** Runs the measured step. */
    void perform();

    /**
     * Repairs the cluster, checks Raft's safety properties, and returns what was measured.
     *
     * @throws io.quorate.benchmarks.load.SafetyViolation if a property is violated
     */
    Result recover();

    /**
     * What one trial measured.
     *
     * @param times   empty if an election had begun before the fault, or was cut short by another
     * @param moments the events of members and requests, if any were recorded
     */
    record Result(Map<Measure, Long> times, List<Timeline.Moment> moments) {
        /** Of a trial whose victim no longer led at the time of the fault. */
        public static final Result MISSED = new Result(Map.of(), List.of());

        /** Adds the times to a trial, or flags it as missed. */
        Trial addTo(final Trial trial) {
            return times.isEmpty() ? trial.flagged(Trial.MISSED) : trial.with(times);
        }
    }
}
