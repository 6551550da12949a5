package io.quorate.internal.sim.checks;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Follows each command by the number in front of it. None is executed twice, each answer names the
 * index and the reply of that execution, a refused command never appears, and one that is submitted
 * after an answer comes after it: together that is linearizability (I11). Commands of sessions have
 * numbers below 0, may be answered many times, and are executed in the order of their session
 * (I12).
 */
public final class ReplyChecker {
    private enum Fate { OPEN, ACCEPTED, REFUSED }

    private static final class Command {
        private Fate fate = Fate.OPEN;
        private long notBefore;                          // answered before it was submitted
        private long session;                            // 0 if its order is not checked
        private long seq;
        private boolean isAppended;
        private long appliedAt;
        private int reply;
    }

    private final Long2ObjectHashMap<Command> commands = new Long2ObjectHashMap<>();
    private final Long2LongHashMap executedSeqs = new Long2LongHashMap(0);       // by session
    private int submitted;
    private int open;
    private int committed;
    private long newestAnswered;

    private Command command(final long number) {
        return commands.computeIfAbsent(number, absent -> new Command());
    }

    private static String rule(final long number) {
        return number < 0 ? "I12 exactly once" : "answers";
    }

    /** Returns the number for a new command without a session; it is open until it is answered. */
    public int nextCommandNumber() {
        command(++submitted).notBefore = newestAnswered;
        open++;
        return submitted;
    }

    /** Records a command's session and sequence number. */
    public void inSession(final long number, final long session, final long seq) {
        command(number).session = session;
        command(number).seq = seq;
    }

    /** Checks that a command which a leader appends was submitted and not refused. */
    void onAppend(final long number) {
        if (number < 1 || number > submitted) {
            throw new RuleViolation("answers: command {} was never submitted", number);
        }
        if (command(number).fate == Fate.REFUSED) {
            throw new RuleViolation("answers: command {} is in a log although it was refused",
                    number);
        }
        command(number).isAppended = true;
    }

    /** Checks and records a command at an index that no node has applied before. */
    void onFirstApply(final long number, final long index, final int reply) {
        final Command command = command(number);
        if (command.appliedAt != 0) {
            throw new RuleViolation("{}: command {} was executed at {} and again at {}",
                    rule(number), number, command.appliedAt, index);
        }
        if (index <= command.notBefore) {
            throw new RuleViolation("I11 real time: command {} was applied at {}, but the command"
                    + " at {} had been answered before this one was submitted", number, index,
                    command.notBefore);
        }
        final long lastSeq =
                command.session == 0 ? 0 : executedSeqs.put(command.session, command.seq);
        if (command.seq < lastSeq) {
            throw new RuleViolation("I12 in order: command {} of a session was executed at {},"
                    + " after its command {}", command.seq, index, lastSeq);
        }
        command.appliedAt = index;
        command.reply = reply;
    }

    /** Checks that a command was executed at the index that its answer names. */
    public void checkIndex(final long number, final Answer answer) {
        if (appliedAt(number) != answer.index()) {
            throw new RuleViolation("{}: command {} was answered as committed at {}, but was"
                    + " executed at {}", rule(number), number, answer.index(), appliedAt(number));
        }
    }

    /** Checks the index and the reply of an answer that says that its command is committed. */
    public void onCommitted(final long number, final Answer answer) {
        checkIndex(number, answer);
        if (command(number).reply != hash(answer.reply(), answer.reply().capacity())) {
            throw new RuleViolation("{}: command {} got a reply that differs from the state"
                    + " machine's", rule(number), number);
        }
        if (number > 0) {
            newestAnswered = Math.max(newestAnswered, answer.index());
            committed++;
        }
    }

    /** The hash by which replies are compared. */
    public static int hash(final DirectBuffer reply, final int length) {
        return length * 31 + Crc32c.of(reply, 0, length);
    }

    /** Checks the answer to a command without a session, which must be its only one. */
    public void close(final int number, final Outcome outcome) {
        final Command command = command(number);
        if (command.fate != Fate.OPEN) {
            throw new RuleViolation("answers: command {} was answered twice", number);
        }
        command.fate = switch (outcome) {
            case COMMITTED, ANSWER_TOO_LONG, INDETERMINATE -> Fate.ACCEPTED;
            default -> Fate.REFUSED;
        };
        if (command.fate == Fate.REFUSED && command.isAppended) {
            throw new RuleViolation("answers: command {} was refused although it is in a log",
                    number);
        }
        open--;
    }

    /** Returns the highest log index that an answer to a command without a session has named. */
    public long newestAnswered() {
        return newestAnswered;
    }

    public boolean isAnswered(final int number) {
        return command(number).fate != Fate.OPEN;
    }

    public boolean areAllAnswered() {
        return open == 0;
    }

    /** The index of a command in the committed log; 0 if it is not there. */
    public long appliedAt(final long number) {
        return command(number).appliedAt;
    }

    public int submitted() {
        return submitted;
    }

    public int committed() {
        return committed;
    }
}
