package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.process.FakedWallClock;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.remote.ExternalFaultInjector;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.node.NodeConfig;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.client.RemoteCluster;
import java.util.HashMap;
import java.util.Map;
import org.agrona.CloseHelper;

/** Creates the clusters on which scenarios run. */
public final class ScenarioClusterFactory {
    private static final int SESSION_BYTES = 1024;       // what a session adds, and more

    private ScenarioClusterFactory() {
    }

    /**
     * A cluster whose members are threads of this JVM.
     *
     * @throws BadInputException if the scenario has shards
     */
    public static ClusterUnderTest inProcess(final Scenario scenario, final long seed) {
        if (scenario.shards() > 1) {
            throw new BadInputException("a scenario with shards cannot run in one JVM: add"
                    + " --processes or --sim");
        }
        final NodeConfig node = scenario.config();
        final int entryBytes = node.limits().maxCommandLength() + SESSION_BYTES;
        final Map<String, String> params = new HashMap<>(Map.of(
                "nodes", Integer.toString(scenario.nodes()),
                "observers", Integer.toString(scenario.observers()),
                "transport", node.wire().transport(),
                "storage", node.disk().storage(),
                "durability", node.disk().durability().label(),
                "threading", "thread-per-node",
                "payload", Integer.toString(Math.min(1 << 20, entryBytes)),
                "seed", Integer.toString((int) seed)));
        params.putAll(scenario.network().params());
        // The customizer overrides the times.
        return ClusterRig.launch(RigConfig.of(params), new ScenarioRigCustomizer(scenario));
    }

    /** A simulated cluster in virtual time, whose failures name the scenario and the seed. */
    public static ClusterUnderTest virtual(final Scenario scenario, final long seed) {
        return virtual(scenario, seed, "the scenario " + scenario.name() + " with seed " + seed);
    }

    /** A simulated cluster in virtual time, whose failures name the command {@code replay}. */
    public static ClusterUnderTest virtual(final Scenario scenario, final long seed,
            final String replay) {
        return new SimulatedCluster(scenario, seed, replay);
    }

    /**
     * Creates a handle to a cluster that is already running elsewhere.
     *
     * @param injector injects the faults, and is closed with the cluster; null if there are only
     *                 transfers
     * @throws BadInputException if the scenario does not fit the cluster or the injector
     */
    public static ClusterUnderTest remote(final Scenario scenario, final RemoteCluster cluster,
            final ExternalFaultInjector injector) {
        try {
            RemoteScenarioCluster.requirePossible(scenario, cluster, injector);
            return new RemoteScenarioCluster(cluster, injector);
        } catch (final RuntimeException e) {
            CloseHelper.close(injector);
            throw e;
        }
    }

    /**
     * Starts a cluster of processes on this host.
     *
     * @param seed decides the jitter and loss of the scenario's network
     * @throws BadInputException if the scenario has a fault that cannot be injected into a process
     */
    public static ClusterUnderTest processes(final Scenario scenario, final long seed) {
        requireInjectable(scenario, FakedWallClock.library() != null);
        final String transport = scenario.config().wire().transport();
        if (!transport.matches("aeron-udp|tcp")) {
            throw new BadInputException("--processes needs transport = \"aeron-udp\" or \"tcp\","
                    + " not " + transport + ", which only works within one process");
        }
        if (transport.equals("tcp") && scenario.strikes(Fault.LOSSY_LINK)) {
            throw impossible(Fault.LOSSY_LINK, "only the kernel can drop the packets of a TCP"
                    + " connection; choose transport = \"aeron-udp\"");
        }
        if (scenario.shards() > 1 && scenario.strikes(Fault.TRANSFER)) {
            throw new BadInputException("fault transfer needs shards = 1 or --sim: with processes,"
                    + " the leadership of each shard returns to its preferred member");
        }
        return new ProcessCluster(plan(scenario).network(scenario.network(), () -> seed));
    }

    private static ProcessClusterPlan plan(final Scenario scenario) {
        final ProcessClusterPlan plan = new ProcessClusterPlan(scenario.nodes())
                .observers(scenario.observers())
                .touchedHeap(scenario.jvm().touchedBytes()).jvm(scenario.jvm().flags())
                .faults(scenario::strikes)
                .set("detector.link", "none");           // as in virtual time and in one JVM
        scenario.settings().forEach(plan::set);
        return plan;
    }

    /**
     * Refuses a scenario with a fault that cannot be injected into a process.
     *
     * @param hasFakeTime whether this host has libfaketime
     * @throws BadInputException with the reason, and what can be run instead
     */
    static void requireInjectable(final Scenario scenario, final boolean hasFakeTime) {
        if (scenario.strikes(Fault.DISK_STALL)) {
            throw impossible(Fault.DISK_STALL, "stalling a disk needs administrator rights, and"
                    + " SIGSTOP would stall the whole process; choose another fault");
        }
        if (scenario.strikes(Fault.CLOCK_STEP) && !hasFakeTime) {
            throw impossible(Fault.CLOCK_STEP, "changing the clock of a single process needs"
                    + " libfaketime, which was not found; install it (Debian: apt install"
                    + " libfaketime), add its directory to LD_LIBRARY_PATH");
        }
    }

    private static BadInputException impossible(final Fault fault, final String reason) {
        return new BadInputException("fault " + fault.label() + " cannot be injected into a"
                + " process: " + reason + ", or leave out --processes (the fault works in one JVM"
                + " and with --sim)");
    }
}
