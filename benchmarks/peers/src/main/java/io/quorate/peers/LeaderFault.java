package io.quorate.peers;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.Partition;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One fault of one node, ready to strike.
 *
 * @param strike begins the fault, and returns at once
 * @param repair ends it; the node is back once {@link PeerCluster#isComplete}
 * @param cancel frees what was prepared for a fault that has not struck
 */
record LeaderFault(Runnable strike, Runnable repair, Runnable cancel) {
    /** The faults that any system with a process for each node can be given. */
    static final List<Fault> ALL = List.of(Fault.KILL9, Fault.PAUSE, Fault.PARTITION,
            Fault.ONE_WAY_OUT, Fault.ONE_WAY);

    /**
     * Prepares a fault. All but a kill need a system whose processes the suite has started.
     *
     * @param longest after this time, a partition ends even if this JVM is gone
     */
    static LeaderFault prepare(final Fault fault, final PeerCluster peer, final PeerSetup config,
            final int victim, final Duration longest) {
        if (fault == Fault.KILL9) {
            return new LeaderFault(() -> peer.kill(victim), () -> peer.restart(victim), () -> {});
        }
        if (!ALL.contains(fault) || !(peer instanceof MultiProcessPeer<?> processes)) {
            throw fault.impossibleIn("this system");
        }
        if (fault == Fault.PAUSE) {
            return new LeaderFault(() -> processes.pause(victim), () -> processes.resume(victim),
                    () -> {});
        }
        final List<Host> others = IntStream.range(0, PeerCluster.NODES)
                .filter(node -> node != victim)
                .mapToObj(config::host).toList();
        final Partition partition = new Partition(config.host(victim), others, fault, longest);
        return new LeaderFault(partition::begin, () -> {
            processes.expectBack(victim);
            partition.close();
        }, partition::close);
    }
}
