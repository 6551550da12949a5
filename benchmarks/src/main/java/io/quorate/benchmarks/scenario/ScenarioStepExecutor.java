package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.load.OpenLoop;
import io.quorate.benchmarks.scenario.ScenarioStep.Mend;
import io.quorate.benchmarks.scenario.ScenarioStep.Rate;
import io.quorate.benchmarks.scenario.ScenarioStep.Strike;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Takes the steps of a scenario when they are due, and ends faults when their time is over. */
final class ScenarioStepExecutor {
    private record Struck(String target, int member, Fault fault, long untilNs) {
    }

    private final Scenario scenario;
    private final ClusterUnderTest cluster;
    private final ScenarioEventLog log;
    private final OpenLoop load;
    private final Queue<ScenarioStep> steps;
    private final List<Struck> present = new ArrayList<>();
    private final Map<Long, Long> stepsNs = new TreeMap<>();     // by the planned time
    private boolean hasRestartedMember;

    ScenarioStepExecutor(final Scenario scenario, final ClusterUnderTest cluster,
            final ScenarioEventLog log, final OpenLoop load) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.log = log;
        this.load = load;
        steps = new ArrayDeque<>(scenario.steps());
    }

    /**
     * Takes the steps that are due. A fault waits until its targets exist: the leader may just have
     * been lost, as after a pause of the host.
     */
    void takeDueSteps() {
        if (!present.isEmpty()) {
            final long nowNs = cluster.nowNs();
            mend(struck -> nowNs - struck.untilNs >= 0);
        }
        while (isDue() && missingTarget().isEmpty()) {
            take(steps.remove());
        }
    }

    /** Takes the step that is due as the load ends; throws if its target never existed. */
    void finish() {
        if (isDue()) {
            missingTarget().ifPresent(target -> {
                throw new IllegalStateException("no member matched the target " + target + " before"
                        + " the load ended; move the step to a time when the cluster is healthy");
            });
            take(steps.remove());
        }
    }

    private boolean isDue() {
        return !steps.isEmpty() && cluster.nowNs() - log.startNs() >= steps.peek().atNs();
    }

    private Optional<String> missingTarget() {
        return steps.peek() instanceof Strike strike
                ? strike.targets().stream().filter(target -> member(target) == 0).findFirst()
                : Optional.empty();
    }

    private void take(final ScenarioStep step) {
        if (step instanceof Mend mend) {
            mend(mend.target());
            return;
        }
        stepsNs.putIfAbsent(step.atNs(), cluster.nowNs());
        if (step instanceof Strike strike) {
            for (final String target : strike.targets()) {
                strike(strike, target);
            }
        } else if (step instanceof Rate rate) {
            load.rate(rate.perSecond());
            log.note(String.format(Locale.ROOT, "load changes to %,d writes/s", rate.perSecond()));
        }
    }

    private void strike(final Strike strike, final String target) {
        final int member = member(target);
        final Fault fault = strike.fault();
        final long forNs = strike.forNs() > 0 ? strike.forNs() : untilMendedNs(strike, target);
        log.onStrike(member);
        cluster.strike(member, fault, strike.by(), forNs);
        log.note("FAULT " + fault.label() + ": member " + member + " (" + target + ") "
                + fault.sentence());
        if (!fault.isMomentary()) {
            present.add(new Struck(target, member, fault, cluster.nowNs() + forNs));
        }
    }

    /** Returns a fault's duration; one that no step ends outlasts the scenario. */
    private long untilMendedNs(final Strike strike, final String target) {
        return scenario.steps().stream()
                .filter(step -> step.atNs() >= strike.atNs() && step instanceof Mend mend
                        && (mend.target().equals(target) || mend.target().equals(Mend.ALL)))
                .mapToLong(step -> step.atNs() - strike.atNs()).findFirst()
                .orElse(2 * scenario.lengthNs());
    }

    /**
     * Resolves a target such as {@code leader} to a member id; 0 if there is no such member now.
     */
    private int member(final String target) {
        return switch (target) {
            case "leader" -> log.leader();
            case "standby" -> standby(0);
            case "another" -> standby(1);
            case "observer" -> scenario.nodes() + 1;
            default -> Integer.parseInt(target);
        };
    }

    /** Skips {@code place} running followers, lowest id first; returns the next one's id, or 0. */
    private int standby(final int place) {
        return IntStream.rangeClosed(1, scenario.nodes())
                .filter(id -> id != log.leader() && log.groups.get(0).runs(id))
                .skip(place).findFirst().orElse(0);
    }

    /** Ends the faults that were injected under that target name, or {@link Mend#ALL}. */
    void mend(final String target) {
        mend(struck -> target.equals(Mend.ALL) || struck.target.equals(target));
    }

    private void mend(final Predicate<Struck> which) {
        final List<Struck> over = present.stream().filter(which)
                .sorted(Comparator.comparingInt(Struck::member)).toList();
        present.removeAll(over);
        for (final Struck struck : over) {
            cluster.mend(struck.member, struck.fault);
            hasRestartedMember |= struck.fault.endsProcess();
            log.note("MENDED " + struck.fault.label() + ": member " + struck.member + " ("
                    + struck.target + ")");
        }
    }

    /** When each fault was ordered, or the rate changed. Steps of one time count once. */
    List<Long> stepsNs() {
        return List.copyOf(stepsNs.values());
    }

    boolean hasRestartedMember() {
        return hasRestartedMember;
    }
}
