package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.ForkRemark;
import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.node.NodeCounter;
import io.quorate.server.client.RemoteCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Idle TCP clients of the leader, in processes of their own. There they neither disturb the
 * measuring JVM's collector nor exceed its limit of open files.
 */
final class IdleCrowd implements AutoCloseable {
    private static final int CLIENTS_PER_PROCESS = 5_000;
    private static final String READY = "all clients have written";

    private final List<ChildProcess> processes = new ArrayList<>();
    private final ProcessCluster cluster;
    private final int clients;

    IdleCrowd(final ProcessCluster cluster, final int clients) {
        this.cluster = cluster;
        this.clients = clients;
    }

    /** Runs a crowd until it is killed; takes the clients' file, the leader's id and a number. */
    public static void main(final String[] arguments) {
        try (TcpCrowd crowd = new TcpCrowd(RemoteCluster.of(Path.of(arguments[0])),
                Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]))) {
            crowd.writeByAll();
            System.out.println(READY);
            while (!Thread.interrupted()) {
                crowd.idleForARound();
            }
        }
    }

    /** Connects the clients, and prints what they add to the leader's memory. */
    void connect() {
        if (clients == 0) {
            return;
        }
        cluster.awaitRest();
        final MemberProcess leader = cluster.awaitLeader();
        final long memoryBytes = leader.memoryBytes();
        for (int left = clients; left > 0; left -= CLIENTS_PER_PROCESS) {
            start(Math.min(left, CLIENTS_PER_PROCESS), leader);
        }
        ForkRemark.print("the leader's memory grew by %.1f KiB for each of %d"
                + " idle clients",
                (leader.memoryBytes() - memoryBytes) / 1024.0 / clients, clients);
    }

    private void start(final int count, final MemberProcess leader) {
        final Path file = cluster.remote().file();
        final String name = "idle-clients-" + processes.size();
        final ChildProcess process = new ChildProcess(name,
                ChildProcess.java(List.of("-XX:+UseSerialGC"), IdleCrowd.class,
                        List.of(file.toString(), Integer.toString(cluster.members().indexOf(leader)
                                + 1), Integer.toString(count))),
                file.resolveSibling(name + ".log"));
        processes.add(process);
        process.start();
        cluster.await(count + " idle clients have written", () -> {
            process.checkFailure();
            return process.lastLines().contains(READY);
        });
    }

    /** Throws unless all clients still have their sessions. */
    void verify() {
        processes.forEach(ChildProcess::checkFailure);
        if (clients > 0 && cluster.awaitLeader().counter(NodeCounter.SESSIONS) < clients) {
            throw new IllegalStateException("some of the " + clients + " idle clients have lost"
                    + " their sessions, so the result would be for fewer clients");
        }
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::kill);
        processes.forEach(ChildProcess::awaitEnd);
    }
}
