package io.quorate.benchmarks.cluster;

import io.quorate.client.ClientEffort;
import io.quorate.client.QuorateClient;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.shard.ShardMap;
import io.quorate.shard.ShardedClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * Sends each request to the shard of its key. One thread calls all methods, and handlers are told
 * by {@link #doWork}.
 */
public final class ShardRoutingClient implements AutoCloseable {
    private final List<QuorateClient> clients;
    private final ShardedClient sharded;                 // null where the caller runs the clients
    private final Queue<Runnable> arrived = new ConcurrentLinkedQueue<>();

    private ShardRoutingClient(final List<QuorateClient> clients, final ShardedClient sharded) {
        this.clients = clients;
        this.sharded = sharded;
    }

    /** Wraps inline clients, one for each shard. */
    public static ShardRoutingClient inline(final List<QuorateClient> clients) {
        return new ShardRoutingClient(List.copyOf(clients), null);
    }

    /** Wraps a sharded client that runs on its own thread. */
    public static ShardRoutingClient of(final ShardedClient client, final int shards) {
        return new ShardRoutingClient(IntStream.range(0, shards).mapToObj(client::shard).toList(),
                client);
    }

    /** How many shards there are. */
    public int shards() {
        return clients.size();
    }

    /** The shard of a key, from 0. */
    public int shardOf(final String key) {
        return clients.size() == 1 ? 0
                : ShardMap.shardOf(key.getBytes(StandardCharsets.UTF_8), clients.size());
    }

    /** Submits a command to a shard, to be executed once. */
    public void submit(final int shard, final byte[] command, final Consumer<Reply> onReply) {
        clients.get(shard).submit(command, handler(onReply));
    }

    /** Submits a linearizable query to a shard. */
    public void read(final int shard, final byte[] query, final Consumer<Reply> onReply) {
        clients.get(shard).read(ReadLevel.LINEARIZABLE, query, handler(onReply));
    }

    private Consumer<Reply> handler(final Consumer<Reply> onReply) {
        return sharded == null ? onReply : reply -> arrived.add(() -> onReply.accept(reply));
    }

    /** Runs the clients and passes replies to their handlers; returns the amount of work done. */
    public int doWork() {
        int work = 0;
        if (sharded == null) {
            for (final QuorateClient client : clients) {
                work += client.doWork();
            }
        }
        for (Runnable reply = arrived.poll(); reply != null; reply = arrived.poll()) {
            reply.run();
            work++;
        }
        return work;
    }

    /** Returns the send and retry counters of each shard's client. */
    public List<ClientEffort> effort() {
        return clients.stream().map(QuorateClient::effort).toList();
    }

    @Override
    public void close() {
        if (sharded == null) {
            CloseHelper.closeAll(clients);
        } else {
            sharded.close();
        }
    }
}
