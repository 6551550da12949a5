package io.quorate.peers;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerNodeProcess;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.results.peers.ComparedSystems;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/**
 * One Redis server as the floor of a key-value workload. It replicates nothing. With {@code fsync}
 * it syncs its append-only file before it answers, and otherwise it writes nothing to disk.
 */
final class RedisPeer extends MultiProcessPeer<PeerNodeProcess> implements KeyValueClient.Source {
    static final PeerKind KIND = PeerKind.external(ComparedSystems.FLOOR, PeerKind.Way.DEPLOYED,
            durability -> RedisServer.hindrance(), PeerKind.QUORATE.lowest(), RedisPeer::new);

    private final RedisServer server;

    private RedisPeer(final PeerSetup config) {
        server = new RedisServer(config.host(0), config.directory(), config.isSynced());
        nodes.add(new Node(server.process()));
    }

    @Override
    public KeyValueClient connect(final int number) {
        return new RedisClient(server.address());
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        throw new UnsupportedOperationException("Redis commits no commands; connect a client");
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        throw new UnsupportedOperationException("Redis commits no commands; connect a client");
    }

    @Override
    public String describeSettings() {
        return ComparedSystems.VERSION + RedisServer.version() + "\n" + server.describeSettings();
    }

    /** The only node, which has no log of commands. */
    private record Node(ChildProcess process) implements PeerNodeProcess {
        @Override
        public boolean isLeader() {
            return isAlive();
        }

        @Override
        public long applied() {
            return 0;
        }
    }
}
