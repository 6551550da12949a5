package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.load.ClientTarget;
import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.operator.AdminClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeCounter;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.client.RemoteCluster;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/** Reads a key that does not exist, whatever the command is. */
final class GetLoadTarget extends ClientTarget {
    private static final String KEY = "bench-" + Long.toHexString(new SecureRandom().nextLong());
    private static final byte[] QUERY = KeyValue.get(KEY);
    private static final int PROBES = 20;

    private final ReadLevel level;
    private final boolean isForLeader;
    private final Consumer<Reply> onReply = this::onReply;

    /** Reads at the member of that id; 0 is the leader. */
    GetLoadTarget(final RemoteCluster cluster, final ReadLevel level, final int member,
            final int window) {
        super(cluster.client().onlyListedMembers().window(window), asked(cluster, member));
        this.level = level;
        isForLeader = member == 0;
        findLeader();
    }

    private void findLeader() {
        if (!isForLeader) {
            return;
        }
        try {
            new AdminClient(client, () -> client.idle(client.doWork())).findLeader();
        } catch (final ClientException e) {
            throw new IllegalStateException("member=0 asks for the leader, but no leader was"
                    + " found: " + e.getMessage() + ". If there is one, list it in the cluster's"
                    + " file", e);
        }
    }

    /** A client that only reads stays with its member when another one takes over. */
    @Override
    public void noteLeader() {
        findLeader();
        super.noteLeader();
    }

    /** Throws if the leader confirms lease reads by heartbeat rounds, as it has no lease. */
    static void requireLease(final RemoteCluster cluster) {
        try (GetLoadTarget leader = new GetLoadTarget(cluster, ReadLevel.LEASE, 0, 1)) {
            final QuorateClient client = leader.client;
            final LongSupplier missed = () -> await(client, client.counters())
                    .getOrDefault(NodeCounter.LEASE_MISSED.label(), 0L);
            final long before = missed.getAsLong();
            for (int i = 0; i < PROBES; i++) {
                await(client, client.read(ReadLevel.LEASE, QUERY));
            }
            if (missed.getAsLong() - before >= PROBES) {
                throw new IllegalStateException("the leader holds no lease, so level=lease would"
                        + " measure linearizable reads; set promise in the members' files");
            }
        }
    }

    private static List<Peer> asked(final RemoteCluster cluster, final int member) {
        final List<Peer> asked = cluster.members().stream()
                .filter(peer -> member == 0 || peer.id() == member).toList();
        if (asked.isEmpty()) {
            throw new IllegalArgumentException("member " + member + " is not listed in "
                    + cluster.file() + "; use a listed id, or 0 for the leader");
        }
        return asked;
    }

    @Override
    public boolean offer(final DirectBuffer command, final int offset, final int length) {
        client.read(level, QUERY, onReply);
        return true;
    }

    private void onReply(final Reply reply) {
        onAnswer(reply.outcome());
    }

    @Override
    public String toString() {
        return "reads from a remote cluster";
    }
}
