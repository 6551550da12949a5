package io.quorate.internal.sim.liveness;

import io.quorate.internal.raft.Raft;
import io.quorate.internal.sim.checks.InvariantChecker;
import io.quorate.internal.sim.clients.CommandClients;
import io.quorate.internal.sim.clients.SessionClients;
import io.quorate.internal.sim.clients.SimulatedClient;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.faults.AddressChanges;
import io.quorate.internal.sim.faults.DiskReplacements;
import io.quorate.internal.sim.faults.LongOutages;
import io.quorate.internal.sim.faults.MajorityLoss;
import io.quorate.internal.sim.faults.MembershipChurn;
import io.quorate.internal.sim.faults.SlowMembers;
import io.quorate.internal.sim.faults.SlowRestores;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Checks that the cluster works again once faults end (rule I13). In some runs a majority is healed
 * first, while the others stay cut off; then all members. Each time a leader must be found within
 * ten election timeouts, commands and reads must be answered, and all healed members must reach the
 * same log and state.
 */
public final class LivenessChecker {
    private static final int COMMANDS = 10;
    static final int TIMEOUTS = 10;
    /** For so long no log grows, and who was away is not back. */
    static final int GRACE_TIMEOUTS = 100;
    /** How often the logs may grow during one wait; timers alone make them grow without end. */
    private static final int GROWTHS_MAX = 100_000;
    /** For a leader to give way, and for an election that unfit members wait out. */
    private static final int COMMIT_TIMEOUTS = 3 * TIMEOUTS;
    private static final int DIVERGING_TIMEOUTS_MAX = 6 * TIMEOUTS;
    private static final int ATTEMPTS = 10;

    private final SimulationContext sim;
    private final InvariantChecker checks;
    private final MembershipChurn churn;
    private final SeededRandom random;
    private final CommandClients load;
    private final DiskReplacements losses;
    private final SessionClients sessions;
    private final SimulatedClient client;
    private final long timeoutNs;

    public LivenessChecker(final SimulationContext sim, final InvariantChecker checks,
            final MembershipChurn churn, final SeededRandom random, final CommandClients load,
            final DiskReplacements losses, final SessionClients sessions,
            final SimulatedClient client) {
        this.client = client;
        this.sessions = sessions;
        this.checks = checks;
        this.churn = churn;
        this.losses = losses;
        this.sim = sim;
        this.random = random;
        this.load = load;
        timeoutNs = sim.cluster.electionNsMax();
    }

    public void run(final AddressChanges moves, final SlowRestores slowRestores,
            final LongOutages outages, final SlowMembers slow) {
        sim.isHealed = true;
        if (sim.nodes.stream().anyMatch(SimulatedNode::isDamaged)) {
            slow.end();
            heal(sim.nodes);
            awaitCatchUp("every damaged member to repair itself", COMMIT_TIMEOUTS,
                    () -> sim.nodes.stream().noneMatch(SimulatedNode::isDamaged));
        }
        final boolean isMajorityFirst =
                random.chance(0.5) || sim.has(Fault.HALF_MENDED) || slow.isBearable();
        if (isMajorityFirst && !sim.isChurning && losses.isNobodyAway() && !isAnyWaitingForLog()) {
            goOnWithMajority(slow);
        }
        slow.end();
        losses.end();
        heal(sim.nodes);
        if (!losses.hasEnded()) {
            awaitCatchUp("every replaced member to be back", GRACE_TIMEOUTS, losses::hasEnded);
        }
        if (sim.isChurning) {
            await("a leader", () -> sim.leader() != null);
            churn.end();
            awaitCatchUp("every node to be a voter", GRACE_TIMEOUTS, churn::hasEnded);
        }
        goesOn(sim.nodes);
        client.requireService(sim.nodes);
        if (sim.nodes.stream().allMatch(node -> sim.settings.ingressOf(node).isForwarding())) {
            client.requireService(someMajority());       // the leader may be out of its reach
        }
        client.close();
        if (sim.nodes.size() > 2) {
            client.requireFailover(this::goOnWithout);
            heal(sim.nodes);
        }
        goesOn(sim.nodes);
        if (sim.network.addresses.isOn()) {
            awaitCatchUp("every member's address to be in every log", TIMEOUTS,
                    () -> moves.areRecorded() && isLevel(sim.nodes));
        }
        awaitCatchUp("an answer to every command", TIMEOUTS,
                () -> checks.replies.areAllAnswered() && load.openReads().isEmpty());
        if (sim.has(Fault.WALL_CLOCK_STEP)) {
            sessions.comeAnew();
            await("a session for a new client", TIMEOUTS + (int) (2 * RunParameters.MILLIS
                    * SessionClients.LIMITS.timeoutMs() / timeoutNs), sessions::isNewServed);
        }
        new PartialLinksChecker(sim, this).run();
        new SlowRestoreChecker(sim, slowRestores, this).run();
        new OutageDateChecker(sim, checks.dates, outages, this).run();
        final MajorityLoss loss = new MajorityLoss(sim);
        if (loss.isDue()) {
            awaitCatchUp("the same log and state on all nodes", TIMEOUTS, () -> isLevel(sim.nodes));
            goesOn(loss.strike());
        }
    }

    /** Such a member does not vote, so a majority that needs it cannot elect a leader. */
    private boolean isAnyWaitingForLog() {
        final long empty =
                sim.nodes.stream().filter(node -> node.stored().log.lastIndex() == 0).count();
        return sim.has(Fault.ORDERED_FOUNDING) && empty > 0 && empty < sim.nodes.size();
    }

    private void goOnWithMajority(final SlowMembers slow) {
        if (slow.isBearable()) {
            letLogsDiverge(slow);
        }
        final List<SimulatedNode> core = slow.needed(someMajority());
        heal(core);
        sim.nodes.stream().filter(node -> !core.contains(node))
                .forEach(other -> leaveOut(other, core));
        if (slow.isBearable()) {
            awaitCommit(core);
        }
        slow.end();
        goesOn(core);
        client.requireService(core);
    }

    private void goOnWithout(final SimulatedNode leader) {
        final List<SimulatedNode> others =
                sim.nodes.stream().filter(node -> node != leader).toList();
        others.forEach(other -> {
            sim.network.cut(leader.id(), other.id());
            sim.network.cut(other.id(), leader.id());
        });
        await("another leader", () -> sim.leader() != null && sim.leader() != leader);
        goesOn(others);
    }

    /**
     * Lets one leader after the other append entries that reach nobody. The logs then conflict as
     * in figure 8 of the Raft paper, which is the hardest case for their repair.
     */
    private void letLogsDiverge(final SlowMembers slow) {
        heal(sim.nodes);
        sim.time.runFor(TIMEOUTS * timeoutNs);
        slow.letLead();
        sim.time.runFor(timeoutNs);
        sim.nodes.forEach(node -> sim.network.loseLong(node.id(), true));
        for (int left = random.below(DIVERGING_TIMEOUTS_MAX); left > 0; left--) {
            sim.leaders().toList().forEach(load::submit);
            sim.time.runFor(timeoutNs);
        }
    }

    /**
     * Picks a random majority of the nodes. Runs with partly healed partitions leave out the leader
     * and its likeliest successor.
     */
    List<SimulatedNode> someMajority() {
        final List<SimulatedNode> core = new ArrayList<>(sim.nodes);
        final int majority = core.size() / 2 + 1;
        if (sim.has(Fault.HALF_MENDED) && core.size() > majority + 1) {
            core.remove(core.stream().filter(node -> node.isLeader()).findFirst()
                    .orElse(core.get(0)));
            core.remove(0);
        }
        while (core.size() > majority) {
            core.remove(random.below(core.size()));
        }
        return core;
    }

    private void heal(final List<SimulatedNode> members) {
        sim.announce(0, "all faults are over; nodes:", members.size());
        sim.network.heal();
        members.forEach(SimulatedNode::heal);
    }

    /**
     * Cuts a node off from the majority {@code core}. In runs with partly healed partitions, the
     * cut may be one-way, and a leader is crashed first.
     */
    private void leaveOut(final SimulatedNode other, final List<SimulatedNode> core) {
        if (sim.has(Fault.HALF_MENDED) && other.isLeader() && sim.cluster.canRestart()) {
            other.crash(false);
        }
        final int ways = !sim.has(Fault.HALF_MENDED) ? 2
                : new SeededRandom(sim.faults.random(Fault.HALF_MENDED).seed() + other.id())
                        .below(3);
        for (final SimulatedNode member : core) {
            if (ways != 0) {
                sim.network.cut(other.id(), member.id());
            }
            if (ways != 1) {
                sim.network.cut(member.id(), other.id());
            }
        }
    }

    void goesOn(final List<SimulatedNode> members) {
        for (int i = 0; i < COMMANDS; i++) {
            final int id = load.submit(awaitLeader(members));
            awaitCatchUp("an answer", TIMEOUTS, () -> checks.replies.isAnswered(id));
            read(members);
        }
        awaitCatchUp("the same log and state on all nodes", TIMEOUTS, () -> isLevel(members));
    }

    /**
     * Requires what a client sees: it gives a command to each leader among these members, once in
     * an election timeout, and one of those commands is committed. The time counts from when the
     * shortest log last grew.
     */
    void awaitCommit(final List<SimulatedNode> members) {
        final List<Integer> commands = new ArrayList<>();
        long held = 0;
        for (int waited = 0; waited < COMMIT_TIMEOUTS; waited++) {
            members.stream().filter(SimulatedNode::isLeader)
                    .forEach(leader -> commands.add(load.submit(leader)));
            sim.time.runFor(timeoutNs);
            if (commands.stream().anyMatch(command -> checks.replies.appliedAt(command) != 0)) {
                return;
            }
            final long least = members.stream().mapToLong(node -> node.raft().lastIndex()).min()
                    .orElseThrow();
            waited = least > held ? 0 : waited;
            held = Math.max(held, least);
        }
        throw new RuleViolation("I13 liveness: a majority is connected, but nothing was committed"
                + " in {} election timeouts: {}", COMMIT_TIMEOUTS, sim.describe());
    }

    /** Reads at a random member, and retries refusals, as the leader may still change. */
    private void read(final List<SimulatedNode> members) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            awaitLeader(members);
            final int read = load.readAtOneOf(members);
            if (read == 0) {
                return;                                  // of nothing that can be read
            }
            awaitCatchUp("an answer to a reader", TIMEOUTS, () -> !load.openReads().get(read));
            if (load.isReadServed(read)) {
                return;
            }
            sim.time.runFor(timeoutNs / ATTEMPTS);
        }
        throw new RuleViolation("I13 liveness: after the faults ended, {} attempts to read were"
                + " refused: {}", ATTEMPTS, sim.describe());
    }

    SimulatedNode awaitLeader(final List<SimulatedNode> members) {
        await("a leader that all members know", () -> leader(members) != null);
        return leader(members);
    }

    /** The leader that all these members follow in the same term; null while there is none. */
    private SimulatedNode leader(final List<SimulatedNode> members) {
        final Raft first = members.get(0).raft();
        for (final SimulatedNode member : members) {
            if (member.raft().leaderId() != first.leaderId()
                    || member.raft().term() != first.term()) {
                return null;
            }
        }
        final int id = first.leaderId();
        return id > 0 && sim.node(id).isLeader() ? sim.node(id) : null;
    }

    private boolean isLevel(final List<SimulatedNode> members) {
        final long lastIndex = members.get(0).raft().lastIndex();
        for (final SimulatedNode member : members) {
            if (member.raft().lastIndex() != lastIndex
                    || member.raft().commitIndex() != lastIndex
                    || member.agent().appliedIndex() != lastIndex
                    || !checks.hasAppliedAll(member)) {
                return false;
            }
        }
        return true;
    }

    /** Waits for a condition, and restarts the timeout whenever a log grows. */
    private void awaitCatchUp(final String what, final int timeouts,
            final BooleanSupplier isThere) {
        for (int i = 0; i < GROWTHS_MAX; i++) {
            final long held = heldByAll();
            await(what, timeouts, () -> isThere.getAsBoolean() || heldByAll() > held);
            if (isThere.getAsBoolean()) {
                return;
            }
        }
        throw new RuleViolation("I13 liveness: after the faults ended, the logs kept growing during"
                + " the whole wait for {}", what);
    }

    private long heldByAll() {
        long sum = 0;
        for (final SimulatedNode node : sim.nodes) {
            sum += node.isUp() ? node.raft().lastIndex() : 0;
        }
        return sum;
    }

    void await(final String what, final BooleanSupplier isThere) {
        await(what, TIMEOUTS, isThere);
    }

    void await(final String what, final int timeouts, final BooleanSupplier isThere) {
        final long deadlineNs = sim.time.nowNs() + timeouts * timeoutNs;
        while (!isThere.getAsBoolean()) {
            if (!sim.time.next(deadlineNs)) {
                throw new RuleViolation("I13 liveness: after the faults ended, timed out after {}"
                        + " election timeouts waiting for {}: {}", timeouts, what, sim.describe());
            }
        }
    }
}
