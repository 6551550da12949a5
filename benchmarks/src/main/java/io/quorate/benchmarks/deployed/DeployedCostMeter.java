package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcFiles;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.process.ProgramFinder;
import io.quorate.benchmarks.remote.PutLoadTarget;
import io.quorate.node.NodeCounter;
import io.quorate.results.Links;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * Counts what a thousand commits cost the members of a deployed cluster of three, for each length
 * of commands. Each count is the lowest of several rounds, as other work of the processes or the
 * host only adds to it.
 */
public final class DeployedCostMeter {
    /** The size of the cluster. */
    public static final int MEMBERS = 3;

    private static final List<Integer> PAYLOADS = List.of(32, 1 << 10);
    private static final int WARM_UP = 10_000;
    private static final int ROUND = 1_000;
    private static final int ROUNDS = 5;
    private static final int WIDE_WINDOW = 1024;
    private static final int WIDE_ROUND = 4 * WIDE_WINDOW;
    /** Bytes of commands in a round on disk: the log goes round more than once. */
    private static final int DISK_ROUND_BYTES = 8 << 20;
    private static final int DISK_ROUNDS = 3;
    private static final int BYTES_BESIDE_VALUE = 40;    // a put's head and key, about
    private static final String NOT_TRACED = "TracerPid:\t0";
    /**
     * The system calls with which a member sends, receives and waits; {@code ?} marks those that
     * some architectures lack.
     */
    private static final String CALLS =
            "trace=%network,?epoll_wait,?epoll_pwait,?poll,?ppoll,sched_yield";
    private static final int CALLS_COLUMN = 3;
    private static final long STRACE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long STRACE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final ProcessCluster cluster;
    private final MemberProcess leader;
    private final Links links;
    private String prefix;                               // of the counts of the current load
    private int payload;

    private DeployedCostMeter(final ProcessCluster cluster, final Links links) {
        this.cluster = cluster;
        this.links = links;
        leader = cluster.awaitLeader();
    }

    /**
     * Counts system calls, wake-ups and datagrams with one command outstanding, and all but
     * wake-ups with 1,024. System calls are omitted if strace is missing or may not trace, and
     * datagrams unless the members are on test hosts.
     */
    public static SortedMap<String, Long> systemCalls(final Links links) {
        try (ProcessCluster cluster =
                new ProcessCluster(ProcessClusterPlan.ofExamples(MEMBERS).links(links))) {
            final DeployedCostMeter meter = new DeployedCostMeter(cluster, links);
            meter.run(1, "", meter::countOneAtATime);
            meter.run(WIDE_WINDOW, "window_" + WIDE_WINDOW + ".", meter::countWideWindow);
            return meter.counts;
        }
    }

    /**
     * Counts the bytes that the leader writes with {@code fsync} under a window of 1,024 commands.
     * It uses short segments, so that files are soon reused, as in a long-running member. Returns
     * no counts if the kernel keeps none, or if the directory is in memory.
     */
    public static SortedMap<String, Long> writtenBytes(final Links links) {
        try (ProcessCluster cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(MEMBERS)
                .links(links).set("durability", "fsync").set("storage", "mapped")
                .set("segment", "1MiB").set("snapshot.bytes", "2MiB")
                .set("snapshot.keep", "2000"))) {
            final DeployedCostMeter meter = new DeployedCostMeter(cluster, links);
            meter.run(WIDE_WINDOW, "", meter::countBytes);
            return meter.counts;
        }
    }

    private void run(final int window, final String name, final Consumer<ClosedLoop> count) {
        for (final int length : PAYLOADS) {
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
        loop.complete(counts.isEmpty() ? WARM_UP : ROUND);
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

    /** The counters of a host, by the id of a process on it; on loopback all hosts are one. */
    private Map<String, LongUnaryOperator> networkCounters() {
        return new TreeMap<>(links != Links.HOSTS ? Map.of() : Map.of(
                "udp_sends", ProcFiles::udpSends,
                "datagrams_received", ProcFiles::receivedDatagrams));
    }

    /**
     * Reads the counters of members and client before and after each round. A round begins and
     * ends with all members up to date, as a follower that lags would count too little.
     */
    private void count(final Map<String, LongUnaryOperator> counters, final ClosedLoop loop,
            final int commands) {
        for (int round = 0; round < ROUNDS && !counters.isEmpty(); round++) {
            settle(loop);
            final long first = loop.offered();
            final Map<String, Long> before = read(counters);
            loop.complete(commands);
            settle(loop);
            read(counters).forEach((name, count) ->
                    keepLeast(name, count - before.get(name), loop.offered() - first));
        }
    }

    private void settle(final ClosedLoop loop) {
        loop.drain();
        final long lastIndex = leader.counter(NodeCounter.LAST_INDEX);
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
        final List<MemberProcess> traced = new ArrayList<>(cluster.members());
        traced.add(leader);
        for (final MemberProcess member : traced) {
            settle(loop);
            final long first = loop.offered();
            final long calls = countSyscalls(member.pid(), () -> {
                loop.complete(commands);
                settle(loop);
            });
            if (calls >= 0) {
                keepLeast(role(member) + ".system_calls", calls, loop.offered() - first);
            }
        }
    }

    private void countBytes(final ClosedLoop loop) {
        final int commands = DISK_ROUND_BYTES / (payload + BYTES_BESIDE_VALUE);
        for (int round = 0; round < DISK_ROUNDS; round++) {
            final long before = ProcFiles.writtenBytes(leader.pid());
            loop.complete(commands);
            keepLeast("leader.written_bytes", ProcFiles.writtenBytes(leader.pid()) - before,
                    commands);
        }
        counts.values().removeIf(bytes -> bytes <= 0);
    }

    private String role(final MemberProcess member) {
        return member == leader ? "leader" : "follower";
    }

    private void keepLeast(final String name, final long count, final long commands) {
        counts.merge(prefix + name, Math.round(1000.0 * count / commands), Math::min);
    }

    /**
     * Counts the process's system calls that send, receive or wait while {@code work} runs. Polling
     * calls are left out, as their number depends on timing. Returns -1, without running the work,
     * if strace is not available.
     */
    private static long countSyscalls(final long pid, final Runnable work) {
        if (ProgramFinder.find("strace").isEmpty()) {
            return -1;
        }
        try {
            final Path table = Files.createTempFile("quorate", ".strace");
            try {
                final Process strace = new ProcessBuilder("strace", "-f", "-c", "-e", CALLS,
                        "-o", table.toString(), "-p", Long.toString(pid))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
                if (!isTraced(pid, strace)) {
                    return -1;
                }
                work.run();
                strace.destroy();                        // it ends in order, and writes its table
                strace.waitFor();
                final List<String> rows = Files.readAllLines(table);
                return callsOf("total", rows) - 2 * callsOf("sched_yield", rows);
            } finally {
                Files.delete(table);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot count system calls with strace", e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for strace", e);
        }
    }

    private static long callsOf(final String name, final List<String> rows) {
        return rows.stream().filter(row -> row.endsWith(name))
                .mapToLong(row -> Long.parseLong(row.strip().split(" +", -1)[CALLS_COLUMN])).sum();
    }

    /** Waits until strace traces all threads; false if strace exited for lack of permission. */
    private static boolean isTraced(final long pid, final Process strace) {
        final long deadlineNs = System.nanoTime() + STRACE_TIMEOUT_NS;
        while (ProcFiles.threads(pid).stream().anyMatch(
                thread -> ProcFiles.lines(thread.resolve("status")).contains(NOT_TRACED))) {
            if (!strace.isAlive() || System.nanoTime() - deadlineNs > 0) {
                strace.destroy();
                return false;
            }
            LockSupport.parkNanos(STRACE_POLL_NS);
        }
        return true;
    }
}
