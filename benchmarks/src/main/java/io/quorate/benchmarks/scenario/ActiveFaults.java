package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Injects the faults of a scenario's steps into members, and ends them when their time is over. */
final class ActiveFaults {
    private record Struck(String name, int member, Fault fault, long untilNs) {
    }

    private final Scenario scenario;
    private final ClusterUnderTest cluster;
    private final EventLog timeLine;
    private final Map<String, Integer> cast = new HashMap<>();
    private final List<Struck> present = new ArrayList<>();
    private boolean isAnyStartedAgain;

    ActiveFaults(final Scenario scenario, final ClusterUnderTest cluster, final EventLog timeLine) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.timeLine = timeLine;
    }

    /** Injects a fault into all its targets. All are resolved before the first is hit. */
    void strike(final ScenarioStep.Strike strike) {
        final List<Integer> found = strike.targets().stream().map(this::find).toList();
        for (int i = 0; i < found.size(); i++) {
            final int member = found.get(i);
            final Fault fault = strike.fault();
            final long forNs = durationNs(strike, strike.targets().get(i));
            timeLine.onStrike(member);
            cluster.strike(member, fault, strike.by(), forNs);
            timeLine.note("FAULT " + fault.label() + ": member " + member + " ("
                    + strike.targets().get(i) + ") " + fault.sentence());
            if (!fault.isMomentary()) {
                present.add(new Struck(strike.targets().get(i), member, fault,
                        cluster.nowNs() + forNs));
            }
        }
    }

    /** The length of the fault: until a later step ends it, or beyond the end of the scenario. */
    private long durationNs(final ScenarioStep.Strike strike, final String target) {
        if (strike.forNs() > 0) {
            return strike.forNs();
        }
        return scenario.steps().stream()
                .filter(step -> step.atNs() >= strike.atNs()
                        && step instanceof ScenarioStep.Mend mend
                        && (mend.target().equals(target) || mend.target().equals("all")))
                .mapToLong(step -> step.atNs() - strike.atNs()).findFirst()
                .orElse(2 * scenario.lengthNs());
    }

    /** Whether each target of the step can be resolved to a member now. */
    boolean areThere(final ScenarioStep.Strike strike) {
        return strike.targets().stream().allMatch(target -> whoIs(target) != 0);
    }

    private int whoIs(final String target) {
        return switch (target) {
            case "leader" -> timeLine.leader();
            case "standby" -> standby(0);
            case "another" -> standby(1);
            case "observer" -> scenario.nodes() + 1;
            default -> Integer.parseInt(target);
        };
    }

    private int find(final String target) {
        final int member = whoIs(target);
        if (member == 0) {
            throw new IllegalStateException("no member fits the target " + target
                    + ", until the load ended; move the step to a time when the cluster is"
                    + " healthy");
        }
        cast.put(target, member);
        return member;
    }

    /** Returns the id of the running non-leader voter at position {@code place}, from 0. */
    private int standby(final int place) {
        int passed = 0;
        for (int id = 1; id <= scenario.nodes(); id++) {
            if (id != timeLine.leader() && timeLine.runs(id) && passed++ == place) {
                return id;
            }
        }
        return 0;
    }

    /** Returns whether a restarted member is still starting up. */
    boolean isAnyStartedAgain() {
        return isAnyStartedAgain;
    }

    /** Ends the faults that were injected under that target name; {@code all} ends every fault. */
    void mend(final String name) {
        mend(struck -> name.equals("all") || struck.name.equals(name));
    }

    /** Ends the faults whose time is over. */
    void mendDue() {
        if (!present.isEmpty()) {
            final long nowNs = cluster.nowNs();
            mend(struck -> nowNs - struck.untilNs >= 0);
        }
    }

    private void mend(final Predicate<Struck> which) {
        final List<Struck> over = present.stream().filter(which)
                .sorted(Comparator.comparingInt(Struck::member)).toList();
        present.removeAll(over);
        for (final Struck struck : over) {
            cluster.mend(struck.member, struck.fault);
            isAnyStartedAgain |= struck.fault.endsProcess();
            timeLine.note("MENDED " + struck.fault.label() + ": member " + struck.member + " ("
                    + struck.name + ")");
        }
    }
}
