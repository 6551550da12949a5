package io.quorate.peers.locks;

import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.locks.Lock;
import io.quorate.locks.Session;
import io.quorate.node.ClusterConfig;
import io.quorate.peers.locks.LockService.LockClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/** Three processes of {@code quorate node} with the settings of the examples; clients use TCP. */
final class QuorateLockService implements LockService {
    private static final long POLL_NS = 1_000_000;

    private final ProcessCluster cluster;

    /** Starts the members, and waits for a leader. */
    QuorateLockService(final Path directory) {
        cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(3)
                .set("durability", "page-cache").clientTransport("tcp").in(directory));
        cluster.awaitLeader();
    }

    /** Connects a lock client with the client configuration in {@code file}. */
    static LockClient connect(final String file) {
        final QuorateClient client = QuorateClient.connect(ClusterConfig.load(Path.of(file)));
        final Session session = Session.builder(client, "owner")
                .timeout(Duration.ofSeconds(SESSION_SECONDS)).open();
        return new LockClient() {
            private Lock held;

            @Override
            public void lock() throws InterruptedException {
                held = session.lock("lock");
            }

            @Override
            public void unlock() {
                held.close();
            }

            @Override
            public void commit() {
                client.submit(KeyValue.put("key", "value")).join();
            }

            @Override
            public void close() {
                session.close();
                client.close();
            }
        };
    }

    @Override
    public String address() {
        return cluster.remote().file().toString();
    }

    @Override
    public List<ProcessHandle> members() {
        return cluster.members().stream().map(MemberProcess::handle).toList();
    }

    /** Connects idle clients. One thread runs them all, to leave the processors to the members. */
    @Override
    public AutoCloseable idleClients(final int count) {
        final List<QuorateClient> clients = new CopyOnWriteArrayList<>();
        final List<Session> sessions = new ArrayList<>();
        final Thread thread = new Thread(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                clients.forEach(QuorateClient::doWork);
                LockSupport.parkNanos(POLL_NS);
            }
            clients.forEach(QuorateClient::close);
        }, "idle clients");
        thread.setDaemon(true);
        thread.start();
        for (int i = 0; i < count; i++) {
            clients.add(cluster.connect(cluster.client().inline()));
            sessions.add(Session.builder(clients.get(i), "idle " + i)
                    .timeout(Duration.ofSeconds(IDLE_SESSION_SECONDS)).open());
            sessions.get(i).watch("config/" + i, change -> {});
        }
        return () -> {
            final boolean areAllOpen = sessions.stream().allMatch(Session::isOpen);
            sessions.forEach(Session::close);
            thread.interrupt();
            thread.join();
            if (!areAllOpen) {
                throw new IllegalStateException("an idle client has lost its session");
            }
        };
    }

    @Override
    public void close() {
        cluster.close();
    }
}
