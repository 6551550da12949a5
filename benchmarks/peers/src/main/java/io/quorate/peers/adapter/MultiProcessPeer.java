package io.quorate.peers.adapter;

import io.quorate.benchmarks.process.ProcessCpuTime;
import java.util.List;
import java.util.stream.Stream;

/** A system with a process for each node. */
public abstract class MultiProcessPeer<N extends PeerNodeProcess> extends LocallyStartedPeer<N> {
    private long toCatchUp;
    private int returning = -1;

    /** A system without nodes as yet. */
    protected MultiProcessPeer() {
    }

    @Override
    public final void restart(final int node) {
        expectBack(node);
        super.restart(node);
    }

    /** Stops a node's process with SIGSTOP. */
    public final void pause(final int node) {
        nodes.get(node).process().pause(true);
    }

    /** Lets a paused node go on. */
    public final void resume(final int node) {
        expectBack(node);
        nodes.get(node).process().pause(false);
    }

    /** The node counts as back once it has applied what the leader has by now. */
    public final void expectBack(final int node) {
        final int leader = newestLeader();
        toCatchUp = leader < 0 ? 0 : nodes.get(leader).applied();
        returning = node;
    }

    /** Returns the term of the newest leader; -1 while there is none. */
    public final long term() {
        final int leader = newestLeader();
        return leader < 0 ? -1 : nodes.get(leader).term();
    }

    @Override
    public final boolean isComplete() {
        if (returning < 0) {
            return true;
        }
        final N node = nodes.get(returning);
        return node.isAlive() && node.applied() >= toCatchUp && node.isReadyToLead();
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
