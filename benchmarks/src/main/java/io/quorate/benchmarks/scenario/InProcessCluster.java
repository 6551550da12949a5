package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.FaultyRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.SystemNanoClock;

/** Runs a scenario on members of this JVM, each with its own thread, real transport and storage. */
final class InProcessCluster implements ClusterUnderTest {
    private static final int SESSION_BYTES = 1024;       // what a session adds, and more

    private final KeyValueCustomizer customizer;
    private final ClusterRig rig;
    private final FaultyRig faulty;
    private final String label;
    private InProcessChannel way;
    private CompletableFuture<Void> restarts = CompletableFuture.completedFuture(null);

    InProcessCluster(final Scenario scenario, final long seed) {
        customizer = new KeyValueCustomizer(scenario);
        final RigConfig config = config(scenario, seed);
        rig = ClusterRig.launch(config, customizer);
        faulty = new FaultyRig(rig, customizer);
        label = "one JVM over " + config.transport() + ", " + config.storage() + ", "
                + config.durability().label();
    }

    private static RigConfig config(final Scenario scenario, final long seed) {
        final NodeConfig node = scenario.config();
        final int entryBytes = node.limits().maxCommandLength() + SESSION_BYTES;
        return RigConfig.of(Map.of(                      // the customizer overrides the times
                "nodes", Integer.toString(scenario.nodes()),
                "observers", Integer.toString(scenario.observers()),
                "transport", node.wire().transport(),
                "storage", node.disk().storage(),
                "durability", node.disk().durability().label(),
                "threading", "thread-per-node",
                "payload", Integer.toString(Math.min(1 << 20, entryBytes)),
                "seed", Integer.toString((int) seed)));
    }

    @Override
    public String label() {
        return label;
    }

    @Override
    public long nowNs() {
        return System.nanoTime();
    }

    @Override
    public void turn(final boolean isIdle) {
        if (restarts.isDone()) {
            restarts.join();                             // throws if a restart failed
        }
        rig.turn();
        rig.idle(isIdle ? 0 : 1);
    }

    private Member member(final int id) {
        return rig.members().get(id - 1);
    }

    @Override
    public boolean runs(final int id) {
        return member(id).isAlive() && !customizer.stands(id);
    }

    @Override
    public long counter(final int id, final NodeCounter counter) {
        return member(id).counter(counter);
    }

    @Override
    public long aheadNs(final int id) {
        return customizer.aheadNs(id);
    }

    @Override
    public void strike(final int id, final Fault fault, final FaultStrength by, final long forNs) {
        restarts.join();                                 // a fault needs a running member
        faulty.strike(member(id), fault, by);
        if (fault.endsProcess()) {
            way.forget(id);
        }
    }

    /** Restarts members on another thread, as opening their storage would block the client. */
    @Override
    public void mend(final int id, final Fault fault) {
        if (fault.endsProcess()) {
            restarts = restarts.thenRunAsync(() -> faulty.mend(member(id), fault));
        } else {
            faulty.mend(member(id), fault);
        }
    }

    @Override
    public ClientBuilder client() {
        return QuorateClient.builder(Scenario.CLUSTER_ID);
    }

    @Override
    public QuorateClient connect(final ClientBuilder builder) {
        rig.members().forEach(member -> builder.member(member.id(), ""));
        way = new InProcessChannel(rig);
        return builder.connect(way, SystemNanoClock.INSTANCE);
    }

    /** Compares what the live members have applied. */
    @Override
    public void verify() {
        restarts.join();
        rig.verify();
    }

    @Override
    public void close() {
        restarts.exceptionally(failure -> null).join();  // turn() has reported it
        rig.close();
    }
}
