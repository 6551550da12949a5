package io.quorate.sim.checks;

import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Outcome;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.clients.Workload;
import io.quorate.sim.cluster.ObservedStateMachine;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import java.util.Arrays;
import java.util.BitSet;
import org.agrona.DirectBuffer;

/**
 * Checks each command's answer against the log: a committed one is at the index of its answer, with
 * the same reply on all members; a refused one never appears; none is applied twice; and a command
 * submitted after an answer comes after it. Together that is linearizability (I11).
 */
public final class ReplyChecker {
    private enum Fate {
        OPEN,
        COMMITTED,
        REFUSED,
        INDETERMINATE
    }

    private final SimulationContext sim;
    private final Workload workload;
    private Fate[] fates = new Fate[1 << 10];
    private boolean[] isAppended = new boolean[1 << 10];
    private long[] appliedAt = new long[1 << 10];
    private long[] notBefore = new long[1 << 10];        // answered before it was submitted
    private int[] replies = new int[1 << 10];
    private int submitted;
    private int open;
    private int committed;
    private long newestAnswered;
    private final BitSet openReads = new BitSet();
    private int reads;
    private final BitSet servedReads = new BitSet();
    private int leaderHint;

    public ReplyChecker(final SimulationContext sim, final Workload workload) {
        this.sim = sim;
        this.workload = workload;
    }

    /** Returns the number for a new command, which counts as open until it is answered. */
    public int nextCommandNumber() {
        submitted++;
        if (submitted == fates.length) {
            fates = Arrays.copyOf(fates, submitted * 2);
            isAppended = Arrays.copyOf(isAppended, submitted * 2);
            appliedAt = Arrays.copyOf(appliedAt, submitted * 2);
            notBefore = Arrays.copyOf(notBefore, submitted * 2);
            replies = Arrays.copyOf(replies, submitted * 2);
        }
        notBefore[submitted] = newestAnswered;
        fates[submitted] = Fate.OPEN;
        open++;
        return submitted;
    }

    public AnswerHandler of(final SimulatedNode node) {
        return answer -> onAnswer(node, answer);
    }

    private void onAnswer(final SimulatedNode node, final Answer answer) {
        if (answer.correlationId() < 0) {
            closeRead(node, (int) -answer.correlationId(), answer.outcome(), answer.index(),
                    answer.reply());
            return;
        }
        final int id = (int) answer.correlationId();
        if (answer.outcome() == Outcome.NOT_LEADER) {
            leaderHint = answer.leaderId();
        }
        if (answer.outcome() == Outcome.COMMITTED) {
            committed(id, answer);
        }
        sim.longAnswers.check(node, id, answer.outcome());
        close(node, id, answer.outcome(), answer.reply());
    }

    private void committed(final int id, final Answer answer) {
        if (appliedAt[id] != answer.index()) {
            sim.checks.fail("answers: command {} was answered as committed at {}, and was "
                    + "applied at {}", id, answer.index(), appliedAt[id]);
        }
        if (replies[id] != ObservedStateMachine.hash(answer.reply(), answer.reply().capacity())) {
            sim.checks.fail("answers: command {} was not given the state machine's reply", id);
        }
        newestAnswered = Math.max(newestAnswered, answer.index());
        committed++;
    }

    /** Checks the answer to a command, which must be its only one. */
    public void close(final SimulatedNode node, final int id, final Outcome outcome,
            final DirectBuffer reply) {
        if (fates[id] != Fate.OPEN) {
            sim.checks.fail("answers: command {} was answered twice", id);
        }
        fates[id] = switch (outcome) {
            case COMMITTED, ANSWER_TOO_LONG -> Fate.COMMITTED;
            case INDETERMINATE -> Fate.INDETERMINATE;
            default -> Fate.REFUSED;
        };
        if (fates[id] == Fate.REFUSED && isAppended[id]) {
            sim.checks.fail("answers: command {} was refused although it is in a log", id);
        }
        open--;
        countOverload(outcome);
        sim.fullState.onAnswer(node, outcome, reply);
        workload.onAnswer(id, outcome, reply);
        sim.note(Event.ANSWER, node, outcome.name(), id, appliedAt[id], 0, 0);
    }

    private void countOverload(final Outcome outcome) {
        if (outcome == Outcome.OVERLOADED) {
            sim.coverage.count(Fault.OVERLOAD);
        }
    }

    /** Returns the number for a new read, which counts as open until it is answered. */
    public int nextReadNumber() {
        openReads.set(++reads);
        return reads;
    }

    public int reads() {
        return reads;
    }

    /** Checks the answer to a read, which must be its only one. */
    public void closeRead(final SimulatedNode node, final int number, final Outcome outcome,
            final long index, final DirectBuffer reply) {
        if (!openReads.get(number)) {
            sim.checks.fail("answers: read {} was answered twice", number);
        }
        openReads.clear(number);
        if (outcome == Outcome.ANSWERED) {
            servedReads.set(number);
        }
        countOverload(outcome);
        sim.note(Event.READ_ANSWER, node, outcome.name(), number, index, 0, 0);
        workload.onRead(number, node, outcome, index, reply);
    }

    boolean isReadAnswered(final int number) {
        return !openReads.get(number);
    }

    /** Whether a state machine has answered the read with that {@code number}. */
    boolean isReadServed(final int number) {
        return servedReads.get(number);
    }

    /** Returns how many reads a state machine has answered. */
    int servedReads() {
        return servedReads.cardinality();
    }

    /** Checks that a command which a leader appends was submitted and not refused. */
    public void onAppend(final long id) {
        if (id < 1 || id > submitted) {
            sim.checks.fail("answers: command {} was never submitted", id);
        }
        if (fates[(int) id] == Fate.REFUSED) {
            sim.checks.fail("answers: command {} is in a log although it was refused", id);
        }
        isAppended[(int) id] = true;
    }

    /** Checks and records the first time that any node applies command {@code id}. */
    void onFirstApply(final long id, final long index, final int reply) {
        if (appliedAt[(int) id] != 0) {
            sim.checks.fail("answers: command {} was applied at {} and again at {}", id,
                    appliedAt[(int) id], index);
        }
        if (index <= notBefore[(int) id]) {
            sim.checks.fail("I11 real time: command {} was applied at {}, and one at {} was "
                    + "answered before it was submitted", id, index, notBefore[(int) id]);
        }
        appliedAt[(int) id] = index;
        replies[(int) id] = reply;
    }

    /** Returns the highest log index that any answer to a client has named. */
    public long newestAnswered() {
        return newestAnswered;
    }

    boolean isAnswered(final int id) {
        return fates[id] != Fate.OPEN;
    }

    /** The index of a command in the committed log; 0 if it is not there. */
    public long appliedAt(final int id) {
        return appliedAt[id];
    }

    /** Returns how many commands and reads were submitted and not yet answered. */
    public int open() {
        return open + openReads.cardinality();
    }

    public int submitted() {
        return submitted;
    }

    public int committed() {
        return committed;
    }

    /** The leader that the newest refusal named; 0 for none. */
    public int leaderHint() {
        return leaderHint;
    }
}
