package io.quorate.peers.zookeeper;

import io.quorate.benchmarks.process.Host;
import io.quorate.peers.adapter.JvmNodeProcess;
import io.quorate.peers.adapter.NodeStatus;
import io.quorate.peers.adapter.PeerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.server.util.ZxidUtils;

/** One ZooKeeper server, across its restarts, started as its own main class does it. */
final class EnsembleMember implements PeerNode {
    private static final long PUBLISH_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Path file;
    private Life life;
    private boolean isAlive;

    /** A server with that {@code zoo.cfg}, which does not run yet. */
    EnsembleMember(final Path file) {
        this.file = file;
    }

    /** Writes a server's files into a directory of its host, and returns its {@code zoo.cfg}. */
    static Path configure(final ZooKeeperSettings settings, final int node, final Path data) {
        final Host host = settings.config().host(node);
        host.call(() -> Files.createDirectories(data));
        host.write(data.resolve("myid"), Integer.toString(node + 1));
        return host.write(data.resolve("zoo.cfg"), settings.file(node, data));
    }

    /** Runs a server as a process. Takes its status file and its {@code zoo.cfg}. */
    public static void main(final String[] files) {
        JvmNodeProcess.haltIfMainFails();
        final NodeStatus status = NodeStatus.in(Path.of(files[0]));
        final EnsembleMember member = new EnsembleMember(Path.of(files[1]));
        member.start();
        while (member.life.isAlive()) {
            status.term(member.term());
            status.applied(member.applied());
            status.transaction(
                    member.server().map(ZooKeeperServer::getLastProcessedZxid).orElse(0L));
            status.leads(member.isLeader());
            LockSupport.parkNanos(PUBLISH_NS);
        }
        throw new IllegalStateException("the ZooKeeper server has stopped");
    }

    /** Starts the server with its stored data, once its previous run has ended. */
    @Override
    public void start() {
        try {
            if (life != null) {
                life.join();
            }
            final QuorumPeerConfig parsed = new QuorumPeerConfig();
            parsed.parse(file.toString());
            life = new Life(parsed);
            life.setDaemon(true);
            life.start();
            isAlive = true;
        } catch (final ConfigException e) {
            throw new IllegalStateException("ZooKeeper refuses its configuration: " + e.getCause(),
                    e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isAlive() {
        return isAlive;
    }

    @Override
    public boolean isLeader() {
        return server().isPresent() && life.peer().getPeerState() == ServerState.LEADING;
    }

    /** Returns the epoch, which is the upper half of the number of each transaction. */
    @Override
    public long term() {
        return server().map(running -> ZxidUtils.getEpochFromZxid(running.getZxid())).orElse(0L);
    }

    @Override
    public long applied() {
        return server().map(running -> running.getZKDatabase().getNode(ZooKeeperClient.PATH))
                .map(node -> node.stat.getVersion()).orElse(0);
    }

    /** Returns the part of the server that answers clients; empty during an election. */
    private Optional<ZooKeeperServer> server() {
        return Optional.ofNullable(isAlive ? life.peer() : null).map(QuorumPeer::getActiveServer)
                .filter(ZooKeeperServer::isRunning);
    }

    /** Stops the server; its sockets are closed when this returns. */
    @Override
    public void kill() {
        isAlive = false;
        life.end();
    }

    /** The thread of one life. */
    private static final class Life extends Thread {
        private final QuorumPeerConfig parsed;
        private final Main main = new Main();

        Life(final QuorumPeerConfig parsed) {
            super("zookeeper-" + parsed.getServerId());
            this.parsed = parsed;
        }

        @Override
        public void run() {
            try {
                main.runFromConfig(parsed);
            } catch (final IOException | AdminServerException e) {
                throw new IllegalStateException("a ZooKeeper server did not start", e);
            }
        }

        QuorumPeer peer() {
            return main.peer();
        }

        void end() {
            main.close();
        }
    }

    /** ZooKeeper's main class, which keeps its peer to itself. */
    private static final class Main extends QuorumPeerMain {
        QuorumPeer peer() {
            return quorumPeer;
        }
    }
}
