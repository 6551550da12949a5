package io.quorate.peers.locks;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.locks.LockService.LockClient;
import io.quorate.peers.zookeeper.ZooKeeperSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Three processes of ZooKeeper, and clients of its leader with Curator's mutex. */
final class CuratorLockService implements LockService {
    private static final int SERVERS = 3;
    private static final int PORTS = 3;                  // for clients, the leader and elections
    /** Sessions end at a tick, so a short one is to ZooKeeper's advantage. */
    private static final String SETTINGS = ZooKeeperSettings.TUNING + """
            tickTime=500
            initLimit=40
            syncLimit=10
            forceSync=no
            """;

    private final List<Integer> ports = FreePorts.find(SERVERS * PORTS);
    private final List<ChildProcess> servers = new ArrayList<>();
    private int leadersPort;

    /** Starts the servers, and waits for a leader. */
    CuratorLockService(final Path directory) {
        for (int server = 0; server < SERVERS; server++) {
            servers.add(new ChildProcess("ZooKeeper's server " + server,
                    ChildProcess.java(List.of("-Xmx256m"), QuorumPeerMain.class,
                            List.of(configure(directory.resolve("server-" + server), server))),
                    directory.resolve("server-" + server + ".log")));
            servers.get(server).start();
        }
        ConditionWaiter.await("a leader of ZooKeeper", () -> {
            servers.forEach(ChildProcess::checkFailure);
            for (int server = 0; server < SERVERS && leadersPort == 0; server++) {
                leadersPort = leads(ports.get(server * PORTS)) ? ports.get(server * PORTS) : 0;
            }
            return leadersPort != 0;
        });
    }

    private String configure(final Path data, final int self) {
        final StringBuilder text = new StringBuilder(SETTINGS + "dataDir=" + data
                + "\nclientPortAddress=127.0.0.1\nclientPort=" + ports.get(self * PORTS) + "\n");
        for (int server = 0; server < SERVERS; server++) {
            text.append("server." + (server + 1) + "=127.0.0.1:" + ports.get(server * PORTS + 1)
                    + ":" + ports.get(server * PORTS + 2) + "\n");
        }
        try {
            Files.writeString(Files.createDirectories(data).resolve("myid"), self + 1 + "\n");
            return Files.writeString(data.resolve("zoo.cfg"), text).toString();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write ZooKeeper's configuration", e);
        }
    }

    private static boolean leads(final int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(1_000);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .contains("Mode: leader");
        } catch (final IOException notYetListening) {
            return false;
        }
    }

    private static CuratorFramework open(final String address, final int sessionSeconds)
            throws InterruptedException {
        final int sessionMs = (int) TimeUnit.SECONDS.toMillis(sessionSeconds);
        final CuratorFramework client = CuratorFrameworkFactory.builder().connectString(address)
                .ensembleTracker(false).sessionTimeoutMs(sessionMs).connectionTimeoutMs(sessionMs)
                .retryPolicy(new RetryOneTime(100)).build();
        client.start();
        if (!client.blockUntilConnected(ConditionWaiter.SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("Curator has not connected to " + address);
        }
        return client;
    }

    /** Connects to the server at that address. */
    static LockClient connect(final String address) throws Exception {
        final CuratorFramework client = open(address, SESSION_SECONDS);
        final InterProcessMutex mutex = new InterProcessMutex(client, "/lock");
        client.create().orSetData().forPath("/key");
        return new LockClient() {
            @Override
            public void lock() throws Exception {
                mutex.acquire();
            }

            @Override
            public void unlock() throws Exception {
                mutex.release();
            }

            @Override
            public void commit() throws Exception {
                client.setData().forPath("/key", new byte[4]);
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    @Override
    public String address() {
        return "127.0.0.1:" + leadersPort;
    }

    @Override
    public List<ProcessHandle> members() {
        return servers.stream().map(ChildProcess::handle).toList();
    }

    @Override
    public AutoCloseable idleClients(final int count) throws Exception {
        final List<CuratorFramework> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            clients.add(open(address(), IDLE_SESSION_SECONDS));
            clients.get(i).checkExists().usingWatcher((Watcher) event -> {})
                    .forPath("/config" + i);
        }
        return () -> clients.parallelStream().forEach(CuratorFramework::close);
    }

    @Override
    public void close() {
        servers.forEach(ChildProcess::kill);
        servers.forEach(ChildProcess::awaitEnd);
    }
}
