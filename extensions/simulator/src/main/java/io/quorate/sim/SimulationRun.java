package io.quorate.sim;

import io.quorate.detector.Detection;
import io.quorate.internal.sim.checks.InvariantChecker;
import io.quorate.internal.sim.clients.CommandClients;
import io.quorate.internal.sim.clients.HashChainMachine;
import io.quorate.internal.sim.clients.KeyValueWorkload;
import io.quorate.internal.sim.clients.MixedSizeLoad;
import io.quorate.internal.sim.clients.NewClients;
import io.quorate.internal.sim.clients.OpaqueWorkload;
import io.quorate.internal.sim.clients.OverloadRun;
import io.quorate.internal.sim.clients.ReadClients;
import io.quorate.internal.sim.clients.SessionClients;
import io.quorate.internal.sim.clients.SimulatedClient;
import io.quorate.internal.sim.clients.Workload;
import io.quorate.internal.sim.cluster.MemberSettings;
import io.quorate.internal.sim.cluster.SimulatedDiskProbe;
import io.quorate.internal.sim.cluster.SimulatedLiveness;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.faults.AddressChanges;
import io.quorate.internal.sim.faults.BootstrapFaults;
import io.quorate.internal.sim.faults.DamagedFiles;
import io.quorate.internal.sim.faults.DiskReplacements;
import io.quorate.internal.sim.faults.DiskRollbacks;
import io.quorate.internal.sim.faults.FailedFounder;
import io.quorate.internal.sim.faults.JointConfigFaultTrigger;
import io.quorate.internal.sim.faults.LongOutages;
import io.quorate.internal.sim.faults.MembershipChurn;
import io.quorate.internal.sim.faults.Nemesis;
import io.quorate.internal.sim.faults.PartialLinks;
import io.quorate.internal.sim.faults.ProcessFaults;
import io.quorate.internal.sim.faults.ProcessPauses;
import io.quorate.internal.sim.faults.RollingUpgrade;
import io.quorate.internal.sim.faults.SlowMembers;
import io.quorate.internal.sim.faults.WallClockSteps;
import io.quorate.internal.sim.liveness.LivenessChecker;
import io.quorate.internal.sim.recovery.DivergenceRun;
import io.quorate.internal.sim.recovery.RecoveryRun;
import io.quorate.internal.sim.settings.FaultSwitches;
import io.quorate.internal.sim.settings.RandomSettings;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.raft.Configuration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** One simulation from its first event to its good end: puts the parts together. */
final class SimulationRun {
    // Each of these parts has a random generator of its own.
    private static final long HEALTH = 0x6865_616C_7468L;
    private static final long OVERLOADS = 0x0BE4_10AD;
    private static final long LINKS = 0x1155;
    private static final long PROBES = 0x9083;
    private static final long SESSIONS = 0x5E55_1045;
    private static final long PAUSES = 0x7061_7573_65L;
    private static final long AMBUSHES = 0x616D_6275_7368L;

    private final Simulation simulation;
    private final SimulationContext sim;
    private final InvariantChecker checks;
    private final ProcessFaults faults;
    private final MembershipChurn churn;
    private final SeededRandom random;
    private SimulationContext running;                   // this one, or that of the accidents

    SimulationRun(final Simulation simulation) {
        this.simulation = simulation;
        random = new SeededRandom(simulation.seed);
        final RunParameters conditions = parameters();
        sim = new SimulationContext(conditions, simulation.faults,
                simulation.chosen(RandomSettings.detection(new SeededRandom(~simulation.seed),
                        conditions.cluster())),
                simulation.health != null ? simulation.health
                        : RandomSettings.health(randomOf(HEALTH), conditions.cluster()),
                simulation.traceListener, random.fork());

        running = sim;
        checks = InvariantChecker.attachTo(sim);
        faults = ProcessFaults.attachTo(sim, checks);
        final int longest = sim.has(Fault.MIXED_TRAFFIC) ? MixedSizeLoad.LONGEST : 2048;
        sim.ingress = new IngressConfig(longest, simulation.maxReply, 1 << 15)
                .withStaleness(sim.cluster.electionNsMax())
                .with(faults.unkeptReplies.limit(SessionClients.limits(sim.faults)))
                .with(RandomSettings.admission(randomOf(OVERLOADS), longest));
        sim.plant = simulation.plant;
        sim.chosenDetection = simulation::chosen;
        sim.links = SimulatedLiveness.draw(sim, randomOf(LINKS));
        final SeededRandom ofProbes = randomOf(PROBES);
        sim.probes = SimulatedDiskProbe.every(simulation.probeNs != null ? simulation.probeNs
                : RandomSettings.probeNs(ofProbes, sim.cluster), ofProbes);
        churn = new MembershipChurn(sim, new SeededRandom(~simulation.seed),
                simulation.isChurning == null ? new SeededRandom(~simulation.seed).chance(0.3)
                        || sim.has(Fault.EMPTY_BESIDE_OLD) : simulation.isChurning);
        final Configuration founders = Configuration.ofVoters(
                IntStream.rangeClosed(1, churn.voters()).boxed().toList());
        sim.founders = !sim.has(Fault.PRIORITIES) ? founders
                : MemberSettings.withPriorities(founders, sim.faults.random(Fault.PRIORITIES));
    }

    private RunParameters parameters() {
        final RunParameters drawn =
                RunParameters.draw(random.fork(), simulation.nodes, simulation.durability);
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
    private Workload workload(final SeededRandom ofLoad) {
        final boolean isOnesOwn = simulation.stateMachine != null || simulation.commands != null;
        if (!isOnesOwn && ofLoad.chance(0.5)) {
            sim.machines = node -> KeyValueWorkload.machine();
            return new KeyValueWorkload(sim, checks.replies, ofLoad.fork());
        }
        sim.machines = simulation.stateMachine == null ? node -> new HashChainMachine()
                : node -> simulation.stateMachine.apply(node.disk().database());
        return new OpaqueWorkload(
                simulation.commands == null ? OpaqueWorkload.anyBytes(sim) : simulation.commands,
                ofLoad.seed());
    }

    /** Runs the simulation. Reordering its steps changes what each seed does. */
    SimulationReport toTheEnd() {
        final Nemesis nemesis = new Nemesis(sim, random.fork());
        final SeededRandom ofLoad = random.fork();
        final SeededRandom healing = random.fork();
        final Workload workload = workload(ofLoad);
        final CommandClients load =
                new CommandClients(sim, checks.replies, faults, ofLoad, workload);
        final ReadClients readers = new ReadClients(sim, checks.replies, faults, random.fork());
        final SessionClients sessions =
                new SessionClients(sim, checks.replies, faults, randomOf(SESSIONS), workload);
        sim.clients.addAll(List.of(load, readers, sessions));
        sim.createNodes(random);
        final DiskReplacements losses = new DiskReplacements(sim);
        final RollingUpgrade upgrade = new RollingUpgrade(sim);
        final AddressChanges moves = new AddressChanges(sim);

        if (sim.has(Fault.ORDERED_FOUNDING)) {
            sim.settings.waitForOrder();
        }
        new FailedFounder(sim).begin();
        sim.nodes.forEach(SimulatedNode::start);
        nemesis.begin();
        beginAmbushes(nemesis);
        churn.begin();
        load.begin();
        readers.begin();
        sessions.begin();
        new MixedSizeLoad(sim, workload, load, sessions).begin();
        new WallClockSteps(sim, checks.dates).begin();
        final LongOutages outages = new LongOutages(sim);
        outages.begin();
        new BootstrapFaults(sim, checks.commitment).begin();
        final SlowMembers slow = new SlowMembers(sim);
        slow.begin();
        new PartialLinks(sim).begin();
        losses.begin();
        new DiskRollbacks(sim, checks.commitment, losses).begin();
        new DamagedFiles(sim).begin();
        moves.begin();
        upgrade.begin();
        final SimulatedClient client = new SimulatedClient(sim, checks.replies, workload);
        client.runUntil(simulation.minutes * 60L * RunParameters.SECONDS);

        moves.end();
        upgrade.end();
        new LivenessChecker(sim, checks, churn, healing, load, losses, sessions, client)
                .run(moves, faults.slowRestores, outages, slow);
        sessions.check();
        checks.typedCommands.check();
        runFurtherClusters();
        return checkAndReport(workload);
    }

    private void runFurtherClusters() {
        if (sim.has(Fault.ACCEPTED_LOSS) && sim.cluster.canRestart()) {
            runAccidents();
        }
        if (sim.has(Fault.DIVERGENT_MEMBER) && sim.cluster.nodes() > 1) {
            runAfterwards(Fault.DIVERGENT_MEMBER,
                    (rules, ofFault) -> new DivergenceRun(running, rules, ofFault).run());
        }
        if (sim.has(Fault.LASTING_OVERLOAD)) {
            runAfterwards(Fault.LASTING_OVERLOAD,
                    (rules, ofFault) -> new OverloadRun(running, rules, ofFault).run());
        }
        if (sim.has(Fault.FOREIGN_ADDRESS) && sim.cluster.nodes() > 1) {
            runAfterwards(Fault.FOREIGN_ADDRESS, this::runTwins);
        }
    }

    /** Runs a second cluster under the same conditions, which loses acknowledged writes. */
    void runAccidents() {
        runAfterwards(Fault.ACCEPTED_LOSS, (rules, ofLoss) -> {
            ProcessFaults.attachTo(running, rules);
            final RecoveryRun accidents = new RecoveryRun(running, rules, ofLoss);
            if (sim.has(Fault.UPGRADE)) {
                accidents.foundWith(sim.builds.oldVersion());
            }
            accidents.run();
        });
    }

    void runTwins(final InvariantChecker rules, final SeededRandom ofFault) {
        final SimulationContext twin = clusterFor(Fault.FOREIGN_ADDRESS, ofFault);
        rules.allowLostWrites();                         // these commands have no numbers
        InvariantChecker.attachTo(twin).allowLostWrites();
        new NewClients(running, ofFault).runBesideTwin(twin);
    }

    /** Runs a further cluster for a fault that breaks the usual rules. */
    void runAfterwards(final Fault fault, final BiConsumer<InvariantChecker, SeededRandom> run) {
        final SeededRandom ofFault = sim.faults.random(fault);
        running = clusterFor(fault, ofFault);
        ofFault.fork();                                  // skipped, so that seeds keep their runs
        run.accept(InvariantChecker.attachTo(running), ofFault);
        sim.countIf(fault, running.coverage.of(fault) > 0);
        running = sim;
    }

    private SimulationContext clusterFor(final Fault fault, final SeededRandom ofFault) {
        final boolean isLoss = fault == Fault.ACCEPTED_LOSS;
        final SimulationContext next = new SimulationContext(sim.conditions, FaultSwitches.none(),
                isLoss ? sim.detection : Detection.OF_THE_PAPER,
                isLoss ? sim.health : HealthLimits.off(), simulation.traceListener, ofFault.fork());
        next.ingress = isLoss ? sim.ingress : IngressConfig.of(2048, 64);
        next.plant = sim.plant.after(fault);
        next.links = SimulatedLiveness.draw(next, ofFault.fork());
        return next;
    }

    /** In some runs, aims faults at moments within duty cycles and at joint configurations. */
    private void beginAmbushes(final Nemesis nemesis) {
        final SeededRandom ofPauses = randomOf(PAUSES);
        if (Objects.requireNonNullElse(simulation.isAmbushed, ofPauses.chance(0.4))) {
            new ProcessPauses(sim, ofPauses).begin();
            sim.afterCycle =
                    new JointConfigFaultTrigger(sim, randomOf(AMBUSHES), nemesis)::afterCycle;
        }
    }

    private SimulationReport checkAndReport(final Workload workload) {
        final long beganNs = System.nanoTime();
        final int checked = workload.check();
        final long checkNs = System.nanoTime() - beganNs;
        return new SimulationReport(simulation.seed, sim.nodes.size(), sim.time.nowNs(),
                sim.time.happened(), new SimulationReport.Served(checks.replies.submitted(),
                        checks.replies.committed(), checked, checkNs),
                checks.leaders(), checks.commitment.lastIndex(), sim.coverage,
                sim.trace.hash(), describe());
    }

    List<String> newestEvents() {
        return running.trace.newest();
    }

    String describe() {
        return sim.conditions + ", " + sim.detection + ", " + sim.health + ", "
                + sim.ingress.admission() + ", " + sim.faults;
    }
}
