package io.quorate.internal.sim.cluster;

import io.quorate.detector.Detection;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.sim.events.EventQueue;
import io.quorate.internal.sim.events.Trace;
import io.quorate.internal.sim.settings.FaultSwitches;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.DiskProbe;
import io.quorate.port.StateMachine;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.sim.Coverage;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One simulated cluster: its time, network and nodes. It knows no checker, fault injector or
 * client by its class; those attach themselves through interfaces.
 */
public final class SimulationContext {
    public final RunParameters conditions;
    public final RunParameters.Cluster cluster;
    /** Which of the faults with a switch the run has. */
    public final FaultSwitches faults;
    public final Detection detection;
    public final HealthLimits health;
    public final EventQueue time = new EventQueue();
    public final Trace trace;
    public final Coverage coverage = new Coverage();
    public final SimulatedNetwork network;
    /** By slot: the member with id 1 is the first. */
    public final List<SimulatedNode> nodes = new ArrayList<>();
    /** In the order in which each process polls their answers. */
    public final List<SimulatedClientGroup> clients = new ArrayList<>();
    /** What each member is started with. */
    public final MemberSettings settings;
    /** Which processes are old builds. */
    public final OldBuildSimulator builds = new OldBuildSimulator();
    /** What a test puts between the nodes and their parts. */
    public PlantedBug plant = PlantedBug.NONE;
    /** Replaces the detector that a member has drawn, if the run was given one. */
    public UnaryOperator<Detection> chosenDetection = UnaryOperator.identity();
    /** Creates the state machine for one start of a node. */
    public Function<SimulatedNode, StateMachine> machines;
    /** By which processes watch each other. */
    public SimulatedLiveness links;
    /** By which nodes ask their disks. */
    public Function<SimulatedNode, DiskProbe> probes = node -> DiskProbe.NONE;
    /** Sees what the nodes do; set before the first one starts. */
    public ClusterObserver observer;
    /** Adds to each process that starts; set before the first one does. */
    public ProcessSetup processSetup = new ProcessSetup() {
    };
    /** Called after each duty cycle that a node survives. */
    public Consumer<SimulatedNode> afterCycle = node -> {};
    /** Whether members come and go in this run. */
    public boolean isChurning;
    /** Who the members are when the cluster begins. */
    public Configuration founders;
    /** What members take in. */
    public IngressConfig ingress;
    /** How many commands of one end may be unanswered at a time. */
    public int submitterWindow = 16;
    /** Exact times; null where they are random. */
    public ExactTiming exact;
    /** Whether a process is paused within a duty cycle. */
    boolean isPausedWithinCycle;
    /** Whether all faults have ended. */
    public boolean isHealed;

    public SimulationContext(final RunParameters conditions, final FaultSwitches faults,
            final Detection detection, final HealthLimits health,
            final Consumer<String> traceListener, final SeededRandom random) {
        this.conditions = conditions;
        cluster = conditions.cluster();
        this.faults = faults;
        this.detection = detection;
        this.health = health;
        trace = new Trace(time, traceListener);
        settings = new MemberSettings(this);
        network = new SimulatedNetwork(this, random.fork());
    }

    /** Creates and starts a cluster of equal voters, to which no fault happens. */
    public void startCalm(final SeededRandom random) {
        founders = Configuration.ofVoters(
                IntStream.rangeClosed(1, cluster.nodes()).boxed().toList());
        createNodes(random);
        isHealed = true;
        network.heal();
        nodes.forEach(SimulatedNode::start);
    }

    /** Creates the members without starting them. */
    public void createNodes(final SeededRandom random) {
        for (int id = 1; id <= cluster.nodes(); id++) {
            nodes.add(new SimulatedNode(this, id, random.fork()));
        }
    }

    public SimulatedNode node(final int id) {
        return nodes.get(id - 1);
    }

    public SimulatedNode anyNode(final SeededRandom random) {
        return nodes.get(random.below(nodes.size()));
    }

    /** The nodes that take themselves for leaders, by id. */
    public Stream<SimulatedNode> leaders() {
        return nodes.stream().filter(SimulatedNode::isLeader);
    }

    /** The leader of the highest term; null while there is none. */
    public SimulatedNode leader() {
        SimulatedNode newest = null;
        for (final SimulatedNode node : nodes) {
            if (node.isLeader() && (newest == null || node.raft().term() > newest.raft().term())) {
                newest = node;
            }
        }
        return newest;
    }

    /** Whether this run has the given optional fault. */
    public boolean has(final Fault fault) {
        return faults.has(fault);
    }

    /**
     * Whether this run starts member 1 as a cluster of one, to which the other members are added.
     */
    public boolean growsStandalone() {
        return isChurning && has(Fault.EMPTY_BESIDE_OLD);
    }

    /** Repeats an action at random intervals with mean {@code meanNs}, until the faults end. */
    public void repeat(final SeededRandom random, final long meanNs, final Runnable action) {
        time.after(random.exponential(meanNs), () -> {
            if (!isHealed) {
                action.run();
                repeat(random, meanNs, action);
            }
        });
    }

    /** Counts a fault of the whole cluster in the coverage, if {@code isThere}. */
    public void countIf(final Fault fault, final boolean isThere) {
        if (isThere) {
            coverage.count(fault);
        }
    }

    /** Records that a fault has struck a node, by the node's current role. */
    public void struck(final Fault fault, final SimulatedNode node) {
        coverage.count(fault);
        count(fault, node);
    }

    /** Records that a fault has struck several nodes at once. */
    public void struck(final Fault fault, final List<SimulatedNode> together) {
        coverage.count(fault);
        together.forEach(node -> count(fault, node));
    }

    /**
     * Counts a fault by the role of the node that it struck; a node that is down is not counted.
     */
    private void count(final Fault fault, final SimulatedNode node) {
        if (node.isUp()) {
            coverage.count(fault, partOf(node), node.raft().configuration().isJoint());
        }
    }

    private static Part partOf(final SimulatedNode node) {
        final Configuration.Member member = node.raft().configuration().member(node.id());
        return switch (node.role()) {
            case LEADER -> Part.LEADER;
            case CANDIDATE -> Part.CANDIDATE;
            case PRE_CANDIDATE -> Part.PRE_CANDIDATE;
            case FOLLOWER -> member == null ? Part.OUTSIDER : member.isVoter() ? Part.FOLLOWER
                    : member.before() == MemberRole.OBSERVER ? Part.OBSERVER : Part.LEARNER;
        };
    }

    /**
     * Asks a leader to transfer leadership to member {@code to}, or to the best voter if that is 0.
     * The leader may refuse.
     */
    public void transfer(final SimulatedNode leader, final int to) {
        if (leader.raft().transfer(to) > 0) {
            observer.onTransfer(leader, to);
            struck(Fault.TRANSFER, leader);
            leader.wakeSoon();
        }
    }

    /** Writes a node's event to the trace, and counts it by the node's role. */
    public void note(final Event event, final SimulatedNode node, final String label, final long a,
            final long b, final long c, final long d) {
        coverage.count(node.role(), event);
        trace.note(event, node.id(), label, a, b, c, d);
    }

    public void note(final Event event, final SimulatedNode node, final String label,
            final long a) {
        note(event, node, label, a, 0, 0, 0);
    }

    public void note(final Event event, final SimulatedNode node, final long a, final long b) {
        note(event, node, null, a, b, 0, 0);
    }

    /** Writes to the trace what is done to the node of that id, or to the cluster if it is 0. */
    public void announce(final int id, final String what, final long detail) {
        trace.note(Event.WEATHER, id, what, detail, 0, 0, 0);
    }

    /** Describes the state and log positions of every node. */
    public String describe() {
        return nodes.stream()
                .map(node -> node.isUp() ? node.raft().toString() : "member " + node.id()
                        + " is down")
                .collect(Collectors.joining("; "));
    }

    /** Adds checks and faults to a process that starts. */
    public interface ProcessSetup {
        /** Returns the state machine that the process runs in place of {@code machine}. */
        default StateMachine wrap(final SimulatedNode node, final StateMachine machine) {
            return machine;
        }

        /** Adds to the parts that the process will be built from. */
        default void configure(final SimulatedNode node, final NodeDescription parts) {
            parts.snapshots = SnapshotPolicy.OFF;        // a plain state machine has none
        }
    }
}
