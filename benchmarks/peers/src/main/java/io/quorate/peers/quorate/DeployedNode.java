package io.quorate.peers.quorate;

import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.node.NodeCounter;
import io.quorate.peers.PeerNodeProcess;

/** A member of a cluster of processes, as the counters that it publishes show it. */
record DeployedNode(MemberProcess process) implements PeerNodeProcess {
    @Override
    public boolean isLeader() {
        return isAlive() && process.leads();
    }

    @Override
    public long term() {
        return process.counter(NodeCounter.TERM);
    }

    @Override
    public long position() {
        return process.counter(NodeCounter.APPLIED_INDEX);
    }

    @Override
    public long applied() {
        return process.counter(NodeCounter.EXECUTED);
    }
}
