package io.quorate.sim;

import io.quorate.node.IngressConfig;
import io.quorate.raft.Configuration;
import io.quorate.sim.checks.LivenessChecker;
import io.quorate.sim.clients.CommandClients;
import io.quorate.sim.clients.KeyValueWorkload;
import io.quorate.sim.clients.MixedSizeLoad;
import io.quorate.sim.clients.OpaqueWorkload;
import io.quorate.sim.clients.ReadClients;
import io.quorate.sim.clients.SessionClients;
import io.quorate.sim.clients.SimulatedClient;
import io.quorate.sim.clients.Workload;
import io.quorate.sim.cluster.EventQueue;
import io.quorate.sim.cluster.HashChainMachine;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.cluster.Trace;
import io.quorate.sim.disk.SimulatedDiskProbes;
import io.quorate.sim.faults.AddressChanges;
import io.quorate.sim.faults.DiskReplacements;
import io.quorate.sim.faults.FoundingFaults;
import io.quorate.sim.faults.JointConfigTrigger;
import io.quorate.sim.faults.MembershipChurn;
import io.quorate.sim.faults.Nemesis;
import io.quorate.sim.faults.ProcessPauses;
import io.quorate.sim.faults.RestoredDisks;
import io.quorate.sim.faults.RollingUpgrade;
import io.quorate.sim.faults.WallClockSteps;
import io.quorate.sim.network.SimulatedLiveness;
import io.quorate.sim.settings.MemberSettings;
import io.quorate.sim.settings.RandomSettings;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;
import java.util.List;
import java.util.stream.IntStream;

/** One simulation from its first event to its good end: puts the parts together. */
final class SimulationRun {
    private static final long HEALTH = 0x6865_616C_7468L;        // a draw of its own
    private static final long OVERLOADS = 0x0BE4_10AD;    // a draw of their own
    private static final long LINKS = 0x1155;            // a draw of their own
    private static final long PROBES = 0x9083;           // a draw of their own
    private static final long SESSIONS = 0x5E55_1045;     // a draw of their own
    private static final long PAUSES = 0x7061_7573_65L;
    private static final long AMBUSHES = 0x616D_6275_7368L;

    private final Simulation simulation;
    private final SimulationContext sim;
    private final Nemesis nemesis;
    private final ProcessPauses pauses;
    private final CommandClients load;
    private final ReadClients readers;
    private final SessionClients sessions;
    private final SimulatedClient client;                // null unless the run has it
    private final DiskReplacements losses;
    private final RollingUpgrade upgrade;
    private final SeededRandom healing;
    private final Workload workload;
    private long checkNs;

    SimulationRun(final Simulation simulation) {
        this.simulation = simulation;
        final SeededRandom random = new SeededRandom(simulation.seed);
        final RunParameters conditions = parameters(random.fork());
        final EventQueue time = new EventQueue();
        sim = new SimulationContext(conditions, simulation.faults,
                RandomSettings.detection(new SeededRandom(~simulation.seed), conditions.cluster()),
                simulation.health != null ? simulation.health
                        : RandomSettings.health(randomOf(HEALTH),
                                conditions.cluster()),
                time, new Trace(time, simulation.traceListener), random.fork());
        final SeededRandom ofNemesis = random.fork();
        final SeededRandom ofLoad = random.fork();
        workload = workload(ofLoad);
        final int longest = sim.has(Fault.MIXED_TRAFFIC) ? MixedSizeLoad.LONGEST : 2048;
        sim.ingress = new IngressConfig(longest, simulation.maxReply, 1 << 15)
                .withStaleness(sim.cluster.electionNsMax())
                .with(sim.unkeptReplies.limit(SessionClients.limits(sim.faults)))
                .with(RandomSettings.admission(randomOf(OVERLOADS), longest));
        sim.plant = simulation.plant;
        sim.links = SimulatedLiveness.draw(sim, randomOf(LINKS));
        sim.probes = simulation.probeNs == null
                ? SimulatedDiskProbes.draw(sim, randomOf(PROBES))
                : new SimulatedDiskProbes(sim, randomOf(PROBES), simulation.probeNs);
        sim.churn = new MembershipChurn(sim, new SeededRandom(~simulation.seed),
                simulation.isChurning == null ? new SeededRandom(~simulation.seed).chance(0.3)
                        || sim.has(Fault.EMPTY_BESIDE_OLD) : simulation.isChurning);
        final Configuration founders = Configuration.ofVoters(
                IntStream.rangeClosed(1, sim.churn.voters()).boxed().toList());
        sim.founders = !sim.has(Fault.PRIORITIES) ? founders
                : MemberSettings.withPriorities(founders, sim.faults.random(Fault.PRIORITIES));
        pauses = new ProcessPauses(sim, randomOf(PAUSES), simulation.isAmbushed);
        nemesis = new Nemesis(sim, ofNemesis);
        sim.jointConfigTrigger =
                pauses.isOn() ? new JointConfigTrigger(sim, randomOf(AMBUSHES), nemesis) : null;
        load = new CommandClients(sim, ofLoad, workload);
        healing = random.fork();
        readers = new ReadClients(sim, random.fork());
        sessions = new SessionClients(sim, randomOf(SESSIONS),
                workload);
        sim.clients.addAll(List.of(load, readers, sessions));
        client = sim.has(Fault.CLIENT) ? new SimulatedClient(sim, workload) : null;
        if (client != null) {
            sim.clients.add(client);
        }
        sim.createNodes(random);
        losses = new DiskReplacements(sim);
        upgrade = new RollingUpgrade(sim);
    }

    private RunParameters parameters(final SeededRandom random) {
        final RunParameters drawn =
                RunParameters.draw(random, simulation.nodes, simulation.durability);
        final RunParameters near = simulation.driftPpmMax == 0 ? drawn
                : drawn.withLeases(simulation.driftPpmMax);
        return simulation.faults.has(Fault.LONG_ROUND_TRIP)
                ? near.withLongRoundTrips(simulation.faults.random(Fault.LONG_ROUND_TRIP)) : near;
    }

    /**
     * Returns a separate random generator for one part of the simulation, so that its draws do not
     * affect other parts.
     */
    private SeededRandom randomOf(final long part) {
        return new SeededRandom(simulation.seed ^ part);
    }

    /**
     * Chooses the workload: the user's commands for the user's state machine; otherwise a key-value
     * store in half of the runs.
     */
    private Workload workload(final SeededRandom random) {
        final boolean isOnesOwn = simulation.stateMachine != null || simulation.commands != null;
        if (!isOnesOwn && random.chance(0.5)) {
            sim.machines = database -> KeyValueWorkload.machine();
            return new KeyValueWorkload(sim, random.fork());
        }
        sim.machines = simulation.stateMachine == null ? database -> new HashChainMachine()
                : simulation.stateMachine;
        return new OpaqueWorkload(
                simulation.commands == null ? OpaqueWorkload.anyBytes(sim) : simulation.commands,
                random.seed());
    }

    SimulationReport toTheEnd() {
        sim.nodes.forEach(SimulatedNode::start);
        nemesis.begin();
        pauses.begin();
        sim.churn.begin();
        load.begin();
        readers.begin();
        sessions.begin();
        if (client != null) {
            client.begin();
        }
        new MixedSizeLoad(sim, workload, load, sessions).begin();
        new WallClockSteps(sim).begin();
        sim.outages.begin();
        new FoundingFaults(sim).begin();
        losses.begin();
        new RestoredDisks(sim, losses).begin();
        final AddressChanges moves = new AddressChanges(sim);
        moves.begin();
        upgrade.begin();
        sim.time.runUntil(simulation.minutes * 60L * RunParameters.SECONDS);

        moves.end();
        upgrade.end();
        new LivenessChecker(sim, healing, load, losses, sessions).run(moves);
        sessions.check();
        final long beganNs = System.nanoTime();
        workload.check();
        checkNs = System.nanoTime() - beganNs;
        return report();
    }

    private SimulationReport report() {
        return new SimulationReport(simulation.seed, sim.nodes.size(), sim.time.nowNs(),
                sim.time.happened(), new SimulationReport.Served(sim.replies.submitted(),
                        sim.replies.committed(), workload.checked(), checkNs),
                sim.checks.leaders(), sim.checks.commitment.lastIndex(), sim.coverage,
                sim.trace.hash(), describe());
    }

    Trace trace() {
        return sim.trace;
    }

    String describe() {
        return sim.conditions + ", " + sim.detection + ", " + sim.health + ", "
                + sim.ingress.admission() + ", " + sim.faults;
    }
}
