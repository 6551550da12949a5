package io.quorate.tools.gate;

import io.quorate.benchmarks.deployed.MemberProtocol;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.IndependentClients;
import io.quorate.benchmarks.load.TimedLoadLoop;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcFiles;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.remote.PutLoadTarget;
import io.quorate.node.NodeCounter;
import io.quorate.results.Links;
import io.quorate.server.cli.BadInputException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Counts what a thousand commits cost the members of a deployed cluster of three, for each length
 * of commands. Each count is the lowest of several rounds, as other work of the processes or the
 * host only adds to it.
 */
final class DeployedCostMeter {
    /** The size of the cluster. */
    public static final int MEMBERS = 3;

    /** Begins the names of the counts under many independent clients. */
    public static final String MANY_CLIENTS = "commits_1000.bytes_32.clients_500.";

    private static final int CLIENTS = 500;
    private static final List<Integer> PAYLOADS = List.of(32, 1 << 10);
    /**
     * For each length, as a new client and length make the JIT compilers start over. While they
     * work, a member does not poll, and may sleep before each datagram.
     */
    private static final int WARM_UP = 25_000;
    private static final int ROUND = 1_000;
    private static final int ROUNDS = 5;
    private static final int ATTEMPTS = 5;               // at a round under one leader
    private static final int WIDE_WINDOW = 1024;
    private static final int WIDE_ROUND = 4 * WIDE_WINDOW;
    /** Bytes of commands in a round on disk: the log goes round more than once. */
    private static final int DISK_ROUND_BYTES = 8 << 20;
    private static final int DISK_ROUNDS = 3;
    private static final int BYTES_BESIDE_VALUE = 40;    // a put's head and key, about

    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final ProcessCluster cluster;
    private final Links links;
    private final Consumer<String> progress;
    private MemberProcess leader;                        // of the current round
    private String prefix;                               // of the counts of the current load
    private int payload;

    private DeployedCostMeter(final ProcessCluster cluster, final Links links,
            final Consumer<String> progress) {
        this.cluster = cluster;
        this.links = links;
        this.progress = progress;
        leader = cluster.awaitLeader();
    }

    /**
     * Counts system calls, wake-ups and datagrams with one command outstanding, and all but
     * wake-ups with 1,024. System calls are omitted if strace is missing or may not trace, and
     * datagrams unless the members are on test hosts.
     */
    public static SortedMap<String, Long> systemCalls(final Links links,
            final Consumer<String> progress) {
        try (ProcessCluster cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(MEMBERS)
                .links(links).set("durability", "page-cache"))) {
            final DeployedCostMeter meter = new DeployedCostMeter(cluster, links, progress);
            meter.run(1, "", meter::countOneAtATime);
            meter.run(WIDE_WINDOW, "window_" + WIDE_WINDOW + ".", meter::countWideWindow);
            meter.countManyClients();
            return meter.counts;
        }
    }

    /**
     * Counts the bytes that the leader writes with {@code fsync} under a window of 1,024 commands.
     * It uses short segments, so that files are soon reused, as in a long-running member. Returns
     * no counts if the kernel keeps none, or if the directory is in memory.
     */
    public static SortedMap<String, Long> writtenBytes(final Links links,
            final Consumer<String> progress) {
        try (ProcessCluster cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(MEMBERS)
                .links(links).set("durability", "fsync").set("storage", "mapped")
                .set("segment", "1MiB").set("snapshot.bytes", "2MiB")
                .set("snapshot.keep", "2000"))) {
            final DeployedCostMeter meter = new DeployedCostMeter(cluster, links, progress);
            meter.run(WIDE_WINDOW, "", meter::countBytes);
            return meter.counts;
        }
    }

    private void run(final int window, final String name, final Consumer<ClosedLoop> count) {
        for (final int length : PAYLOADS) {
            progress.accept("commands of " + length + " bytes, " + window + " outstanding");
            payload = length;
            prefix = "commits_1000.bytes_" + payload + "." + name;
            try (PutLoadTarget target = new PutLoadTarget(cluster.remote(), window, payload)) {
                final ClosedLoop loop = new ClosedLoop(target, window, payload);
                count.accept(loop);
                loop.drain();
                target.verify();
                cluster.awaitCaughtUp();
            }
        }
    }

    private void countOneAtATime(final ClosedLoop loop) {
        loop.complete(WARM_UP);
        final Map<String, LongUnaryOperator> counters = networkCounters();
        counters.put("waits", ProcFiles::waits);
        count(counters, loop, ROUND);
        trace(loop, ROUND);
    }

    private void countWideWindow(final ClosedLoop loop) {
        loop.complete(WIDE_ROUND);
        count(networkCounters(), loop, WIDE_ROUND);
        trace(loop, WIDE_ROUND);
    }

    /** The leader sends little else than entries by UDP, so its sends tell their batches. */
    private void countManyClients() {
        if (links != Links.HOSTS) {
            return;
        }
        progress.accept(CLIENTS + " independent clients");
        prefix = MANY_CLIENTS;
        try (IndependentClients loop = new IndependentClients(
                MemberProtocol.of(cluster, CLIENTS, false), PAYLOADS.get(0), 0)) {
            loop.complete(2 * WARM_UP);
            for (int round = 0; round < ROUNDS; round++) {
                keepLeast(loop, () -> {
                    final long before = ProcFiles.udpSends(leader.pid());
                    commit(loop, WARM_UP);
                    return Map.of("leader.udp_sends", ProcFiles.udpSends(leader.pid()) - before);
                });
            }
            loop.verify();
        }
    }

    /** The counters of a host, by the id of a process on it; on loopback all hosts are one. */
    private Map<String, LongUnaryOperator> networkCounters() {
        return new TreeMap<>(links != Links.HOSTS ? Map.of() : Map.of(
                "udp_sends", ProcFiles::udpSends,
                "datagrams_received", ProcFiles::receivedDatagrams));
    }

    /** Reads the counters of members and client before and after each round. */
    private void count(final Map<String, LongUnaryOperator> counters, final ClosedLoop loop,
            final int commands) {
        for (int round = 0; round < ROUNDS && !counters.isEmpty(); round++) {
            keepLeast(loop, () -> {
                final Map<String, Long> before = read(counters);
                commit(loop, commands);
                final Map<String, Long> costs = read(counters);
                costs.replaceAll((name, count) -> count - before.get(name));
                return costs;
            });
        }
    }

    private void commit(final TimedLoadLoop loop, final int commands) {
        loop.complete(commands);
        settle(loop);
    }

    /** Brings all members up to date, as a follower that lags would count too little. */
    private void settle(final TimedLoadLoop loop) {
        loop.drain();
        final long lastIndex = cluster.awaitLeader().counter(NodeCounter.LAST_INDEX);
        cluster.await("all members have the leader's log", () -> cluster.members().stream()
                .allMatch(member -> member.counter(NodeCounter.LAST_INDEX) >= lastIndex));
    }

    private Map<String, Long> read(final Map<String, LongUnaryOperator> counters) {
        final Map<String, Long> values = new TreeMap<>();
        counters.forEach((what, counter) -> {
            for (final MemberProcess member : cluster.members()) {
                values.put(role(member) + "." + what, counter.applyAsLong(member.pid()));
            }
        });
        if (links == Links.HOSTS) {
            networkCounters().forEach((what, counter) -> values.put("client." + what,
                    counter.applyAsLong(ProcessHandle.current().pid())));
        }
        return values;
    }

    /** Counts system calls in two rounds of the leader and one of each follower. */
    private void trace(final ClosedLoop loop, final int commands) {
        for (final MemberProcess member : cluster.members()) {
            keepLeast(loop, () -> callsOf(member, loop, commands));
        }
        keepLeast(loop, () -> callsOf(leader, loop, commands));
    }

    private Map<String, Long> callsOf(final MemberProcess member, final ClosedLoop loop,
            final int commands) {
        final long calls = SystemCallCounter.count(member.pid(), () -> commit(loop, commands));
        return calls < 0 ? Map.of() : Map.of(role(member) + ".system_calls", calls);
    }

    private void countBytes(final ClosedLoop loop) {
        final int commands = DISK_ROUND_BYTES / (payload + BYTES_BESIDE_VALUE);
        for (int round = 0; round < DISK_ROUNDS; round++) {
            keepLeast(loop, () -> {
                final long before = ProcFiles.writtenBytes(leader.pid());
                commit(loop, commands);
                return Map.of("leader.written_bytes",
                        ProcFiles.writtenBytes(leader.pid()) - before);
            });
        }
        counts.values().removeIf(bytes -> bytes <= 0);
    }

    private String role(final MemberProcess member) {
        return member == leader ? "leader" : "follower";
    }

    /**
     * Runs a round, and keeps each of its costs that is the lowest so far. A round with an election
     * is repeated, as its costs are neither those of a leader nor those of a follower.
     */
    private void keepLeast(final TimedLoadLoop loop,
            final Supplier<Map<String, Long>> round) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            settle(loop);
            leader = cluster.awaitLeader();
            final long term = leader.counter(NodeCounter.TERM);
            final long first = loop.offered();
            final Map<String, Long> costs = round.get();
            if (leader == cluster.awaitLeader() && leader.counter(NodeCounter.TERM) == term) {
                costs.forEach((name, cost) -> counts.merge(prefix + name,
                        Math.round(1000.0 * cost / (loop.offered() - first)), Math::min));
                return;
            }
            progress.accept("repeating a round, because there was an election");
        }
        throw new BadInputException("there was an election in each of " + ATTEMPTS
                + " rounds in a row; run the gate again when the machine is less busy");
    }
}
