package io.quorate.peers.adapter;

import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A system with several Raft groups on the same three nodes, submitted to in the leaders' process.
 * Commands go to the groups in turns, and leaders are spread over the nodes. It is measured under
 * load only.
 */
public abstract class MultiGroupPeer implements PeerCluster {
    /** How many groups are measured: the layouts of such a peer. */
    public static final List<String> COUNTS = List.of("1", "3", "12", "48");
    /** No burst of other work shall depose a leader; but the first election waits for it. */
    protected static final int ELECTION_TIMEOUT_MS = 2_000;

    /** The number of groups. */
    protected final int groups;

    /** A system with that many groups. */
    protected MultiGroupPeer(final int groups) {
        this.groups = groups;
    }

    /** Submits a command to the leader of a group; false if it was not taken. */
    protected abstract boolean send(int group, DirectBuffer command, int offset, int length);

    /** How many commands the leader of a group has applied. */
    protected abstract long applied(int group);

    @Override
    public final boolean send(final DirectBuffer command, final int offset, final int length) {
        return send((int) (command.getLong(offset) % groups), command, offset, length);
    }

    @Override
    public final long applied() {
        long applied = 0;
        for (int group = 0; group < groups; group++) {
            applied += applied(group);
        }
        return applied;
    }

    /** Returns false, as the groups answer independently of each other. */
    @Override
    public final boolean isOrdered() {
        return false;
    }

    /** The node that is to lead a group. */
    protected static int leaderOf(final int group) {
        return group % NODES;
    }

    /** Returns -1, as each group has its own leader. */
    @Override
    public final int leader() {
        return -1;
    }

    @Override
    public final void kill(final int node) {
        throw new UnsupportedOperationException("failovers are not measured with --groups");
    }

    @Override
    public final void restart(final int node) {
        throw new UnsupportedOperationException("failovers are not measured with --groups");
    }
}
