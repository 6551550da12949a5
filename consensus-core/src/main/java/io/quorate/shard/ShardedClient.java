package io.quorate.shard;

import io.quorate.Idle;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.ports.WaitingIdleStrategy;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.internal.shard.ShardRunner;
import io.quorate.internal.shard.SharedClientTransport;
import io.quorate.internal.shard.SharedLivenessLinks;
import io.quorate.internal.shard.SingleGroupClientTransport;
import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.node.ClientConfig;
import io.quorate.node.Connectable;
import io.quorate.node.NodeConfig;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;

/**
 * A client of a cluster with shards. It sends each command to the shard of its key, whose leader it
 * finds by itself. Each shard is linearizable and executes each command once; commands of different
 * shards have no order.
 * <pre>
 *   try (ShardedClient client = ShardedClient.connect(ClusterConfig.load(file))) {
 *       client.submit(key, KeyValue.put(key, value)).join();
 *   }
 * </pre>
 * Any thread may call. One thread of the client's own does the work and completes the calls.
 */
public final class ShardedClient implements AutoCloseable {
    private final SharedClientTransport transport;
    private final List<QuorateClient> clients;
    private final ShardRunner[] runners;
    private final WaitingIdleStrategy idle;
    private final Thread thread;
    private volatile boolean isClosed;

    private ShardedClient(final SharedClientTransport transport, final List<QuorateClient> clients,
            final ClientConfig cluster) {
        this.transport = transport;
        this.clients = clients;
        runners = new ShardRunner[clients.size()];
        idle = new WaitingIdleStrategy(transport, this::idleNs, Idle.BACKOFF.strategy());
        for (int shard = 0; shard < runners.length; shard++) {
            runners[shard] = runner(clients.get(shard),
                    ShardMap.groupId(cluster.clusterId(), shard, runners.length));
        }
        thread = new Thread(this::run, "quorate-client-" + cluster.clusterId() + "-shards");
        thread.setDaemon(true);
        thread.start();
    }

    private ShardRunner runner(final QuorateClient client, final long groupId) {
        final ShardRunner runner =
                new ShardRunner(client::doWork, client::idleNs, transport.inputOf(groupId));
        client.wakeBy(() -> {
            runner.wake();
            idle.wake();
        });
        return runner;
    }

    /**
     * Connects to the cluster that the configuration names; a member's own configuration will do.
     */
    public static ShardedClient connect(final Connectable cluster) {
        return connect(cluster, UnaryOperator.identity());
    }

    /** Connects with other settings, such as timeouts, for the client of each shard. */
    public static ShardedClient connect(final Connectable cluster,
            final UnaryOperator<ClientBuilder> settings) {
        final ClientConfig config = cluster.client();
        return connect(config, config.members(), settings);
    }

    /** Connects to only some of the members, such as one whose status is wanted. */
    public static ShardedClient connect(final Connectable cluster, final List<Peer> members,
            final UnaryOperator<ClientBuilder> settings) {
        final ClientConfig config = cluster.client();
        final String link = config.ownLink();
        final SharedLivenessLinks links = link.equals(NodeConfig.Wire.NO_LINK) ? null
                : new SharedLivenessLinks(Adapters.liveness(link), config.clusterId());
        final SharedClientTransport transport =
                new SharedClientTransport(new SingleGroupClientTransport(config.clusterId()));
        final List<QuorateClient> clients = new ArrayList<>();
        try {
            for (int shard = 0; shard < config.shards(); shard++) {
                final ClientBuilder builder = settings.apply(builder(config, members, shard))
                        .inline().transport(config.transport(), transport);
                clients.add((links == null ? builder : builder.link(links)).connect());
            }
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(clients);
            throw e;
        }
        return new ShardedClient(transport, List.copyOf(clients), config);
    }

    /** Returns a builder for the client of one shard, without liveness links to the members. */
    public static ClientBuilder builder(final Connectable cluster, final int shard) {
        final ClientConfig config = cluster.client();
        return builder(config, config.members(), shard);
    }

    private static ClientBuilder builder(final ClientConfig cluster, final List<Peer> members,
            final int shard) {
        final ClientBuilder builder = ShardConfig.client(cluster, shard);
        for (final Peer member : members) {
            builder.member(member.id(), member.address());
        }
        return builder;
    }

    /** How many shards there are. */
    public int shards() {
        return clients.size();
    }

    /** The shard of a key, from 0. */
    public int shardOf(final byte[] key) {
        return ShardMap.shardOf(key, clients.size());
    }

    /**
     * The client of a shard. Do not close it. The built-in store and the locks refuse a key or a
     * lock's name that belongs to another shard.
     */
    public QuorateClient shard(final int shard) {
        return clients.get(shard);
    }

    /** Submits a command to the shard of {@code key}, which executes it once. */
    public CompletableFuture<Reply> submit(final byte[] key, final byte[] command) {
        return shard(shardOf(key)).submit(command);
    }

    /**
     * Submits a command to its key's shard. The client's thread passes any outcome to the handler.
     */
    public void submit(final byte[] key, final byte[] command, final Consumer<Reply> onReply) {
        shard(shardOf(key)).submit(command, onReply);
    }

    /** Sends a query to the state machine of the shard of {@code key}. */
    public CompletableFuture<Reply> read(final ReadLevel level, final byte[] key,
            final byte[] query) {
        return shard(shardOf(key)).read(level, query);
    }

    private long idleNs() {
        long shortestNs = Long.MAX_VALUE;
        for (int shard = 0; shard < clients.size(); shard++) {
            shortestNs = Math.min(shortestNs, clients.get(shard).idleNs());
        }
        return shortestNs;
    }

    /** Runs the clients of all shards until closed; errors go to the uncaught exception handler. */
    private void run() {
        clients.forEach(client -> client.calls().enter());
        try {
            while (!isClosed) {
                try {
                    idle.idle(runAll());
                } catch (final RuntimeException e) {
                    if (e instanceof AgentTerminationException) {
                        isClosed = true;
                    }
                    thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
                }
            }
        } finally {
            CloseHelper.quietCloseAll(clients);          // no call waits for a thread that ended
        }
    }

    private int runAll() {
        int work = transport.receive();
        final long nowNs = System.nanoTime();
        for (final ShardRunner runner : runners) {
            work += runner.run(nowNs);
        }
        Thread.interrupted();                            // a handler's; only close() ends this
        transport.flush();
        return work;
    }

    /** Closes the clients of all shards, as {@link QuorateClient#close} does. Idempotent. */
    @Override
    public void close() {
        isClosed = true;
        if (Thread.currentThread() != thread) {
            ThreadJoiner.awaitEnd(thread);
        }
    }
}
