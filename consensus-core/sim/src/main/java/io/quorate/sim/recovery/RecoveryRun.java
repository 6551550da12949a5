package io.quorate.sim.recovery;

import io.quorate.port.Snapshot;
import io.quorate.raft.Configuration;
import io.quorate.raft.LastResort;
import io.quorate.raft.MemberRole;
import io.quorate.sim.Fault;
import io.quorate.sim.checks.RuleViolation;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.disk.DiskContent;
import io.quorate.sim.disk.EntryList;
import io.quorate.sim.recovery.States.State;
import io.quorate.sim.settings.SeededRandom;
import io.quorate.wire.EntryType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets a cluster under load lose writes, several times, and follows the operator's procedures:
 * {@code recover} on one, some or all members, {@code recover --members}, and the restore of a
 * backup. After each, all members that run must have one state, and among members that start
 * together the most complete log must win (I14).
 */
public final class RecoveryRun {
    private static final int ACCIDENTS = 4;
    private static final int TIMEOUTS = 100;             // until the cluster must work again
    private static final long TERMS_PER_CLUSTER = 1_000_000_000;

    private final SimulationContext sim;
    private final SeededRandom random;
    private final States states = new States();
    private final HistoryClients clients;
    private final Map<Integer, HistoryMachine> machines = new HashMap<>();   // by member
    private final long timeoutNs;
    private int restores;

    /** Prepares a cluster that has its settings, and no members yet. */
    public RecoveryRun(final SimulationContext sim, final SeededRandom random) {
        this.sim = sim;
        this.random = random;
        timeoutNs = sim.cluster.electionNsMax();
        clients = new HistoryClients(sim, random.fork(), states);
        sim.checks.allowLostWrites();
        sim.clients.add(clients);
        sim.machines = node -> {
            machines.put(node.id(), new HistoryMachine(states, index -> beginning(node, index)));
            return machines.get(node.id());
        };
        sim.founders = drawFounders();
        sim.createNodes(random);
    }

    /** In some runs the members have different priorities, 0 among them. */
    private Configuration drawFounders() {
        final boolean areEqual = random.chance(0.5);
        return Configuration.of(IntStream.rangeClosed(1, sim.cluster.nodes()).mapToObj(id ->
                new Configuration.Member(id, 0, MemberRole.VOTER,
                MemberRole.VOTER, areEqual || id == 1 ? Configuration.DEFAULT_PRIORITY
                        : random.below(3), "")).toList());
    }

    /** Finds the first new history behind an entry. Its term tells which of two is the later. */
    private HistoryMachine.Beginning beginning(final SimulatedNode node, final long after) {
        final EntryList log = node.disk().log().live();
        long index = Math.max(after + 1, log.firstIndex());
        while (log.get(index).type() != EntryType.CONFIGURATION
                || !log.get(index).configuration().isForced()) {
            index++;
        }
        return new HistoryMachine.Beginning(index,
                restores * TERMS_PER_CLUSTER + log.termAt(index));
    }

    /** Runs accidents until a member stays away, or there were enough. */
    public void run() {
        keepAsking();
        sim.nodes.forEach(SimulatedNode::start);
        requireOneState();
        for (int i = 0; i < ACCIDENTS && running().size() == sim.nodes.size(); i++) {
            switch (random.below(7)) {
                case 0 -> recoverBesideMajority();
                case 1 -> recoverSurvivors();
                case 2 -> restoreBackup();
                case 3 -> recoverAllAndStartTogether();
                default -> recoverAfterPowerFailure();
            }
            requireOneState();
        }
    }

    private void keepAsking() {
        clients.ask();
        sim.time.after(random.exponential(timeoutNs / 20), this::keepAsking);
    }

    private void recoverBesideMajority() {
        final State before = clients.newest();
        final SimulatedNode node = sim.anyNode(random);
        final DiskContent writtenBack = node.stored().copy();
        pass(2);
        loseAndRecover(node, writtenBack);
        node.comeBack();
        requireOneState();
        if (sim.nodes.size() > 2 && (clients.newest().history() != before.history()
                || running().size() < sim.nodes.size())) {
            throw new RuleViolation("I14 one history: node {} was recovered beside a healthy"
                    + " majority, and the cluster has given up {}", node.id(), before);
        }
    }

    /** Some or all members lose their newest writes; the others are cut off or down meanwhile. */
    private void recoverAfterPowerFailure() {
        final Map<Integer, DiskContent> writtenBack = new HashMap<>();
        sim.isHealed = false;                            // processes may end within a cycle
        sim.network.isCalm(random.chance(0.5));
        for (final SimulatedNode node : shuffled()) {
            if (random.chance(0.7)) {
                writtenBack.put(node.id(), node.stored().copy());
            }
            pass(random.below(2));
        }
        for (final SimulatedNode node : sim.nodes) {
            if (writtenBack.containsKey(node.id())) {
                loseAndRecover(node, writtenBack.get(node.id()));
            } else if (random.chance(0.5)) {
                node.stayAway();
            } else {
                sim.nodes.forEach(other -> cutBothWays(node, other));
            }
        }
        for (final SimulatedNode node : shuffled()) {
            node.comeBack();
            pass(random.below(8));
            if (random.chance(0.2)) {
                sim.anyNode(random).restart();
            }
        }
    }

    /** All members lose writes. A minority may start only when the others have a leader. */
    private void recoverAllAndStartTogether() {
        final Map<Integer, DiskContent> writtenBack = new HashMap<>();
        for (final SimulatedNode node : shuffled()) {
            writtenBack.put(node.id(), node.stored().copy());
            pass(0);
        }
        final Map<Integer, DiskContent> left = new HashMap<>();
        sim.nodes.forEach(node ->
                left.put(node.id(), loseAndRecover(node, writtenBack.get(node.id()))));
        final List<SimulatedNode> first =
                shuffled().subList(random.below((sim.nodes.size() + 1) / 2), sim.nodes.size());
        requireWinner(first, best(first.stream().map(node -> left.get(node.id()))).copy());
        sim.nodes.forEach(SimulatedNode::comeBack);
    }

    private static DiskContent best(final Stream<DiskContent> disks) {
        return disks.reduce((one, other) -> one.log.isBehind(other.log) ? other : one)
                .orElseThrow();
    }

    /** Starts these members within two timeouts; their leader must hold all of that disk's log. */
    private void requireWinner(final List<SimulatedNode> nodes, final DiskContent best) {
        for (final SimulatedNode node : nodes) {
            node.comeBack();
            if (nodes.stream().noneMatch(SimulatedNode::isLeader)) {
                sim.time.runFor(2 * timeoutNs * random.below(100) / (100L * nodes.size()));
            }
        }
        await("a leader", () -> nodes.stream().anyMatch(SimulatedNode::isLeader));
        final SimulatedNode leader =
                nodes.stream().filter(SimulatedNode::isLeader).findFirst().orElseThrow();
        final EntryList log = leader.disk().log().live();
        final long last = best.log.lastIndex();
        if (last >= log.firstIndex() && log.termAt(last) != best.log.termAt(last)) {
            throw new RuleViolation("I14 one history: node {} leads without entry {}, although a"
                    + " member with a more complete log has started with it", leader.id(), last);
        }
    }

    private void cutBothWays(final SimulatedNode one, final SimulatedNode other) {
        sim.network.cut(one.id(), other.id());
        sim.network.cut(other.id(), one.id());
    }

    /** The member keeps an older state of its disk, or all of it, and stays down. */
    private DiskContent loseAndRecover(final SimulatedNode node, final DiskContent writtenBack) {
        sim.struck(Fault.ACCEPTED_LOSS, node);
        sim.announce(node.id(), "is recovered, and loses what follows entry",
                writtenBack.log.lastIndex());
        node.stayAway();
        final DiskContent left = (random.chance(0.8) ? writtenBack : node.stored())
                .afterLossOf(node.stored(), random);
        node.disk().replace(left);
        return left;
    }

    /** Some members survive. The best is told so, and perhaps others, perhaps repeatedly. */
    private void recoverSurvivors() {
        final List<SimulatedNode> survivors =
                shuffled().subList(0, 1 + random.below(Math.max(1, sim.nodes.size() - 1)));
        final Set<Integer> ids =
                survivors.stream().map(SimulatedNode::id).collect(Collectors.toSet());
        sim.nodes.forEach(SimulatedNode::stayAway);
        final DiskContent best = best(survivors.stream().map(SimulatedNode::stored));
        final DiskContent kept = best.copy();
        for (final SimulatedNode node : survivors) {
            final int times = random.below(3) + (node.stored() == best ? 1 : 0);
            for (int i = 0; i < times; i++) {
                recoverWithMembers(node, ids);
                if (ids.size() > 1 && random.chance(0.3)) {      // started too early, and alone
                    node.comeBack();
                    pass(random.below(8));
                    node.stayAway();
                }
            }
        }
        requireWinner(survivors, kept);
    }

    private void recoverWithMembers(final SimulatedNode node, final Set<Integer> ids) {
        sim.struck(Fault.ACCEPTED_LOSS, node);
        sim.announce(node.id(), "is recovered; survivors", ids.size());
        node.disk().replace(node.stored().afterLossOf(node.stored(), random));
        node.disk().whileStopped(disk -> LastResort.prepare(node.config(), disk, ids));
        node.disk().whileStopped(disk -> LastResort.force(node.config(), disk, ids));
    }

    private void restoreBackup() {
        final Snapshot backup = sim.anyNode(random).stored().snapshot();
        if (backup == null) {
            return;
        }
        pass(2);
        sim.nodes.forEach(SimulatedNode::stayAway);
        sim.announce(0, "is restored from a back-up of entry", backup.lastIndex());
        sim.coverage.count(Fault.ACCEPTED_LOSS);
        sim.checks.onOtherCluster();
        restores++;
        final long identity = random.seed() | 1;
        for (final SimulatedNode node : shuffled()) {
            RestoredDisks.restore(node, backup, identity);
            node.comeBack();
            pass(random.below(3));
        }
    }

    private void requireOneState() {
        sim.isHealed = true;
        sim.network.heal();
        sim.nodes.forEach(SimulatedNode::heal);
        final State before = clients.newest();
        await("an answer to a new command", () -> !clients.newest().equals(before));
        await("one state on all members", () -> {
            running().stream().filter(this::isOfOtherCluster).forEach(SimulatedNode::stayAway);
            return running().stream().allMatch(node -> isSettled(node)
                    && machines.get(node.id()).state().history() == clients.newest().history()
                    && states.contains(machines.get(node.id()).state(), clients.newest()));
        });
    }

    /** If the new history lacks even the cluster's identity, it is another cluster to this node. */
    private boolean isOfOtherCluster(final SimulatedNode node) {
        final int foreign = node.raft().cluster().foreignMember();
        return foreign != 0 && node.raft().leaderId() == 0 && sim.node(foreign).isLeader()
                && machines.get(node.id()).state().history() != clients.newest().history();
    }

    /** Whether a member follows a leader of its own history, and has lost nothing. */
    private static boolean isSettled(final SimulatedNode node) {
        final Configuration members = node.raft().configuration();
        return node.raft().leaderId() != 0 && !members.isForced() && node.raft().compaction()
                .termAt(node.raft().commitIndex()) == node.raft().term();
    }

    private void await(final String what, final BooleanSupplier isThere) {
        final long deadlineNs = sim.time.nowNs() + TIMEOUTS * timeoutNs;
        while (!isThere.getAsBoolean()) {
            if (!sim.time.next(deadlineNs)) {
                throw new RuleViolation("I13 liveness: after a recovery, {} election timeouts have"
                        + " not brought {}: {}", TIMEOUTS, what, sim.describe());
            }
        }
    }

    private List<SimulatedNode> running() {
        return sim.nodes.stream().filter(SimulatedNode::isUp).toList();
    }

    private List<SimulatedNode> shuffled() {
        final List<SimulatedNode> nodes = new ArrayList<>();
        sim.nodes.forEach(node -> nodes.add(random.below(nodes.size() + 1), node));
        return nodes;
    }

    private void pass(final int timeouts) {
        sim.time.runFor(timeouts * timeoutNs + random.exponential(timeoutNs / 4));
    }
}
