package io.quorate.peers.locks;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.ProcessCpuTime;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.locks.CompetingLockOwnerMain.Turn;
import io.quorate.peers.locks.LockService.LockClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The measurements on one running system. This JVM is one owner, and a child is the other. */
final class LockMeasurementRun {
    private static final int COMMITS = 200;
    /** For members to connect to a new owner, and for its compiler to calm down. */
    private static final long BEFORE_KILL_MS = 700;
    /** An idle member runs its code seldom, so its JIT compiler goes on for about a minute. */
    private static final long SETTLING_PER_MEASURING = 6;

    private final LockServiceKind system;
    private final LockService service;
    private final LockClient client;
    private final Path directory;
    private int children;

    LockMeasurementRun(final LockServiceKind system, final LockService service,
            final LockClient client, final Path directory) {
        this.system = system;
        this.service = service;
        this.client = client;
        this.directory = directory;
    }

    /**
     * Measures lock handovers between this JVM and another owner, in both directions: from one
     * owner's call of unlock until the other's call of lock returns.
     */
    List<Long> handoversNs(final int seconds, final Path jdk) throws Exception {
        final ChildProcess other = startOwner(jdk, seconds);
        try {
            final List<Turn> own = CompetingLockOwnerMain.takeTurns(client, seconds);
            awaitLine(other, CompetingLockOwnerMain.DONE);
            final List<Turn> others = linesOf(other).stream()
                    .filter(line -> line.startsWith(CompetingLockOwnerMain.TURN))
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Turn(Long.parseLong(words[1]), Long.parseLong(words[2])))
                    .toList();
            return handoversNs(own, others);
        } finally {
            other.kill();
            other.awaitEnd();
        }
    }

    /** The duration of each handover, from one owner's unlock until the other has the lock. */
    static List<Long> handoversNs(final List<Turn> own, final List<Turn> others) {
        final NavigableSet<Turn> all =
                new TreeSet<>((one, other) -> Long.signum(one.lockedNs() - other.lockedNs()));
        all.addAll(own);
        all.addAll(others);
        final List<Long> times = new ArrayList<>();
        for (final Turn turn : all) {
            final Turn before = all.lower(turn);
            if (before != null && own.contains(before) != own.contains(turn)) {
                if (turn.lockedNs() - before.unlockingNs() < 0) {
                    throw new IllegalStateException("two owners held the lock at once");
                }
                times.add(turn.lockedNs() - before.unlockingNs());
            }
        }
        return times;
    }

    /** Measures the latencies of single commits, with a lock's hold time between them. */
    List<Long> commitsNs() throws Exception {
        final List<Long> times = new ArrayList<>();
        for (int i = 0; i < COMMITS; i++) {
            LockSupport.parkNanos(CompetingLockOwnerMain.HOLD_NS);
            final long beganNs = System.nanoTime();
            client.commit();
            times.add(System.nanoTime() - beganNs);
        }
        return times;
    }

    /**
     * Measures the time from {@code kill -9} of a lock owner, which runs on {@code jdk}, until this
     * JVM holds the lock.
     */
    long takeoverNs(final Path jdk) throws Exception {
        final ChildProcess owner = startOwner(jdk, 0);
        try {
            final FutureTask<Long> locked = new FutureTask<>(() -> {
                client.lock();
                final long lockedNs = System.nanoTime();
                client.unlock();
                return lockedNs;
            });
            new Thread(locked, "next owner").start();
            TimeUnit.MILLISECONDS.sleep(BEFORE_KILL_MS);
            if (locked.isDone()) {
                throw new IllegalStateException("the lock was granted while its owner was still"
                        + " alive");
            }
            final long killedNs = System.nanoTime();
            owner.kill();
            return locked.get(ConditionWaiter.SECONDS, TimeUnit.SECONDS) - killedNs;
        } finally {
            owner.kill();
            owner.awaitEnd();
        }
    }

    /** The share of a core that the busiest member takes, with that many idle clients. */
    @SuppressWarnings("try")                     // the clients are only to be there
    double idleShare(final int clients, final int seconds) throws Exception {
        try (AutoCloseable idle = service.idleClients(clients)) {
            TimeUnit.SECONDS.sleep(SETTLING_PER_MEASURING * seconds);
            final List<ProcessHandle> members = service.members();
            final long[] before = members.stream().mapToLong(ProcessCpuTime::cpuNs).toArray();
            final long beganNs = System.nanoTime();
            TimeUnit.SECONDS.sleep(seconds);
            return IntStream.range(0, before.length)
                    .mapToLong(i -> ProcessCpuTime.cpuNs(members.get(i)) - before[i]).max()
                    .orElseThrow() / (double) (System.nanoTime() - beganNs);
        }
    }

    private ChildProcess startOwner(final Path jdk, final int seconds) {
        final List<String> command = new ArrayList<>(ChildProcess.java(List.of("-Xmx256m"),
                CompetingLockOwnerMain.class,
                List.of(system.name(), service.address(), Integer.toString(seconds))));
        command.set(0, jdk.resolve("bin").resolve("java").toString());
        final ChildProcess owner = new ChildProcess("an owner of " + system, command,
                directory.resolve("owner-" + ++children + ".log"));
        owner.start();
        awaitLine(owner, CompetingLockOwnerMain.READY);
        return owner;
    }

    private static void awaitLine(final ChildProcess owner, final String line) {
        ConditionWaiter.await("'" + line + "' from the other owner", () -> {
            final boolean hasEnded = !owner.handle().isAlive();
            final boolean isThere = linesOf(owner).contains(line);
            if (hasEnded && !isThere) {
                owner.checkFailure();
            }
            return isThere;
        });
    }

    private static List<String> linesOf(final ChildProcess owner) {
        try {
            return Files.readAllLines(owner.log());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
