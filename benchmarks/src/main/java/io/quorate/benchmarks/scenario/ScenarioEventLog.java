package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.node.ClusterHealth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the time line of a scenario: changes of roles and of health, as seen from outside. */
class ScenarioEventLog {
    private record Entry(long atNs, String what) {
    }

    /** One observer for each shard. */
    final List<GroupObserver> groups;
    final Scenario scenario;
    private final ClusterUnderTest cluster;
    private final List<Entry> entries = new ArrayList<>();
    private ClusterHealth health;
    private ClusterHealth worst;
    private long startNs;

    ScenarioEventLog(final ClusterUnderTest cluster, final Scenario scenario) {
        this.cluster = cluster;
        this.scenario = scenario;
        // The members of many shards change too often for a line each.
        final ObjLongConsumer<String> log = scenario.shards() > 1 ? (what, atNs) -> {} : this::note;
        groups = cluster.groups().stream().map(group -> new GroupObserver(group, scenario, log))
                .toList();
    }

    /** Whether the cluster is ready for the load. */
    boolean isReady() {
        groups.forEach(GroupObserver::refresh);
        return healthNow() == ClusterHealth.GREEN;
    }

    /** Begins the time line, from the members' current roles. */
    void start() {
        startNs = cluster.nowNs();
        groups.forEach(GroupObserver::refresh);
        health = healthNow();
        worst = health;
        note("load begins; " + describeLeaders() + "; health " + health);
    }

    /** Records what has changed since the last call. */
    final void look() {
        groups.forEach(GroupObserver::look);
        noteLeaders();
        if (healthNow() != health) {
            health = healthNow();
            worst = health.compareTo(worst) > 0 ? health : worst;
            note("health " + health + ": " + describeHealth());
        }
    }

    private ClusterHealth healthNow() {
        ClusterHealth lowest = ClusterHealth.GREEN;
        for (final GroupObserver group : groups) {
            lowest = group.health().compareTo(lowest) > 0 ? group.health() : lowest;
        }
        return lowest;
    }

    /** Records new leaders; does nothing unless overridden. */
    void noteLeaders() {
    }

    /** Called just before a fault is injected into a member. */
    void onStrike(final int member) {
    }

    /** Ends the time line. */
    void end() {
        note("load ends");
    }

    String describeLeaders() {
        return "member " + leader() + " leads in term " + groups.get(0).term();
    }

    String describeHealth() {
        final int leader = leader();
        if (health == ClusterHealth.GREEN) {
            return "every member follows member " + leader;
        }
        if (leader == 0) {
            return "there is no leader";
        }
        final List<Integer> missing = IntStream.rangeClosed(1, scenario.members())
                .filter(id -> !groups.get(0).follows(id, leader)).boxed().toList();
        return switch (missing.size()) {
            case 0 -> "a voter lacks committed entries, or has not responded";
            case 1 -> "member " + list(missing) + " does not follow member " + leader;
            default -> "members " + list(missing) + " do not follow member " + leader;
        };
    }

    static String list(final Collection<Integer> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Adds a line with the current time. */
    final void note(final String what) {
        note(what, cluster.nowNs());
    }

    private void note(final String what, final long atNs) {
        if (atNs - startNs >= 0) {
            entries.add(new Entry(atNs - startNs, what));
        }
    }

    /** The time line, as lines of text. */
    final List<String> lines() {
        return entries.stream().map(entry -> String.format(Locale.ROOT, "t+%9.1f ms  %s",
                entry.atNs / 1e6, entry.what)).toList();
    }

    /** Returns the leader's id; 0 for none. */
    int leader() {
        return groups.get(0).leader();
    }

    final long startNs() {
        return startNs;
    }

    /** The health of the shard with the worst health, at the last look. */
    final ClusterHealth health() {
        return health;
    }

    final ClusterHealth worst() {
        return worst;
    }

    /** How many leaders were elected since {@link #start}. */
    final long elections() {
        return groups.stream().mapToLong(GroupObserver::elections).sum();
    }
}
