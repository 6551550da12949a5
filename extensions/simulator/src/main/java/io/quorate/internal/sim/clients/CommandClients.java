package io.quorate.internal.sim.clients;

import io.quorate.internal.sim.checks.ReplyChecker;
import io.quorate.internal.sim.cluster.SimulatedClientGroup;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.faults.ObservedStateMachine;
import io.quorate.internal.sim.faults.ProcessFaults;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import java.util.BitSet;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Clients that submit commands now and then, to the leader as far as they know it. */
public final class CommandClients implements SimulatedClientGroup {
    private static final DirectBuffer NO_REPLY = new UnsafeBuffer(0, 0);

    private final SimulationContext sim;
    private final ReplyChecker replies;
    private final ProcessFaults faults;
    private final SeededRandom random;
    private final Workload workload;
    private final BitSet openReads = new BitSet();       // by number
    private final BitSet servedReads = new BitSet();
    private int reads;
    private int leaderHint;                              // as the newest refusal named it; or 0

    public CommandClients(final SimulationContext sim, final ReplyChecker replies,
            final ProcessFaults faults, final SeededRandom random, final Workload workload) {
        this.sim = sim;
        this.replies = replies;
        this.faults = faults;
        this.random = random;
        this.workload = workload;
    }

    public void begin() {
        sim.repeat(random, sim.conditions.load().meanNs(), this::come);
    }

    private void come() {
        final SimulatedNode node = target();
        if (node.isUp()) {
            int left = 1 + random.below(sim.conditions.load().burst() * 2);
            while (left-- > 0 && workload.hasFreeClient()) {
                act(node);
            }
        }
    }

    private SimulatedNode target() {
        return leaderHint > 0 && random.chance(0.9) ? sim.node(leaderHint) : sim.anyNode(random);
    }

    /** Submits a read to one of those nodes at random; returns the read's number, or 0 for none. */
    public int readAtOneOf(final List<SimulatedNode> members) {
        final Workload.Read read = workload.read(reads + 1, ReadLevel.LINEARIZABLE);
        return read == null ? 0 : ask(members.get(random.below(members.size())), read);
    }

    private void act(final SimulatedNode leader) {
        final Workload.Read read = workload.read(reads + 1);
        if (read == null) {
            submit(leader);
            return;
        }
        final SimulatedNode any = sim.anyNode(random);
        ask(any.isUp() ? any : leader, read);
    }

    /** Submits a read to a running node of any role, and returns the read's number. */
    private int ask(final SimulatedNode node, final Workload.Read read) {
        final int number = ++reads;
        openReads.set(number);
        sim.note(Event.READ, node, read.level().name(), number);
        final Outcome outcome = node.submitter(this).read(sim.plant.level(read.level()),
                -number, read.query(), 0, read.query().capacity());
        if (outcome != Outcome.ACCEPTED) {
            closeRead(node, number, outcome, 0, NO_REPLY);
        }
        node.wakeSoon();
        return number;
    }

    /** Submits one command to a node that is up, and returns the command's number. */
    public int submit(final SimulatedNode node) {
        final int id = replies.nextCommandNumber();
        final DirectBuffer command = ObservedStateMachine.numbered(id, workload.command(id));
        sim.note(Event.SUBMIT, node, id, 0);
        final Outcome outcome = node.submitter(this).submit(id, command, 0, command.capacity());
        if (outcome != Outcome.ACCEPTED) {
            close(node, id, outcome, NO_REPLY);
        }
        node.wakeSoon();
        return id;
    }

    @Override
    public void onAnswer(final SimulatedNode node, final Answer answer) {
        final int id = (int) answer.correlationId();
        if (id < 0) {
            closeRead(node, -id, answer.outcome(), answer.index(), answer.reply());
            return;
        }
        if (answer.outcome() == Outcome.NOT_LEADER) {
            leaderHint = answer.leaderId();
        } else if (answer.outcome() == Outcome.COMMITTED) {
            replies.onCommitted(id, answer);
        }
        faults.longAnswers.check(node, id, answer.outcome());
        close(node, id, answer.outcome(), answer.reply());
    }

    private void close(final SimulatedNode node, final int id, final Outcome outcome,
            final DirectBuffer reply) {
        replies.close(id, outcome);
        sim.countIf(Fault.OVERLOAD, outcome == Outcome.OVERLOADED);
        faults.fullState.onAnswer(node, outcome, reply);
        workload.onAnswer(id, outcome, reply);
        sim.note(Event.ANSWER, node, outcome.name(), id, replies.appliedAt(id), 0, 0);
    }

    private void closeRead(final SimulatedNode node, final int number, final Outcome outcome,
            final long index, final DirectBuffer reply) {
        if (!openReads.get(number)) {
            throw new RuleViolation("answers: read {} was answered twice", number);
        }
        openReads.clear(number);
        servedReads.set(number, outcome == Outcome.ANSWERED);
        sim.countIf(Fault.OVERLOAD, outcome == Outcome.OVERLOADED);
        sim.note(Event.READ_ANSWER, node, outcome.name(), number, index, 0, 0);
        workload.onRead(number, node, outcome, index, reply);
    }

    /** The numbers of the reads that have no answer yet. */
    public BitSet openReads() {
        return openReads;
    }

    /** Whether a state machine has answered the read with that {@code number}. */
    public boolean isReadServed(final int number) {
        return servedReads.get(number);
    }
}
