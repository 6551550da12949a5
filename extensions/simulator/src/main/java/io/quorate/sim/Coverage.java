package io.quorate.sim;

import io.quorate.internal.sim.coverage.CoverageTable;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a simulation has truly exercised: each fault, and each event in each role it can meet. A
 * test that never met a fault proves nothing about it.
 */
@SuppressWarnings("EnumOrdinal")
public final class Coverage {
    private static final Fault[] FAULTS = Fault.values();
    private static final Role[] ROLES = Role.values();
    private static final Event[] EVENTS = Event.values();
    private static final Part[] PARTS = Part.values();

    private final long[] faults = new long[FAULTS.length];
    private final long[][] events = new long[ROLES.length][EVENTS.length];
    private final long[][][] struck = new long[FAULTS.length][PARTS.length][2];

    /** Nothing yet. */
    public Coverage() {
    }

    /** Counts a fault. */
    public void count(final Fault fault) {
        faults[fault.ordinal()]++;
    }

    /** Counts an event that happened to a node in {@code role}. */
    public void count(final Role role, final Event event) {
        events[role.ordinal()][event.ordinal()]++;
    }

    /**
     * Counts a fault that hit a node in the role {@code part}, during a joint configuration if
     * {@code isJoint}.
     */
    public void count(final Fault fault, final Part part, final boolean isJoint) {
        struck[fault.ordinal()][part.ordinal()][isJoint ? 1 : 0]++;
    }

    /**
     * Returns how often a fault hit a node in the role {@code part}, during joint configurations if
     * {@code isJoint}, else outside them.
     */
    public long of(final Fault fault, final Part part, final boolean isJoint) {
        return struck[fault.ordinal()][part.ordinal()][isJoint ? 1 : 0];
    }

    /** How often that fault has struck. */
    public long of(final Fault fault) {
        return faults[fault.ordinal()];
    }

    /** Returns how often {@code event} happened to a node in {@code role}. */
    public long of(final Role role, final Event event) {
        return events[role.ordinal()][event.ordinal()];
    }

    /** Adds the counts of another simulation to this one's. */
    public void add(final Coverage other) {
        for (int i = 0; i < faults.length; i++) {
            faults[i] += other.faults[i];
        }
        for (int fault = 0; fault < struck.length; fault++) {
            for (int part = 0; part < PARTS.length; part++) {
                struck[fault][part][0] += other.struck[fault][part][0];
                struck[fault][part][1] += other.struck[fault][part][1];
            }
        }
        for (int role = 0; role < events.length; role++) {
            for (int event = 0; event < events[role].length; event++) {
                events[role][event] += other.events[role][event];
            }
        }
    }

    /** The faults that never struck. */
    public List<Fault> missing() {
        return Stream.of(FAULTS).filter(fault -> of(fault) == 0)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** One line: every fault and how often it struck. */
    @Override
    public String toString() {
        return Stream.of(FAULTS).map(fault -> CoverageTable.words(fault) + " " + of(fault))
                .collect(Collectors.joining(", "));
    }
}
