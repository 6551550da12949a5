package io.quorate.benchmarks.trial;

import io.quorate.results.Timeline;
import io.quorate.results.Trial;
import java.util.List;

/**
 * One kind of trial, repeated on the same cluster. Each trial has three steps, of which only the
 * second one is timed.
 */
public interface RepeatableTrial {
    /** Brings the cluster into the state in which a trial begins. */
    void prepare();

    /** Runs the measured step. */
    void perform();

    /**
     * Repairs the cluster and checks Raft's safety properties.
     *
     * @throws io.quorate.benchmarks.rig.SafetyViolation if one was
     */
    void recover();

    /** The events of members and requests, if any were recorded. Call it after {@link #recover}. */
    default List<Timeline.Moment> moments() {
        return List.of();
    }

    /** Adds the measured times to the trial. Call it after {@link #recover}. */
    Trial measured(Trial trial);
}
