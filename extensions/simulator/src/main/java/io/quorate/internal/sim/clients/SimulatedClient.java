package io.quorate.internal.sim.clients;

import io.quorate.client.ClientException;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.internal.operator.AdminClient;
import io.quorate.internal.sim.checks.ReplyChecker;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.faults.ObservedStateMachine;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.sim.Fault;
import io.quorate.wire.ClientRequest;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * An application and an operator who share the production client. Each command is executed once at
 * most, and once if the client says so (I12). Every call ends, and new calls succeed once the
 * client reaches a working majority (I15).
 *
 * <p>With {@link Fault#CLIENT}, its connections break, stall and lose frames, and the client stands
 * still for longer than its session lasts.
 */
public final class SimulatedClient {
    /** Response timeouts for a call to succeed: these, and two for each member. */
    private static final int RESPONSES_MAX = 8;
    /** Call timeouts for an operator's request, whose last attempt has several calls. */
    private static final int OPERATOR_CALLS_MAX = 5;
    /** Its commands are numbered from here on, so that nobody else's are taken for them. */
    private static final long FIRST_NUMBER = 1L << 40;
    private static final long SILENCE_NS = 12 * RunParameters.SECONDS;
    private static final long FOR_EVER_NS = 1_000_000 * RunParameters.SECONDS;
    private static final byte[] NO_QUERY = {};

    private final SimulationContext sim;
    private final ReplyChecker replies;
    private final SeededRandom random;
    private final Workload workload;
    private final ClientProcess process;
    private final long responseNs;
    /** Its polls are lost, so it gets no notice of a new leader, as from the oldest members. */
    private final boolean isUnnotified;
    private Predicate<ClientRequest> nextLoss = request -> false;
    private int submitted;
    private int open;
    private long newestSeen;                             // the index of its newest command

    /** Ends an operator's request that is still under way when the faults end. */
    private static final class TimeIsUp extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    public SimulatedClient(final SimulationContext sim, final ReplyChecker replies,
            final Workload workload) {
        this.sim = sim;
        this.replies = replies;
        this.workload = workload;
        random = sim.faults.random(Fault.CLIENT);
        responseNs = 2 * sim.cluster.electionNsMax();
        process = new ClientProcess(sim, random.fork(), responseNs,
                random.logUniform(2 * responseNs, 60 * responseNs));
        isUnnotified = random.chance(0.3);
        process.transport.swallow(this::isLost);
    }

    private boolean isLost(final ClientRequest request) {
        if (nextLoss.test(request)) {
            nextLoss = next -> false;
            return true;
        }
        return isUnnotified && request.correlation() == LeaderNotice.POLL
                && request.clusterIdentity() != 0;
    }

    // ---- during the faults ----------------------------------------------------------------------

    /** Runs the whole simulation until that time, because an operator's requests block. */
    public void runUntil(final long endNs) {
        sim.repeat(random, RunParameters.SECONDS / 2, this::call);
        if (sim.has(Fault.CLIENT)) {
            process.transport.lose(random.chance(0.5) ? sim.conditions.network().loss() : 0);
            sim.repeat(random, 2 * responseNs, this::strike);
        }
        try {
            while (true) {
                sim.time.runUntil(Math.min(endNs,
                        sim.time.nowNs() + random.exponential(10 * RunParameters.SECONDS)));
                operate(endNs);
            }
        } catch (final TimeIsUp e) {
            process.heal();
        }
    }

    private void call() {
        if (process.isPaused()) {
            return;
        }
        for (int left = random.below(ClientProcess.WINDOW); left >= 0
                && open < 2 * ClientProcess.WINDOW; left--) {
            if (random.chance(0.6)) {
                submit(outcome -> {});
            } else {
                final List<ReadLevel> levels = List.of(ReadLevel.values());
                read(process, levels.get(random.below(levels.size())), outcome -> {});
            }
        }
        // Silence right after it has sent commands leaves them executed and unanswered.
        if (sim.has(Fault.CLIENT) && random.chance(0.1)) {
            process.pause(SILENCE_NS);
            if (random.chance(0.5)) {
                sim.time.after(responseNs, () -> sim.nodes
                        .forEach(node -> process.transport.breakConnection(node.id())));
            }
        }
    }

    private void strike() {
        final int member = sim.anyNode(random).id();
        if (random.chance(0.5)) {
            process.transport.breakConnection(member);
        } else {
            process.transport.stall(member, random.logUniform(responseNs / 100, 4 * responseNs));
        }
    }

    private void operate(final long endNs) {
        final long limitNs = OPERATOR_CALLS_MAX * process.callNs;
        final long[] beganNs = {sim.time.nowNs()};
        final AdminClient admin = new AdminClient(process.client, () -> {
            if (!sim.time.next(endNs)) {
                throw new TimeIsUp();
            }
            beganNs[0] = process.isPaused() ? sim.time.nowNs() : beganNs[0];
            if (sim.time.nowNs() - beganNs[0] > limitNs) {
                throw new RuleViolation("I15 calls: an operator's request has not ended within {}"
                        + " call timeouts: {}", OPERATOR_CALLS_MAX, sim.describe());
            }
        });
        try {
            if (sim.has(Fault.CLIENT) && random.chance(0.5)) {
                admin.transfer(0);
            } else {
                admin.change(UnaryOperator.identity());
            }
        } catch (final ClientException | IllegalStateException refusedOrInDoubt) {
            sim.announce(0, "an operator's request has failed", 0);
        }
    }

    private void submit(final Consumer<Outcome> onEnd) {
        final long number = -(FIRST_NUMBER + submitted++);
        final ClientProcess.Call call = process.begin("a command");
        open++;
        process.client.submit(
                ObservedStateMachine.numbered(number, workload.harmless(random)).byteArray(),
                reply -> {
                    open--;
                    call.hasEnded = true;
                    checkCommand(number, reply);
                    onEnd.accept(reply.outcome());
                });
    }

    private void checkCommand(final long number, final Reply reply) {
        final long executedAt = replies.appliedAt(number);
        final Outcome outcome = reply.outcome();
        sim.countIf(Fault.CLIENT, outcome.isDone() && sim.has(Fault.CLIENT));
        newestSeen = Math.max(newestSeen, outcome.isDone() ? executedAt : 0);
        if (outcome != Outcome.INDETERMINATE && outcome.isDone() != (executedAt != 0)) {
            process.report(new RuleViolation("I12 exactly once: the client got the outcome {} for"
                    + " its command {}, which was {}", outcome, number,
                    executedAt == 0 ? "never executed" : "executed at " + executedAt));
        }
    }

    private void read(final ClientProcess by, final ReadLevel level,
            final Consumer<Outcome> onEnd) {
        final long mustSee = level == ReadLevel.LINEARIZABLE ? newestSeen : 0;
        final ClientProcess.Call call = by.begin("a read");
        open++;
        by.client.read(level, NO_QUERY, reply -> {
            open--;
            call.hasEnded = true;
            if (reply.outcome() == Outcome.ANSWERED && reply.index() < mustSee) {
                by.report(new RuleViolation("I11 reads: the client's read saw entries up to {},"
                        + " but must see its command at {}", reply.index(), mustSee));
            }
            onEnd.accept(reply.outcome());
        });
    }

    // ---- after the faults -----------------------------------------------------------------------

    /**
     * Requires that new calls succeed, while the client surely reaches only this working majority.
     * Each other member may be silent, or answer although it is cut off. The first attempt of a
     * call may be lost, while local reads are answered all the time.
     */
    public void requireService(final List<SimulatedNode> majority) {
        process.heal();
        sim.nodes.stream().filter(node -> !majority.contains(node) && random.chance(0.5))
                .forEach(node -> process.transport.stall(node.id(), FOR_EVER_NS));
        final boolean isLossy = random.chance(0.3);
        final boolean[] isOver = {!isLossy};
        readLocallyUntil(() -> isOver[0]);
        nextLoss = request -> isLossy && request.level() == ReadLevel.LINEARIZABLE.code();
        requireSuccess("read", onEnd -> read(process, ReadLevel.LINEARIZABLE, onEnd));
        nextLoss = request -> isLossy && request.kind() == ClientRequest.COMMAND;
        requireSuccess("command", this::submit);
        isOver[0] = true;
        process.heal();
    }

    private void readLocallyUntil(final BooleanSupplier isOver) {
        if (!isOver.getAsBoolean()) {
            read(process, ReadLevel.LOCAL, outcome -> {});
            sim.time.after(responseNs / 4, () -> readLocallyUntil(isOver));
        }
    }

    /** Repeats a call until the cluster itself has ended it. Waits for room for a session too. */
    private void requireSuccess(final String what, final Consumer<Consumer<Outcome>> call) {
        final int responses = RESPONSES_MAX + 2 * sim.nodes.size();
        final long beganNs = sim.time.nowNs();
        long limitNs = responses * responseNs;
        final Outcome[] outcome = {null};
        do {
            outcome[0] = null;
            final long askedNs = sim.time.nowNs();
            call.accept(ended -> outcome[0] = ended);
            if (askedNs > beganNs + limitNs
                    || !await(() -> outcome[0] != null, beganNs + limitNs)) {
                throw new RuleViolation("I15 calls: the client reaches a working majority, but no"
                        + " {} has succeeded within {} response timeouts: {}", what, responses,
                        sim.describe());
            }
            if (outcome[0] == Outcome.SESSIONS_FULL) {
                limitNs = responses * responseNs
                        + 2 * RunParameters.MILLIS * SessionClients.LIMITS.timeoutMs();
                sim.time.runFor(sim.cluster.electionNsMax());
            } else if (sim.time.nowNs() == askedNs) {
                sim.time.runFor(responseNs / 4);         // the client has refused it by itself
            }
        } while (!outcome[0].isDone() && outcome[0] != Outcome.TOO_LARGE
                && outcome[0] != Outcome.REFUSED && outcome[0] != Outcome.UNSUPPORTED);
    }

    /**
     * Requires that a new client gets over the loss of a leader that falls silent.
     *
     * @param failover cuts that leader off, and returns when the others work without it
     */
    public void requireFailover(final Consumer<SimulatedNode> failover) {
        if (random.chance(0.7)) {
            requireNotice(failover);
        } else {
            requireEndOfTransfer(failover);
        }
    }

    /** The leader falls silent with an operator's request, which must not take its timeout. */
    private void requireEndOfTransfer(final Consumer<SimulatedNode> failover) {
        final ClientProcess operator =
                new ClientProcess(sim, random.fork(), responseNs, FOR_EVER_NS);
        final boolean[] isLostAndSent = {true, false};
        operator.transport.swallow(request -> {
            isLostAndSent[1] |= request.kind() == ClientRequest.TRANSFER;
            return isLostAndSent[0] && request.kind() == ClientRequest.TRANSFER;
        });
        final long limitNs = (RESPONSES_MAX + 2L * sim.nodes.size()) * responseNs;
        final long[] deadlineNs = {sim.time.nowNs() + limitNs};
        final AdminClient admin = new AdminClient(operator.client, () -> {
            final SimulatedNode leader = sim.leader();
            if (isLostAndSent[0] && isLostAndSent[1] && leader != null) {
                isLostAndSent[0] = false;
                operator.transport.stall(leader.id(), FOR_EVER_NS);
                failover.accept(leader);
                deadlineNs[0] = sim.time.nowNs() + limitNs;
            } else if (!sim.time.next(deadlineNs[0])) {
                throw new RuleViolation("I15 calls: an operator still waits for a silent leader,"
                        + " although the others have a new one: {}", sim.describe());
            }
        });
        try {
            admin.transfer(0);
        } catch (final ClientException | IllegalStateException refusedOrInDoubt) {
            sim.announce(0, "an operator's request has failed", 0);
        }
        operator.close();
    }

    /** A read goes to the next leader without a response timeout. */
    private void requireNotice(final Consumer<SimulatedNode> failover) {
        final ClientProcess patient =
                new ClientProcess(sim, random.fork(), FOR_EVER_NS, 2 * FOR_EVER_NS);
        final long deadlineNs = sim.time.nowNs() + RESPONSES_MAX * responseNs;
        final AdminClient admin = new AdminClient(patient.client, () -> {
            if (!sim.time.next(deadlineNs)) {
                throw new RuleViolation("I15 calls: a new client has not found the leader of a"
                        + " working cluster: {}", sim.describe());
            }
        });
        admin.findLeader();
        sim.time.runFor(RunParameters.SECONDS + 100 * sim.cluster.heartbeatNs());
        final SimulatedNode leader = sim.leader();
        if (leader != null) {
            patient.transport.stall(leader.id(), FOR_EVER_NS);
            failover.accept(leader);
            final Outcome[] outcome = {null};
            read(patient, ReadLevel.LINEARIZABLE, ended -> outcome[0] = ended);
            if (!await(() -> outcome[0] != null, sim.time.nowNs() + RESPONSES_MAX * responseNs)) {
                throw new RuleViolation("I15 calls: the client still waits for a silent leader,"
                        + " although the others have a new one: {}", sim.describe());
            }
        }
        patient.close();
    }

    private boolean await(final BooleanSupplier isThere, final long deadlineNs) {
        while (!isThere.getAsBoolean() && sim.time.next(deadlineNs)) {
            // each event may end the call
        }
        return isThere.getAsBoolean();
    }

    /** Closes the client, whose session would keep the cluster from being idle. */
    public void close() {
        process.close();
    }
}
