package io.quorate.internal.sim.recovery;

import static io.quorate.internal.frames.UpgradeEntry.BASELINE_VERSION;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.memory.MemorySnapshot;
import io.quorate.internal.messages.SnapshotBuilder;
import io.quorate.internal.raft.BackupRestoreBootstrap;
import io.quorate.internal.raft.LastResort;
import io.quorate.internal.sim.checks.InvariantChecker;
import io.quorate.internal.sim.clients.NewClients;
import io.quorate.internal.sim.cluster.DamagedStart;
import io.quorate.internal.sim.cluster.OldBuildSimulator.Build;
import io.quorate.internal.sim.cluster.SimulatedClientGroup;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.DiskContent;
import io.quorate.internal.sim.disk.EntryList;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.faults.ObservedStateMachine;
import io.quorate.internal.sim.recovery.States.State;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.port.HistoryListener;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lets a cluster under load lose writes, several times, and follows the operator's procedures:
 * {@code recover} on one, some or all members, {@code recover --members}, and the restore of a
 * backup. After each, all members that run must have one state, and among members that start
 * together the most complete log must win. Members that were left out may return, and must not
 * disturb the recovered ones (I14).
 */
public final class RecoveryRun {
    private static final int ACCIDENTS = 4;
    private static final int TIMEOUTS = 100;             // until the cluster must work again
    private static final long TERMS_PER_CLUSTER = 1_000_000_000;

    private final SimulationContext sim;
    private final InvariantChecker checks;
    private final SeededRandom random;
    private final States states = new States();
    private final HistoryClients clients;
    private final Map<Integer, HistoryMachine> machines = new HashMap<>();   // by member
    private final List<SimulatedNode> leftOut = new ArrayList<>();
    private final long timeoutNs;
    private int restores;

    /** Prepares a cluster that has its settings, and no members yet. */
    public RecoveryRun(final SimulationContext sim, final InvariantChecker checks,
            final SeededRandom random) {
        this.sim = sim;
        this.checks = checks;
        this.random = random;
        timeoutNs = sim.cluster.electionNsMax();
        clients = new HistoryClients(sim, random.fork(), states);
        checks.allowLostWrites();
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

    /** Lets an old build found the cluster. Today's build takes over at the first accident. */
    public void foundWith(final int oldVersion) {
        sim.builds.oldVersion(oldVersion);
        sim.nodes.forEach(node -> sim.builds.install(node, Build.OLD));
    }

    /** Runs accidents until a member stays away, or there were enough. */
    public void run() {
        keepAsking();
        sim.nodes.forEach(SimulatedNode::start);
        requireOneState();
        if (sim.nodes.stream().anyMatch(sim.builds::isOld)) {
            recoverOldLogs();
        }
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
        if (!leftOut.isEmpty()) {
            letLeftOutReturn();
        }
    }

    /** Stops all members in an accident, from which they start with today's build. */
    private void recoverOldLogs() {
        pass(10);
        sim.nodes.forEach(node -> sim.builds.install(node, Build.TODAY));
        if (random.chance(0.3)) {
            restoreBackup();
        }
        if (restores == 0 && random.chance(0.5)) {
            recoverSurvivors();
        } else if (restores == 0) {
            recoverAllAndStartTogether();
        }
        requireOneState();
    }

    /** They may elect a leader of their own, while the survivors restart and elect theirs. */
    private void letLeftOutReturn() {
        final State before = clients.newest();
        final List<SimulatedNode> survivors = running();
        for (final SimulatedNode node : leftOut) {
            node.comeBack();
            pass(random.below(4));
            survivors.get(random.below(survivors.size())).restart();
        }
        pass(10);
        if (survivors.size() > 1) {
            repairBesideLeftOut(survivors);
        }
        requireOneState();
        if (clients.newest().history() != before.history() || !running().equals(survivors)
                || leftOut.stream().anyMatch(node -> node.stored().hardState.term()
                        >= survivors.get(0).raft().term())) {
            throw new RuleViolation("I14 one history: members that were left out have disturbed {},"
                    + " or learned its term: {}", before, sim.describe());
        }
        // A recovery before the first identity leaves two clusters, which no client can rank.
        final long identity = survivors.get(0).raft().cluster().identity();
        if (leftOut.stream().allMatch(node -> node.isUp()
                && node.raft().cluster().identity() == identity)) {
            new NewClients(sim, random).requireLeaderAmong(survivors);
        }
    }

    /** A survivor loses even the entry of the recovery, and for a while hears only the others. */
    private void repairBesideLeftOut(final List<SimulatedNode> survivors) {
        requireOneState();
        final SimulatedNode victim = survivors.get(random.below(survivors.size()));
        victim.crash(false);
        sim.announce(victim.id(), "finds its data damaged at entry", 0);
        new DamagedStart(victim, 1, inquiry -> {
            victim.stored().cutForRepair(0, inquiry.history());
            survivors.forEach(other -> cutBothWays(victim, other));
            victim.start();
        }).begin();
        await("the start of a repair", victim::isUp);
        pass(10);
    }

    private void keepAsking() {
        clients.ask(leftOut);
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
            throw new RuleViolation("I14 one history: node {} was recovered while a majority was"
                    + " healthy, but the cluster has abandoned {}", node.id(), before);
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
                    + " member with a more complete log was started at the same time", leader.id(),
                    last);
        }
    }

    private void cutBothWays(final SimulatedNode one, final SimulatedNode other) {
        sim.network.cut(one.id(), other.id());
        sim.network.cut(other.id(), one.id());
    }

    /** The member keeps an older state of its disk, or all of it, and stays down. */
    private DiskContent loseAndRecover(final SimulatedNode node, final DiskContent writtenBack) {
        sim.struck(Fault.ACCEPTED_LOSS, node);
        sim.announce(node.id(), "is recovered, and loses everything after entry",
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
        sim.nodes.stream().filter(node -> !survivors.contains(node))
                .filter(node -> node.stored().log.lastIndex() > 0).forEach(leftOut::add);
        requireWinner(survivors, kept);
    }

    private void recoverWithMembers(final SimulatedNode node, final Set<Integer> ids) {
        sim.struck(Fault.ACCEPTED_LOSS, node);
        sim.announce(node.id(), "is recovered; survivors:", ids.size());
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
        sim.announce(0, "is restored from a backup of entry", backup.lastIndex());
        sim.coverage.count(Fault.ACCEPTED_LOSS);
        checks.onOtherCluster();
        restores++;
        final long identity = random.seed() | 1;
        for (final SimulatedNode node : shuffled()) {
            restoreDisk(node, backup, identity);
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
        await("the same state on all members", () -> {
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
                throw new RuleViolation("I13 liveness: after a recovery, timed out after {}"
                        + " election timeouts waiting for {}: {}", TIMEOUTS, what, sim.describe());
            }
        }
    }

    private List<SimulatedNode> running() {
        return sim.nodes.stream().filter(node -> node.isUp() && !leftOut.contains(node)).toList();
    }

    private List<SimulatedNode> shuffled() {
        final List<SimulatedNode> nodes = new ArrayList<>();
        sim.nodes.forEach(node -> nodes.add(random.below(nodes.size() + 1), node));
        return nodes;
    }

    private void pass(final int timeouts) {
        sim.time.runFor(timeouts * timeoutNs + random.exponential(timeoutNs / 4));
    }

    /** Restores a stopped member into the cluster of that identity. */
    private static void restoreDisk(final SimulatedNode node, final Snapshot backup,
            final long identity) {
        final BackupRestoreBootstrap start = new BackupRestoreBootstrap(node.config(), identity, 0,
                identity % 3 == 0 ? identity * node.id() : 0);     // as with a name, or without
        final SnapshotBuilder builder = start.copy(backup, RunParameters.CLUSTER_ID);
        final DiskContent disk = new DiskContent(identity + 2L * node.id());
        final MemorySnapshot snapshot = new MemorySnapshot(RunParameters.CLUSTER_ID,
                backup.lastIndex(), backup.lastTerm(), disk::snapshot);
        snapshot.offer(builder.buffer(), 0, builder.length());
        snapshot.finish();
        node.disk().replace(disk);
        node.disk().whileStopped((final Storage storage) -> {
            storage.votes().markUpgraded(Math.max(start.copiedVersion(), BASELINE_VERSION));
            start.beginLog(storage);
        });
    }

    /**
     * A state machine that answers every command and query with the number of its {@link State}.
     */
    private static final class HistoryMachine implements StateMachine, HistoryListener {
        /** Where a new history begins, and its number. */
        record Beginning(long index, long history) {
        }

        private final States states;
        private final LongFunction<Beginning> beginningAfter;
        private State state;

        /**
         * {@code beginningAfter} finds the next new history behind an entry of the member's log.
         */
        HistoryMachine(final States states, final LongFunction<Beginning> beginningAfter) {
            this.states = states;
            this.beginningAfter = beginningAfter;
            state = states.get(0);
        }

        State state() {
            return state;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            state = states.after(state, index, command.getLong(offset), state.history());
            return query(command, offset, length, reply);
        }

        @Override
        public void onNewHistory() {
            final Beginning beginning = beginningAfter.apply(state.index());
            state = states.after(state, beginning.index, 0, beginning.history);
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            reply.putInt(0, state.number());
            return Integer.BYTES;
        }

        @Override
        public SnapshotView snapshot() {
            final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Integer.BYTES]);
            bytes.putInt(0, state.number());
            return SnapshotView.of(bytes);
        }

        @Override
        public void beginRestore() {
            state = states.get(0);
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            state = states.get(record.getInt(offset));
        }
    }

    /**
     * Clients that write and read at any member, and check that there is one history at a time
     * (I14). An answer contains all that was answered before its request, unless a new history has
     * begun since; and nobody answers from an earlier history once a later one has answered.
     */
    private static final class HistoryClients implements SimulatedClientGroup {
        private static final DirectBuffer QUERY = new UnsafeBuffer(new byte[Long.BYTES]);

        private final SimulationContext sim;
        private final SeededRandom random;
        private final States states;
        private final Map<Long, State> mustSee = new HashMap<>();    // by open request
        private State newest;
        private long number;

        HistoryClients(final SimulationContext sim, final SeededRandom random,
                final States states) {
            this.sim = sim;
            this.random = random;
            this.states = states;
            newest = states.get(0);
        }

        /** The newest state that was answered. */
        State newest() {
            return newest;
        }

        /** Sends a command or a read to any member but those. */
        void ask(final List<SimulatedNode> leftOut) {
            final SimulatedNode node = sim.anyNode(random);
            if (node.isUp() && !leftOut.contains(node) && submit(node) == Outcome.ACCEPTED) {
                mustSee.put(number, newest);
                node.wakeSoon();
            }
        }

        private Outcome submit(final SimulatedNode node) {
            number++;
            if (random.chance(0.5)) {
                return node.submitter(this).read(
                        random.chance(0.5) ? ReadLevel.LINEARIZABLE : ReadLevel.LEASE, number,
                        QUERY, 0, QUERY.capacity());
            }
            final UnsafeBuffer body = new UnsafeBuffer(new byte[Long.BYTES]);
            body.putLong(0, number);
            final DirectBuffer command = ObservedStateMachine.numbered(number, body.byteArray());
            return node.submitter(this).submit(number, command, 0, command.capacity());
        }

        @Override
        public void onAnswer(final SimulatedNode node, final Answer answer) {
            final State before = mustSee.remove(answer.correlationId());
            if (answer.outcome() != Outcome.COMMITTED && answer.outcome() != Outcome.ANSWERED) {
                return;
            }
            final State seen = states.get(answer.reply().getInt(0));
            if (seen.history() < before.history()) {
                throw new RuleViolation("I14 one history: node {} answers from {}, which was"
                        + " abandoned in favour of {}", node.id(), seen, before);
            }
            if (seen.history() == before.history() && !states.contains(seen, before)) {
                throw new RuleViolation("I14 one history: node {} answers from {} without {},"
                        + " although no new history has begun", node.id(), seen, before);
            }
            if (seen.history() > newest.history()
                    || seen.history() == newest.history() && seen.index() > newest.index()) {
                newest = seen;
            }
        }
    }
}
