package io.quorate.internal.node.status;

import io.quorate.internal.node.status.MetricsSampler.DurationMetric;
import io.quorate.node.Breaker;
import io.quorate.node.Metric;
import io.quorate.node.Metric.Kind;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Names and describes the metrics of a member, and says where their values come from. The manual's
 * table is generated from the descriptions.
 */
final class MetricCatalog {
    private static final String PREFIX = "quorate.";
    private static final String NO_UNIT = "";
    private static final String BYTES = "bytes";
    private static final double NS_PER_SECOND = 1e9;
    private static final List<NodeCounter> ANSWERS = List.of(NodeCounter.COMMITTED,
            NodeCounter.ANSWERED, NodeCounter.NOT_LEADER, NodeCounter.BACK_PRESSURED,
            NodeCounter.OVERLOADED, NodeCounter.INDETERMINATE, NodeCounter.SESSION_EXPIRED,
            NodeCounter.SESSIONS_FULL, NodeCounter.TOO_LARGE);

    private final List<Metric> all = new ArrayList<>();
    private final NodeCounters counters;

    private MetricCatalog(final NodeCounters counters) {
        this.counters = counters;
    }

    /** All metrics but those of followers. */
    static List<Metric> of(final NodeCounters counters, final MetricsSampler sampler) {
        final MetricCatalog catalog = new MetricCatalog(counters);
        catalog.addLeadership(sampler);
        catalog.addLog(sampler);
        catalog.addRequests();
        catalog.addSecurity();
        catalog.addDamage("log", NodeCounter.DAMAGE_IN_LOG);
        catalog.addDamage("snapshot", NodeCounter.DAMAGE_IN_SNAPSHOTS);
        catalog.addDamage("received", NodeCounter.DAMAGE_RECEIVED);
        catalog.add(Kind.COUNTER, "repairs", NO_UNIT, "Completed repairs of this member's log or"
                + " snapshot.", Map.of(), catalog.of(NodeCounter.REPAIRS));
        catalog.gauge("repairing", "1 while this member gets back what it has cut off its damaged"
                + " log, else 0.", catalog.of(NodeCounter.REPAIRING));
        catalog.gauge("divergence", "0 if this member's replies match the others', 1 if they differ"
                + " and no majority has decided, 2 if they differ from the majority's, 3 if it has"
                + " also stopped answering.", catalog.of(NodeCounter.DIVERGENCE));
        return List.copyOf(catalog.all);
    }

    static Metric lag(final int follower, final MetricsSampler sampler) {
        return new Metric(Kind.GAUGE, PREFIX + "follower.lag", "entries",
                "Entries in the leader's log that a follower has not stored; NaN except on the"
                        + " leader.",
                Map.of("follower", Integer.toString(follower)), () -> sampler.lag(follower),
                () -> 0);
    }

    private void addLeadership(final MetricsSampler sampler) {
        gauge("running", "1 until this member fails or is closed, then 0.",
                () -> isRunning() ? 1 : 0);
        gauge("leading", "1 while this member leads, else 0.",
                () -> counters.role() == Role.LEADER ? 1 : 0);
        gauge("leader", "The id of the leader; 0 while none is known.", of(NodeCounter.LEADER));
        gauge("term", "The newest term that this member knows.", of(NodeCounter.TERM));
        add(Kind.COUNTER, "elections", NO_UNIT, "Terms that began since this member started.",
                Map.of(), () -> counters.get(NodeCounter.TERM) - sampler.firstTerm);
        gauge("cluster.health", "0 green, 1 yellow (a voter is missing or behind), 2 red (no"
                + " leader, members disagree, or this member has stopped).",
                of(NodeCounter.CLUSTER));
        all.add(new Metric(Kind.GAUGE, PREFIX + "member.health", NO_UNIT, "0 healthy, 1 slow disk,"
                + " 2 slow state machine, 3 late main loop, 4 diverged; NaN once it has stopped.",
                Map.of(),
                () -> isRunning() ? (double) counters.get(NodeCounter.HEALTH) : Double.NaN,
                () -> 0));
    }

    private void addLog(final MetricsSampler sampler) {
        gauge("index.last", "The index of the last entry in the log.", of(NodeCounter.LAST_INDEX));
        gauge("index.commit", "The index of the last committed entry.",
                of(NodeCounter.COMMIT_INDEX));
        gauge("index.applied", "The index of the last applied entry.",
                of(NodeCounter.APPLIED_INDEX));
        gauge("index.snapshot", "The index of the last entry that the newest snapshot covers.",
                of(NodeCounter.SNAPSHOT_INDEX));
        add(Kind.COUNTER, "commits", NO_UNIT, "Committed commands that this member has executed.",
                Map.of(), of(NodeCounter.EXECUTED));
        add(Kind.COUNTER, "applied", BYTES, "Bytes of the committed entries that were applied.",
                Map.of(), sampler::appliedBytes);
        timer("sync.time", "Time from appending an entry until it is durable on this member;"
                + " sampled.", sampler.sync);
        timer("commit.time", "Time from appending an entry until it is committed, on the leader;"
                + " sampled.", sampler.commit);
        timer("apply.time", "Time that the state machine takes for a batch of commands.",
                sampler.apply);
    }

    private void addRequests() {
        gauge("sessions", "Open client sessions. Every member of a group reports the same ones, so"
                + " do not add up their values.", of(NodeCounter.SESSIONS));
        for (final NodeCounter answer : ANSWERS) {
            add(Kind.COUNTER, "answers", NO_UNIT, "Requests that this member has answered.",
                    Map.of("outcome", answer.name().toLowerCase(Locale.ROOT)), of(answer));
        }
        for (final Breaker breaker : Breaker.values()) {
            final Map<String, String> tag = Map.of("breaker", breaker.label());
            add(Kind.GAUGE, "breaker.used", BYTES, "Bytes that currently count towards a circuit"
                    + " breaker's limit.", tag, of(breaker.used()));
            add(Kind.COUNTER, "breaker.trips", NO_UNIT, "Requests that a circuit breaker refused.",
                    tag, of(breaker.trips()));
        }
    }

    private void addSecurity() {
        add(Kind.COUNTER, "tcp.expelled.connections", NO_UNIT, "TCP connections that were closed or"
                + " refused because they were over the limit, foreign, silent or not reading.",
                Map.of(), of(NodeCounter.TRANSPORT_EXPELLED));
        add(Kind.COUNTER, "security.denied.requests", NO_UNIT, "Requests that were refused because"
                + " their key lacks the right.", Map.of(), of(NodeCounter.DENIED));
        add(Kind.COUNTER, "security.rejected.frames", NO_UNIT, "Frames that were rejected because"
                + " they had no listed key, or were replayed or damaged.", Map.of(),
                of(NodeCounter.TRANSPORT_REJECTED));
        add(Kind.COUNTER, "security.refused.lists", NO_UNIT, "Changed lists of keys that this"
                + " member has refused.", Map.of(), of(NodeCounter.KEY_LISTS_REFUSED));
        gauge("security.list.outdated", "1 while this member uses an old list of keys because it"
                + " has refused the newest one, else 0.", of(NodeCounter.KEY_LIST_OUTDATED));
        gauge("security.cleartext.connections", "Connections in clear text although security is"
                + " on.", of(NodeCounter.CLEAR_TEXT));
    }

    private void addDamage(final String place, final NodeCounter counter) {
        add(Kind.COUNTER, "damage", NO_UNIT, "Failed checksums: in this member's log, in its"
                + " snapshots, or in what it received.", Map.of("place", place), of(counter));
    }

    private boolean isRunning() {
        return counters.get(NodeCounter.STOPPED) == 0;
    }

    private LongSupplier of(final NodeCounter counter) {
        return () -> counters.get(counter);
    }

    private void gauge(final String name, final String description, final LongSupplier value) {
        add(Kind.GAUGE, name, NO_UNIT, description, Map.of(), value);
    }

    private void add(final Kind kind, final String name, final String unit,
            final String description, final Map<String, String> tags, final LongSupplier value) {
        all.add(new Metric(kind, PREFIX + name, unit, description, tags,
                () -> (double) value.getAsLong(), () -> 0));
    }

    private void timer(final String name, final String description, final DurationMetric time) {
        all.add(new Metric(Kind.TIMER, PREFIX + name, "seconds", description, Map.of(),
                () -> time.totalNs() / NS_PER_SECOND, time::count));
    }
}
