package io.quorate.node.membership;

import io.quorate.node.ChangeAnswer;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;
import io.quorate.raft.Refusal;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;

/**
 * Changes of members that other threads have asked for. The node's thread carries them out one
 * after the other, and answers each when it has ended. Between them a leader records the addresses
 * of {@link MovedMembers}.
 */
public final class MembershipRequests {
    private record Request(MembershipChange change, Consumer<ChangeAnswer> onAnswer) {
    }

    private final Raft raft;
    private final ManyToOneConcurrentLinkedQueue<Request> requests =
            new ManyToOneConcurrentLinkedQueue<>();
    private PeerAddresses addresses;             // null until followAddresses
    private AddressChangeGuard moveGuard;
    private MovedMembers movedMembers;
    private Request next;                        // taken from the queue, and not begun yet
    private long nextSinceTicks;
    private Request underWay;
    private long code;
    private volatile boolean isStopped;

    public MembershipRequests(final Raft raft) {
        this.raft = raft;
    }

    /** From now on moves are checked, and a leader records the addresses of members that moved. */
    public void followAddresses(final PeerAddresses peers) {
        addresses = peers;
        moveGuard = new AddressChangeGuard(raft, peers);
        movedMembers = new MovedMembers(raft, peers);
    }

    /** Asks for a change. The future completes when it has ended or was refused. Any thread. */
    public CompletableFuture<ChangeAnswer> ask(final MembershipChange change) {
        final CompletableFuture<ChangeAnswer> answer = new CompletableFuture<>();
        ask(change, answer::complete);
        return answer;
    }

    /**
     * Asks for a change. The node's thread calls the handler when it has ended or was refused; if
     * the node has stopped, the caller's thread does. Any thread.
     */
    public void ask(final MembershipChange change, final Consumer<ChangeAnswer> onAnswer) {
        requests.offer(new Request(change, onAnswer));
        if (isStopped) {
            stop();
        }
    }

    /** Begins the next change, or answers the one that has ended. */
    public int poll() {
        if (next == null && underWay == null) {
            takeNext();
        }
        if (next != null && begin()) {
            return 1;
        }
        if (underWay == null) {
            return 0;
        }
        final ChangeState state = code < 0 ? ChangeState.NONE : raft.changeState();
        if (!state.isUnderWay()) {
            answer(underWay, code, state);
            underWay = null;
            return 1;
        }
        return 0;
    }

    private void takeNext() {
        next = requests.poll();                  // a request that is just being added may be missed
        if (addresses != null) {
            nextSinceTicks = addresses.ticks();
            final MembershipChange moves = next == null ? movedMembers.poll() : null;
            if (moves != null) {
                next = new Request(moves, answer -> {});     // asked for again if it is refused
            }
        }
    }

    /** Begins the next change, unless a move in it has to wait; returns whether it was refused. */
    private boolean begin() {
        final String objection = addresses == null ? ""
                : moveGuard.objection(next.change, addresses.ticks() - nextSinceTicks);
        if (objection.equals(AddressChangeGuard.UNDECIDED)) {
            return false;
        }
        final Request request = next;
        next = null;
        if (!objection.isEmpty()) {
            request.onAnswer.accept(new ChangeAnswer(Refusal.STILL_AT_OLD_ADDRESS,
                    ChangeState.NONE, raft.leaderId(), objection));
            return true;
        }
        underWay = request;
        code = raft.change(request.change);
        return false;
    }

    private void answer(final Request to, final long result, final ChangeState state) {
        to.onAnswer.accept(state == ChangeState.ABORTED
                ? new ChangeAnswer(result, state, raft.leaderId(), remedy(to.change))
                : new ChangeAnswer(result, state, raft.leaderId()));
    }

    /** Names the members that were to become voters and did not catch up. */
    private String remedy(final MembershipChange change) {
        final Configuration now = raft.configuration();
        for (final int id : raft.upgrade().oldBuilds()) {
            if (raft.upgrade().isInLog() && now.member(id).after() == MemberRole.LEARNER) {
                return raft.upgrade().name(id) + " runs an old build, and the cluster is upgraded;"
                        + " it stays listed as a learner, without a vote: start it with the new"
                        + " build and ask again, or remove it";
            }
        }
        final String learners = change.members().stream()
                .filter(wanted -> wanted.role() == MemberRole.VOTER
                        && now.member(wanted.id()) != null
                        && now.member(wanted.id()).after() == MemberRole.LEARNER)
                .map(wanted -> "member " + wanted.id() + (wanted.address().isEmpty() ? ""
                        : " at " + wanted.address()))
                .collect(Collectors.joining(", "));
        return learners.isEmpty() ? "a voter that stays did not hold the log in time; see that all"
                + " are up, and ask again"
                : learners + " did not answer or did not catch up, and stays listed as a learner,"
                        + " without a vote; start it with join = true and an empty directory, and"
                        + " ask again, or remove it";
    }

    /**
     * Answers everything, as the node has stopped: a change that was begun has an unknown outcome,
     * the others were not done.
     */
    public synchronized void stop() {
        isStopped = true;
        if (underWay != null) {
            answer(underWay, code, ChangeState.LOST);
            underWay = null;
        }
        Request waiting = next != null ? next : requests.poll();
        next = null;
        while (waiting != null) {
            answer(waiting, Raft.NOT_LEADER, ChangeState.NONE);
            waiting = requests.poll();
        }
    }
}
