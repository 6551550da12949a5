package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import java.util.List;

/** One step of a scenario; its time counts from the start of the load. */
public sealed interface ScenarioStep {
    /** When the step is due, in nanoseconds. */
    long atNs();

    /**
     * Injects a fault.
     *
     * @param targets whom: {@code leader}, {@code standby}, {@code another}, {@code observer}, or a
     *                number
     * @param forNs   for how long; 0 until it is mended
     * @param by      how heavy it is
     */
    record Strike(long atNs, Fault fault, List<String> targets, long forNs, FaultStrength by)
            implements
                ScenarioStep {
        /** Keeps a copy. */
        public Strike {
            targets = List.copyOf(targets);
        }
    }

    /** Ends the faults of a target. */
    record Mend(long atNs, String target) implements ScenarioStep {
        /** The target that ends every fault. */
        static final String ALL = "all";
    }

    /** Changes the rate of the load. */
    record Rate(long atNs, int perSecond) implements ScenarioStep {
    }
}
