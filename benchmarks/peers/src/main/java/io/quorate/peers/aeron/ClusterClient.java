package io.quorate.peers.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.quorate.benchmarks.process.Host;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NoOpLock;

/** Aeron Cluster's own client over UDP. */
final class ClusterClient implements AutoCloseable {
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    private final MediaDriver driver;                    // null: that of the members
    private final AgentInvoker driverInvoker;            // null: its driver has a thread
    private final AeronThreadingLayout layout;
    private final AeronCluster cluster;
    private final LateAnswerFilter order = new LateAnswerFilter();
    private LongConsumer onAnswer = number -> {};
    private long keptAliveNs = System.nanoTime();

    /**
     * Connects to the cluster, which must have a leader.
     *
     * @param endpoints     of the members
     * @param membersDriver the directory of their media driver; null if it is in another process
     */
    ClusterClient(final PeerSetup config, final AeronThreadingLayout layout,
            final List<String> endpoints, final String membersDriver) {
        this.layout = layout;
        final boolean isInline = layout.isClientInline();
        driver = !isInline && membersDriver != null ? null
                : MediaDriver.launch(AeronSettings
                        .context(config, layout, AeronSettings.newDriverDirectory(Host.LOOPBACK))
                        .threadingMode(isInline ? ThreadingMode.INVOKER : ThreadingMode.SHARED));
        driverInvoker = isInline ? driver.sharedAgentInvoker() : null;
        final Aeron.Context aeron = new Aeron.Context().aeronDirectoryName(
                driver == null ? membersDriver : driver.aeronDirectoryName())
                .preTouchMappedMemory(AeronSettings.touchesPagesAhead(config));
        if (isInline) {
            aeron.useConductorAgentInvoker(true).driverAgentInvoker(driverInvoker)
                    .clientLock(NoOpLock.INSTANCE);
        }
        final String ingress = IntStream.range(0, PeerCluster.NODES)
                .mapToObj(node -> node + "=" + endpoints.get(node * AeronMember.PORTS))
                .collect(Collectors.joining(","));
        final EgressListener listener = (session, timestamp, buffer, offset, length, header) ->
                order.pass(header.sessionId(), buffer.getLong(offset), onAnswer);
        cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeron(Aeron.connect(aeron))
                .ownsAeronClient(true)
                .agentInvoker(driverInvoker)
                .ingressChannel("aeron:udp?" + AeronSettings.termLength(config, layout))
                .ingressEndpoints(ingress)
                .egressChannel("aeron:udp?endpoint=" + Host.ofClient(config.links()).address()
                        + ":0|" + AeronSettings.termLength(config, layout))
                .messageTimeoutNs(TimeUnit.SECONDS.toNanos(ConditionWaiter.SECONDS))
                .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(ConditionWaiter.SECONDS))
                .egressListener(listener));
    }

    boolean send(final DirectBuffer command, final int offset, final int length) {
        return cluster.offer(command, offset, length) > 0;
    }

    @SuppressWarnings("ThreadPriorityCheck")     // the members need the core
    void poll(final LongConsumer listener) {
        onAnswer = listener;
        int work = cluster.pollEgress();
        if (driverInvoker != null) {
            work += layout.runDriver(driverInvoker)
                    + cluster.context().aeron().conductorAgentInvoker().invoke();
        }
        if (work == 0) {
            final long nowNs = System.nanoTime();
            if (nowNs - keptAliveNs > KEEP_ALIVE_NS) {
                cluster.sendKeepAlive();
                keptAliveNs = nowNs;
            }
            Thread.yield();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(cluster, driver);
    }
}
