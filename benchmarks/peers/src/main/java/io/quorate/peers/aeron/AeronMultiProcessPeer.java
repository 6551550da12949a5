package io.quorate.peers.aeron;

import io.aeron.Aeron;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.JvmNodeProcess;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerSetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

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
            AeronThreadingLayout.THREADS, AeronThreadingLayout.BACKOFF);

    private final LogPurger purger;
    private final ClusterClient client;

    /** Starts the processes and connects the client. */
    public AeronMultiProcessPeer(final PeerSetup config, final String layoutLabel) {
        final AeronThreadingLayout layout = AeronThreadingLayout.of(layoutLabel);
        final List<String> endpoints = endpoints(config, AeronMember.PORTS);
        for (int node = 0; node < NODES; node++) {
            start(new AeronProcess(config, layout, node, endpoints));
        }
        awaitLeader("Aeron Cluster's processes");
        client = new ClusterClient(config, layout, endpoints, null);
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
    static final class AeronProcess extends JvmNodeProcess {
        private static final List<String> FLAGS = List.of("-Xms512m", "-Xmx512m",
                "-XX:+UseParallelGC", "-XX:-UsePerfData", "-Dagrona.disable.bounds.checks=true");
        private static final List<String> MARKS = List.of("archive/archive-mark.dat",
                "cluster/cluster-mark.dat", "cluster/cluster-mark-service-0.dat");

        private final Path directory;
        private final Path driverDirectory;

        /** A member that does not run yet; {@code endpoints} are those of all members. */
        AeronProcess(final PeerSetup config, final AeronThreadingLayout layout, final int node,
                final List<String> endpoints) {
            this(config, layout, node, endpoints,
                    AeronSettings.newDriverDirectory(config.host(node)));
        }

        private AeronProcess(final PeerSetup config, final AeronThreadingLayout layout,
                final int node, final List<String> endpoints, final Path driverDirectory) {
            super(config, node, flags(config), MemberMain.class,
                    MemberMain.arguments(config, layout, node, endpoints, driverDirectory));
            this.driverDirectory = driverDirectory;
            directory = beside(config, node, "");
        }

        private static List<String> flags(final PeerSetup config) {
            final List<String> flags = new ArrayList<>(FLAGS);
            flags.add("-D" + Aeron.Configuration.PRE_TOUCH_MAPPED_MEMORY_PROP_NAME + "="
                    + AeronSettings.touchesPagesAhead(config));
            AeronSettings.TIMEOUTS.of(config)
                    .forEach((name, value) -> flags.add("-D" + name + "=" + value));
            return flags;
        }

        /**
         * Deletes the media driver's directory and Aeron's mark files. Old mark files would show
         * the member as running for ten more seconds.
         */
        @Override
        protected void clean() {
            super.clean();
            host().remove(driverDirectory);
            MARKS.forEach(mark -> host().remove(directory.resolve(mark)));
        }

        @Override
        public String describeSettings() {
            final Path file = directory.resolve(MemberMain.SETTINGS);
            ConditionWaiter.await("a member's settings",
                    () -> isAlive() && host().call(() -> Files.exists(file)));
            return host().call(() -> Files.readString(file)) + describeJvm();
        }
    }
}
