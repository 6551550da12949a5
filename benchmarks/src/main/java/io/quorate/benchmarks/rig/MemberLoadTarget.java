package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.load.LoadTarget;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Submitter;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Hands the requests of a closed loop to one member of a rig, in its process. What the member
 * refuses is offered again. After an election the target moves to the member that has the wanted
 * role then, so that a busy machine costs an iteration time and does not end the measurement.
 */
public final class MemberLoadTarget implements LoadTarget {
    /** A member to ask, by what it is to the others. */
    public enum At {
        LEADER,
        FOLLOWER,
        OBSERVER
    }

    private final ClusterRig rig;
    private final At at;
    private final ReadLevel level;                       // null if the requests are commands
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

    private MemberLoadTarget(final ClusterRig rig, final At at, final ReadLevel level,
            final int window, final IdleStrategy idle) {
        this.rig = rig;
        this.at = at;
        this.level = level;
        this.window = window;
        this.idle = idle;
        member = wanted(rig.awaitLeader());
        submitter = member.node().submitter(window);
        again = new UnsafeBuffer(ByteBuffer.allocateDirect(rig.config().payload()));
    }

    /** Creates a target that submits commands to the leader. */
    public static MemberLoadTarget commands(final ClusterRig rig, final int window) {
        return new MemberLoadTarget(rig, At.LEADER, null, window, null);
    }

    /** Creates a target for use on another thread. Call this on the thread that runs the rig. */
    static MemberLoadTarget commandsOfAnotherThread(final ClusterRig rig, final int window) {
        return new MemberLoadTarget(rig, At.LEADER, null, window, new YieldingIdleStrategy());
    }

    /** Creates a target that sends reads to a member of the given role. */
    public static MemberLoadTarget reads(final ClusterRig rig, final ReadLevel level, final At at,
            final int window) {
        return new MemberLoadTarget(rig, at, level, window, null);
    }

    private Member wanted(final Member leader) {
        return at == At.LEADER ? leader : rig.members().stream()
                .filter(other -> other != leader
                        && other.id() > rig.config().nodes() == (at == At.OBSERVER)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no follower with nodes=1,"
                        + " and no observer with observers=0: increase that parameter, or set"
                        + " member=leader"));
    }

    @Override
    public boolean offer(final DirectBuffer request, final int offset, final int length) {
        return refused.isEmpty() && submit(request, offset, length);
    }

    private boolean submit(final DirectBuffer request, final int offset, final int length) {
        if (isTurnedAway) {
            return false;
        }
        final long number = request.getLong(offset);
        final Outcome outcome = level == null ? submitter.submit(number, request, offset, length)
                : submitter.read(level, number, request, offset, length);
        if (outcome == Outcome.STOPPED) {
            isTurnedAway = true;
        } else if (outcome != Outcome.ACCEPTED && outcome != Outcome.BACK_PRESSURED) {
            throw unexpected(outcome);
        }
        return outcome == Outcome.ACCEPTED;
    }

    @Override
    public void turn() {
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
        final Member leader = rig.leader();
        final Member next = leader == null ? null : wanted(leader);
        if (next != null && next.isAlive()) {
            if (next != member) {
                submitter.close();
                submitter = next.node().submitter(window);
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
                + " during the measurement; " + rig);
    }

    @Override
    public long completed() {
        return completed;
    }

    @Override
    public long repeated() {
        return repeated;
    }

    /** The member that takes the requests. */
    public Member member() {
        return member;
    }

    @Override
    public void close() {
        submitter.close();
    }

    @Override
    public String toString() {
        return rig.toString();
    }
}
