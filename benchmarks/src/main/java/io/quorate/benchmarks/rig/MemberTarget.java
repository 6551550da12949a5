package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.load.LoadTarget;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Outcome;
import io.quorate.node.Submitter;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Hands the requests of a closed loop to one member of a rig, in its process. What the member
 * refuses is offered again. After an election the target moves to the member that has the wanted
 * role then, so that a busy machine costs an iteration time and does not end the measurement.
 */
abstract class MemberTarget implements LoadTarget, AutoCloseable {
    private final ClusterRig rig;
    private final int window;
    private final IdleStrategy idle;                     // null if the caller runs the rig
    private final AnswerHandler onAnswer = this::onAnswer;
    private final LongArrayList refused = new LongArrayList();
    private final UnsafeBuffer again;
    private Member member;
    private Submitter submitter;
    private boolean isTurnedAway;
    private long completed;
    private long repeated;

    MemberTarget(final ClusterRig rig, final int window, final IdleStrategy idle,
            final Member member) {
        this.rig = rig;
        this.window = window;
        this.idle = idle;
        this.member = member;
        submitter = member.submitter(window);
        again = new UnsafeBuffer(ByteBuffer.allocateDirect(rig.config().payload()));
    }

    /** The member that has the wanted role now; null while there is none. */
    abstract Member wanted();

    /** Hands over a request, which begins with its number. */
    abstract Outcome submit(Submitter to, DirectBuffer request, int offset, int length);

    @Override
    public final boolean offer(final DirectBuffer request, final int offset, final int length) {
        return refused.isEmpty() && submit(request, offset, length);
    }

    private boolean submit(final DirectBuffer request, final int offset, final int length) {
        if (isTurnedAway) {
            return false;
        }
        final Outcome outcome = submit(submitter, request, offset, length);
        if (outcome == Outcome.STOPPED) {
            isTurnedAway = true;
        } else if (outcome != Outcome.ACCEPTED && outcome != Outcome.BACK_PRESSURED) {
            throw unexpected(outcome);
        }
        return outcome == Outcome.ACCEPTED;
    }

    @Override
    public final void turn() {
        if (idle == null) {
            rig.turn();
            rig.idle(submitter.poll(onAnswer, window));
        } else {
            idle.idle(submitter.poll(onAnswer, window));
        }
        if (isTurnedAway && submitter.unanswered() == 0) {
            moveOn();
        }
        while (!refused.isEmpty()) {
            again.putLong(0, refused.getLong(refused.size() - 1));
            if (!submit(again, 0, again.capacity())) {
                return;
            }
            refused.removeAt(refused.size() - 1);
        }
    }

    private void moveOn() {
        final Member next = wanted();
        if (next != null && next.isAlive()) {
            if (next != member) {
                submitter.close();
                submitter = next.submitter(window);
                member = next;
            }
            isTurnedAway = false;
        }
    }

    private void onAnswer(final Answer answer) {
        final Outcome outcome = answer.outcome();
        if (outcome.isDone()) {
            completed++;
            return;
        }
        switch (outcome) {
            case BACK_PRESSURED, OVERLOADED -> {}
            case NOT_LEADER, STOPPED -> isTurnedAway = true;
            case INDETERMINATE -> {
                isTurnedAway = true;
                repeated++;
            }
            default -> throw unexpected(outcome);
        }
        refused.addLong(answer.correlationId());
    }

    private IllegalStateException unexpected(final Outcome outcome) {
        return new IllegalStateException("member " + member.id() + " answered " + outcome
                + " while it was measured; " + rig);
    }

    @Override
    public final long completed() {
        return completed;
    }

    /**
     * Returns how many requests were offered again though the first attempt may have been executed.
     */
    public final long repeated() {
        return repeated;
    }

    /** The member that takes the requests. */
    public final Member member() {
        return member;
    }

    @Override
    public final void close() {
        submitter.close();
    }

    @Override
    public final String toString() {
        return rig.toString();
    }
}
