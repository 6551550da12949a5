package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.server.BadInputException;

/** Refuses scenarios with faults that cannot be injected into a process from outside. */
final class InjectableFaultCheck {
    private static final String INSTEAD = ", or leave out --processes: to members of one JVM, and"
            + " in virtual time with --sim, it can be done";

    private InjectableFaultCheck() {
    }

    /**
     * Refuses a scenario with a fault that cannot be injected into a process.
     *
     * @param hasFakeTime whether this host has libfaketime
     * @throws BadInputException with the reason, and what can be run instead
     */
    static void requirePossible(final Scenario scenario, final boolean hasFakeTime) {
        if (scenario.strikes(Fault.DISK_STALL)) {
            throw impossible(Fault.DISK_STALL, "who does not administer a host can hold up none of"
                    + " its disks, and SIGSTOP holds up more than the disk; choose another fault");
        }
        if (scenario.strikes(Fault.CLOCK_STEP) && !hasFakeTime) {
            throw impossible(Fault.CLOCK_STEP, "the host's clock is everybody's, and libfaketime,"
                    + " which fakes that of one process, is not there: install it (Debian: apt"
                    + " install libfaketime), name its directory in LD_LIBRARY_PATH");
        }
    }

    private static BadInputException impossible(final Fault fault, final String reason) {
        return new BadInputException("fault " + fault.label() + " cannot be done to a process: "
                + reason + INSTEAD);
    }
}
