package io.quorate.peers;

import io.quorate.benchmarks.deployed.ProcessCpuTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** A system with a process for each node. */
public abstract class MultiProcessPeer<N extends PeerNodeProcess> extends LocallyStartedPeer<N> {
    /**
     * How long a node loads and compiles code after it has joined. If the leader were killed within
     * that time, the failover would last several times as long.
     */
    static final int WARM_UP_SECONDS = 4;

    private final LongSupplier clockNs;
    private boolean haveAllJoined;                       // at joinedNs
    private long joinedNs;
    private long toCatchUp;
    private int restarted = -1;

    /** A system without nodes as yet. */
    protected MultiProcessPeer() {
        this(System::nanoTime);
    }

    MultiProcessPeer(final LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    /**
     * Restarts a node. The node counts as back once it has caught up with the leader and its JVM
     * has warmed up.
     */
    @Override
    public final void restart(final int node) {
        toCatchUp = applied();
        restarted = node;
        super.restart(node);
        haveAllJoined = false;
    }

    @Override
    public final boolean isComplete() {
        final long nowNs = clockNs.getAsLong();
        if (!haveAllJoined) {
            haveAllJoined = restarted < 0 || nodes.get(restarted).applied() >= toCatchUp;
            joinedNs = nowNs;
        }
        return haveAllJoined && nowNs - joinedNs >= TimeUnit.SECONDS.toNanos(WARM_UP_SECONDS);
    }

    @Override
    public final boolean isCaughtUp() {
        nodes.forEach(node -> node.process().checkFailure());
        return nodes.stream().mapToLong(PeerNodeProcess::position).distinct().count() == 1;
    }

    @Override
    public final long outsideCpuNs() {
        return processes().mapToLong(ProcessCpuTime::cpuNs).sum();
    }

    @Override
    public final long outsideCompilerNs() {
        return processes().mapToLong(ProcessCpuTime::compilerNsOf).sum();
    }

    @Override
    public final List<ProcessHandle> nodeProcesses() {
        return processes().toList();
    }

    private Stream<ProcessHandle> processes() {
        return nodes.stream().map(node -> node.process().handle());
    }

    @Override
    public final boolean isOfThisJvm() {
        return false;
    }

    /** Ends all processes. */
    @Override
    public void close() {
        nodes.forEach(PeerNodeProcess::kill);
        nodes.forEach(node -> node.process().awaitEnd());
    }
}
