package io.quorate.peers;

import io.quorate.benchmarks.process.ProcessCpuTime;
import java.util.List;
import java.util.stream.Stream;

/** A system with a process for each node. */
public abstract class MultiProcessPeer<N extends PeerNodeProcess> extends LocallyStartedPeer<N> {
    private long toCatchUp;
    private int restarted = -1;

    /** A system without nodes as yet. */
    protected MultiProcessPeer() {
    }

    /** Restarts a node. It counts as back once it has applied what the leader has by now. */
    @Override
    public final void restart(final int node) {
        toCatchUp = applied();
        restarted = node;
        super.restart(node);
    }

    @Override
    public final boolean isComplete() {
        return restarted < 0 || nodes.get(restarted).applied() >= toCatchUp;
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
