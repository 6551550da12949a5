package io.quorate.peers.adapter;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/** A system whose nodes this JVM starts, within itself or as processes. */
public abstract class LocallyStartedPeer<N extends PeerNode> implements PeerCluster {
    /** By their ids. */
    protected final List<N> nodes = new ArrayList<>();
    private int leader = -1;

    /** Starts a node, with the next id. */
    protected final void start(final N node) {
        nodes.add(node);
        node.start();
    }

    /** Waits until one of the nodes leads, and returns it. */
    protected final int awaitLeader(final String system) {
        ConditionWaiter.await("a leader of " + system, () -> leader() >= 0);
        return leader;
    }

    /** Returns that many free addresses, as {@code HOST:PORT}, for each node in turn. */
    protected static List<String> endpoints(final PeerSetup config, final int each) {
        return IntStream.range(0, NODES).mapToObj(config::host).flatMap(host -> host.freePorts(each)
                .stream().map(port -> host.address() + ":" + port)).toList();
    }

    /** Copies a command into an array, for a system that takes arrays. */
    protected static byte[] bytes(final DirectBuffer command, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        command.getBytes(offset, bytes);
        return bytes;
    }

    @Override
    public final int leader() {
        if (leader < 0 || !nodes.get(leader).isLeader()) {
            leader = newestLeader();
        }
        return leader;
    }

    /** Asks all nodes, and returns the one that leads in the newest term; -1 if none does. */
    public final int newestLeader() {
        int newest = -1;
        for (int node = 0; node < nodes.size(); node++) {
            if (nodes.get(node).isLeader()
                    && (newest < 0 || nodes.get(node).term() > nodes.get(newest).term())) {
                newest = node;
            }
        }
        return newest;
    }

    @Override
    public final void kill(final int node) {
        nodes.get(node).kill();
    }

    @Override
    public void restart(final int node) {
        nodes.get(node).start();
    }

    @Override
    public final long applied() {
        return leader() < 0 ? 0 : nodes.get(leader).applied();
    }

    /** Describes the first node, as the others differ from it only in their addresses. */
    @Override
    public String describeSettings() {
        return nodes.get(0).describeSettings();
    }

    /** Kills all running nodes. */
    @Override
    public void close() {
        nodes.stream().filter(PeerNode::isAlive).forEach(PeerNode::kill);
    }
}
