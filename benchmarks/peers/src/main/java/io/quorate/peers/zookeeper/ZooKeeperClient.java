package io.quorate.peers.zookeeper;

import io.quorate.peers.adapter.AnsweredCommandQueue;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.peers.adapter.PeerCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * ZooKeeper's own client. A command sets the data of one node, so that the node's version counts
 * commands. A key is a node below the root.
 */
final class ZooKeeperClient implements KeyValueClient {
    /** The node whose data commands set. */
    static final String PATH = "/quorate";

    private static final int ANY_VERSION = -1;

    private final String servers;
    private final int sessionMs;
    private ZooKeeper session;

    /** Connects to one of these servers, which are separated by commas. */
    ZooKeeperClient(final String servers, final int sessionMs) {
        this.sessionMs = sessionMs;
        this.servers = servers;
        ConditionWaiter.await("ZooKeeper's client to connect",
                () -> session().getState().isConnected());
    }

    /** Opens a new session if the last one has expired, as an application has to. */
    private ZooKeeper session() {
        if (session == null || !session.getState().isAlive()) {
            try {
                session = new ZooKeeper(servers, sessionMs, event -> {});
            } catch (final IOException e) {
                throw new UncheckedIOException("ZooKeeper's client cannot connect to its servers",
                        e);
            }
        }
        return session;
    }

    @Override
    public CompletableFuture<?> insert(final String key, final byte[] value) {
        final CompletableFuture<String> done = new CompletableFuture<>();
        session().create("/" + key, value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT,
                (code, path, context, name) -> complete(done, code, name), null);
        return done;
    }

    @Override
    public CompletableFuture<?> update(final String key, final byte[] value) {
        final CompletableFuture<String> done = new CompletableFuture<>();
        session().setData("/" + key, value, ANY_VERSION,
                (code, path, context, stat) -> complete(done, code, path), null);
        return done;
    }

    @Override
    public CompletableFuture<byte[]> read(final String key) {
        final CompletableFuture<byte[]> done = new CompletableFuture<>();
        session().getData("/" + key, false,
                (code, path, context, data, stat) -> complete(done, code, data), null);
        return done;
    }

    private static <T> void complete(final CompletableFuture<T> future, final int code,
            final T result) {
        if (code == Code.OK.intValue()) {
            future.complete(result);
        } else {
            future.completeExceptionally(KeeperException.create(Code.get(code)));
        }
    }

    @Override
    public void close() {
        try {
            session.close();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends the commands of a {@link PeerCluster}. */
    static final class Commands implements AutoCloseable {
        private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();
        private final StatCallback onSet = (code, path, number, stat) -> {
            if (code == Code.OK.intValue()) {
                inbox.put((Long) number);
            }
        };
        private final ZooKeeperClient client;

        /** Under load the session is on the leader. For failovers the client picks any server. */
        Commands(final ZooKeeperSettings settings, final int leader) {
            client = new ZooKeeperClient(IntStream.range(0, PeerCluster.NODES)
                    .filter(node -> node == leader || settings.config().keepsLog())
                    .mapToObj(settings::forClients).collect(Collectors.joining(",")),
                    settings.sessionMs());
            // A server that is still starting may drop the connection.
            ConditionWaiter.await("ZooKeeper to create " + PATH, () -> client
                    .insert(PATH.substring(1), new byte[0]).handle((name, error) -> error == null
                            || error instanceof KeeperException.NodeExistsException).join());
        }

        void send(final long number, final byte[] command) {
            client.session().setData(PATH, command, ANY_VERSION, onSet, number);
        }

        void poll(final LongConsumer onAnswer) {
            inbox.poll(onAnswer);
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
