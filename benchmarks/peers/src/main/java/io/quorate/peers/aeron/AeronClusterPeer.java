package io.quorate.peers.aeron;

import io.aeron.driver.MediaDriver;
import io.quorate.benchmarks.process.Host;
import io.quorate.peers.adapter.LocallyStartedPeer;
import io.quorate.peers.adapter.NodeStatus;
import io.quorate.peers.adapter.PeerSetup;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Aeron Cluster with its own client over UDP: four network legs a command. All members share one
 * media driver.
 */
public final class AeronClusterPeer extends LocallyStartedPeer<AeronMember> {
    /** The names of its layouts. */
    public static final List<String> LAYOUTS = AeronThreadingLayout.labels(
            AeronThreadingLayout.THREADS, AeronThreadingLayout.ONE_THREAD,
            AeronThreadingLayout.BATCHES);

    private final MediaDriver driver;
    private final SharedAgentThread cycle;                       // null: each agent has a thread
    private final LogPurger purger;
    private final ClusterClient client;

    /** Starts the members and connects the client. */
    public AeronClusterPeer(final PeerSetup config, final String layoutLabel) {
        final AeronThreadingLayout layout = AeronThreadingLayout.of(layoutLabel);
        driver = MediaDriver.launch(AeronSettings.ofMembers(config, layout,
                AeronSettings.newDriverDirectory(Host.LOOPBACK)));
        cycle = layout.isOneThread() ? new SharedAgentThread(driver, layout, "members") : null;
        AeronSettings.TIMEOUTS.of(config).forEach(System::setProperty);
        final List<String> endpoints = endpoints(config, AeronMember.PORTS);
        for (int node = 0; node < NODES; node++) {
            start(new AeronMember(config, layout, node, driver, endpoints, NodeStatus.inMemory(),
                    cycle, true));
        }
        awaitLeader("Aeron Cluster");
        client = new ClusterClient(config, layout, endpoints, driver.aeronDirectoryName());
        purger = config.keepsLog() ? null : new LogPurger(config);
    }

    /**
     * The folder with the media driver and the client of Aeron Cluster's own release, which may be
     * older than the Aeron that Quorate uses. The build puts it beside these classes.
     */
    public static Path jars() {
        return Path.of(URI.create(AeronClusterPeer.class.getProtectionDomain().getCodeSource()
                .getLocation().toString())).resolveSibling("aeron-cluster");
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
    public boolean isCaughtUp() {
        return nodes.stream().mapToLong(AeronMember::applied).distinct().count() == 1;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(purger, client);
        if (cycle != null) {
            nodes.forEach(AeronMember::endService);      // which may wait for the driver
            cycle.stop();
        }
        super.close();
        CloseHelper.quietClose(driver);
    }
}
