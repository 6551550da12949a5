package io.quorate.peers.aeron;

import io.aeron.CommonContext;
import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.node.FreePorts;
import io.quorate.peers.MultiProcessPeer;
import io.quorate.peers.PeerConfig;
import io.quorate.peers.PeerNodeProcess;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;

/**
 * Aeron Cluster with a process for each member, and its own client over UDP. Each process has a
 * media driver of its own.
 */
public final class AeronMultiProcessPeer
        extends
            MultiProcessPeer<AeronMultiProcessPeer.AeronProcess> {
    /** The names of its layouts. */
    public static final List<String> LAYOUTS = AeronThreadingLayout.labels(
            AeronThreadingLayout.BATCHES, AeronThreadingLayout.ONE_THREAD,
            AeronThreadingLayout.THREADS);

    private final LogPurger purger;
    private final ClusterClient client;

    /** Starts the processes and connects the client. */
    public AeronMultiProcessPeer(final PeerConfig config, final String layoutLabel) {
        final AeronThreadingLayout layout = AeronThreadingLayout.of(layoutLabel);
        final List<Integer> ports = FreePorts.find(AeronMember.ports(NODES));
        for (int node = 0; node < NODES; node++) {
            start(new AeronProcess(config, layout, node, ports));
        }
        awaitLeader("Aeron Cluster's processes");
        client = new ClusterClient(config, layout, ports, null);
        purger = config.keepsLog() ? null : new LogPurger(config);
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        return client.send(command, offset, length);
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        client.poll(onAnswer);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(purger, client);
        super.close();
    }

    /** A member of Aeron Cluster that is a process. */
    static final class AeronProcess extends ChildProcess implements PeerNodeProcess {
        private static final List<String> FLAGS = List.of("-Xms512m", "-Xmx512m",
                "-XX:+UseParallelGC", "-XX:-UsePerfData", "-Dagrona.disable.bounds.checks=true");
        private static final List<String> MARKS = List.of("archive/archive-mark.dat",
                "cluster/cluster-mark.dat", "cluster/cluster-mark-service-0.dat");

        private final Path directory;
        private final String driverDirectory;
        private final ServiceStatusCounters state;

        /** A member that does not run yet; {@code ports} are those of all members. */
        AeronProcess(final PeerConfig config, final AeronThreadingLayout layout, final int node,
                final List<Integer> ports) {
            this(config, layout, node, ports, CommonContext.generateRandomDirName());
        }

        private AeronProcess(final PeerConfig config, final AeronThreadingLayout layout,
                final int node, final List<Integer> ports, final String driverDirectory) {
            super("node " + node, config.host(node).command(java(FLAGS, MemberMain.class,
                    MemberMain.arguments(config, layout, node, ports, driverDirectory))),
                    config.directory().resolve("node-" + node + ".log"));
            this.driverDirectory = driverDirectory;
            directory = config.directory(node);
            state = MemberMain.state(config, node);
        }

        /**
         * Deletes the media driver's directory and Aeron's mark files. Old mark files would show
         * the member as running for ten more seconds.
         */
        @Override
        protected void clean() {
            state.reset();
            IoUtil.delete(new File(driverDirectory), true);
            MARKS.forEach(event -> IoUtil.deleteIfExists(directory.resolve(event).toFile()));
        }

        @Override
        public ChildProcess process() {
            return this;
        }

        @Override
        public boolean isLeader() {
            return isAlive() && state.isLeader();
        }

        @Override
        public long applied() {
            return state.applied();
        }
    }
}
