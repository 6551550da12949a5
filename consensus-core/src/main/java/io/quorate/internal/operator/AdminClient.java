package io.quorate.internal.operator;

import io.quorate.client.ClientException;
import io.quorate.client.InDoubtException;
import io.quorate.client.NoLeaderException;
import io.quorate.client.NobodyAnsweredException;
import io.quorate.client.NotAllowedException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.calls.CallKind;
import io.quorate.internal.calls.ClientCalls;
import io.quorate.node.MemberStatus;
import io.quorate.node.MembershipView;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.RefusalReason;
import io.quorate.raft.Role;
import java.util.Comparator;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Sees an operator's requests through, for the command line and the suite. {@link QuorateClient}
 * sends such a request only once. This class finds the leader first, and decides by the
 * {@link RefusalReason} whether to ask again. While it waits for an answer, it checks that one can
 * still come. No attempt begins after the client's call timeout.
 *
 * <p>A method that waits throws the failure of its last attempt, which says nothing about the
 * earlier ones: see {@link #mayHaveActed}.
 */
public final class AdminClient {
    private static final byte[] NOTHING = {};
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long BRIEF_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final QuorateClient client;
    private final ClientCalls calls;
    private final Runnable idle;
    private boolean mayHaveActed;

    private record Leader(MemberStatus status, MembershipView view) {
    }

    /** Uses a client that another thread runs, and that its owner closes. */
    public AdminClient(final QuorateClient client) {
        this(client, () -> LockSupport.parkNanos(POLL_NS));
    }

    /** Calls {@code idle} while it waits, which must run the client if no other thread does. */
    public AdminClient(final QuorateClient client, final Runnable idle) {
        this.client = client;
        this.idle = idle;
        calls = client.calls();
    }

    /**
     * Returns whether any attempt of an order has taken effect, or may have. It is false only if
     * each of them was refused before it began.
     */
    public boolean mayHaveActed() {
        return mayHaveActed;
    }

    /** Returns the members in the log of whichever member answers. */
    public MembershipView members() {
        return await(client.members());
    }

    /**
     * Returns the members for a client that was given only a tunnel or a balancer: those in a log
     * or, if no member has a log that it could answer from, those in an empty member's file.
     */
    public Configuration discoverMembers() {
        final CompletableFuture<MembershipView> inLog = client.members();
        waitFor(() -> inLog.isDone() || calls.listOfEmptyMember() != null, Long.MAX_VALUE);
        waitFor(inLog::isDone, responseNs());
        final Configuration inFile = calls.listOfEmptyMember();
        return inFile != null && (!inLog.isDone() || inLog.isCompletedExceptionally()) ? inFile
                : await(inLog).configuration();
    }

    /** Takes the client to the leader, and returns the members in the leader's log. */
    public MembershipView findLeader() {
        return ClientCalls.membersIn(await(askLeader()));
    }

    /** Returns the members in the leader's log or, if none is found soon, in the newest log. */
    public MembershipView newestMembers() {
        final CompletableFuture<Reply> ofLeader = askLeader();
        if (waitFor(ofLeader::isDone, Math.min(BRIEF_NS, calls.callNs() / 2))) {
            return ClientCalls.membersIn(await(ofLeader));
        }
        return ClientCalls.membersIn(await(calls.broadcast(CallKind.MEMBERS, 0, NOTHING)).values()
                .stream().filter(reply -> reply.outcome() == Outcome.ANSWERED && reply.index() > 0)
                .max(Comparator.comparingLong(Reply::index)).orElseGet(() -> await(ofLeader)));
    }

    /**
     * Finds the leader and asks what it knows. The status comes first, so an entry of the members
     * that is not above its commit index is committed. All of that has one call timeout.
     *
     * @param isInDoubt whether an order may still take effect, which a failure must then say
     */
    private Leader survey(final CallKind order, final boolean isInDoubt) {
        final long deadlineNs = calls.clock().nanoTime() + calls.callNs();
        try {
            while (true) {
                final MemberStatus status = awaitSurvey(client.status(), deadlineNs);
                final Reply members = awaitSurvey(askLeader(), deadlineNs);
                if (status.role() == Role.LEADER && status.id() == members.leaderId()) {
                    return new Leader(status, ClientCalls.membersIn(members));
                }
            }
        } catch (final NoLeaderException | NobodyAnsweredException e) {
            throw isInDoubt ? calls.inDoubt(order) : e;
        }
    }

    private <T> T awaitSurvey(final CompletableFuture<T> call, final long deadlineNs) {
        if (!waitFor(call::isDone, deadlineNs - calls.clock().nanoTime())) {
            throw calls.unanswered(CallKind.LEADER);
        }
        return await(call);
    }

    private CompletableFuture<Reply> askLeader() {
        return calls.future(CallKind.LEADER, 0, NOTHING);
    }

    /** Finds the leader and asks it once to transfer its leadership, without waiting. */
    public CompletableFuture<Reply> requestTransfer(final int toId) {
        return askLeader().thenCompose(leader -> client.transfer(toId));
    }

    /**
     * Transfers leadership. It asks again if an election, another transfer or a change of members
     * got in the way, but not after an aborted transfer, because each keeps commands waiting.
     *
     * @param toId the voter that shall lead; 0 for any but the present leader
     * @return false if that member was the leader already
     */
    public boolean transfer(final int toId) {
        final long beganNs = calls.clock().nanoTime();
        final int fromId = await(askLeader()).leaderId();
        boolean wasLost = false;
        boolean isInDoubt = false;
        while (true) {
            final Leader leader = survey(CallKind.TRANSFER, wasLost);
            if (toId == 0 && leader.status.id() != fromId) {
                return true;                     // a second transfer could undo the first
            } else if (toId == 0 && isInDoubt) {
                throw calls.inDoubt(CallKind.TRANSFER);
            }
            try {
                watch(CallKind.TRANSFER, client.transfer(toId), leader, members -> false);
                if (toId != 0 || survey(CallKind.TRANSFER, true).status.id() != fromId) {
                    return true;
                }
                // The client has followed a refusal to the next leader, which has handed back.
                pauseOrThrow(beganNs, new IllegalStateException("member " + fromId + " becomes the"
                        + " leader again after each transfer; specify which member should lead"));
            } catch (final InDoubtException e) {
                isInDoubt = true;
                wasLost |= toId != fromId;
                pauseOrThrow(beganNs, e);
            } catch (final NotAllowedException e) {
                final boolean isLost = e.reason() == RefusalReason.LOST;
                wasLost |= isLost;
                if ((isLost || e.reason() == RefusalReason.NO_SUCCESSOR) && toId != 0
                        && e.leaderId() == toId) {
                    return wasLost;
                }
                switch (e.reason()) {
                    case LOST, TRANSFER_IN_FLIGHT, CHANGE_IN_FLIGHT -> pauseOrThrow(beganNs, e);
                    default -> throw e;
                }
            }
        }
    }

    /**
     * Upgrades the cluster, and asks again if the answer is lost.
     *
     * @throws InDoubtException also for a refusal after such a loss, which may hide a success
     */
    public void upgrade() {
        final long beganNs = calls.clock().nanoTime();
        boolean isInDoubt = false;
        while (true) {
            final Leader leader = survey(CallKind.UPGRADE, isInDoubt);
            try {
                watch(CallKind.UPGRADE, client.upgrade(), leader, _ -> false);
                return;
            } catch (final ClientException e) {
                isInDoubt |= e instanceof InDoubtException;
                if (!isInDoubt) {
                    throw e;
                }
                pauseOrThrow(beganNs, calls.inDoubt(CallKind.UPGRADE));
            }
        }
    }

    /**
     * Changes the members, also if an election comes between. The next leader may have finished the
     * change, be finishing it, or know nothing of it; its log shows which.
     *
     * @param difference makes the wanted members from the present ones
     * @return false if no change was needed; either way the wanted members are committed
     * @throws InDoubtException      if the change has not ended in time, or if it may have taken
     *                               effect and been undone by somebody else
     * @throws CancellationException if somebody else has changed the same member meanwhile
     */
    public boolean change(final UnaryOperator<MembershipChange> difference) {
        return change(difference, null);
    }

    /**
     * As {@link #change(UnaryOperator)}, but repeats an aborted addition until the call's timeout.
     * A leader gives up on a learner that stalls for one election timeout, as one does that is
     * loading another shard.
     *
     * @param onRepeat is told of each abort that is repeated; null to repeat none
     */
    public boolean change(final UnaryOperator<MembershipChange> difference,
            final Consumer<ClientException> onRepeat) {
        final long beganNs = calls.clock().nanoTime();
        ChangeAttempt sent = null;
        boolean isInDoubt = false;               // whether what was sent may have taken effect
        boolean isAborted = false;
        while (true) {
            final Leader leader = survey(CallKind.CHANGE, isInDoubt);
            final MembershipChange present = leader.view.change();
            if (sent != null) {
                sent.requireUndisturbed(present, isAborted);
            }
            if (isInDoubt && sent.mayBeUndone(present)) {
                throw calls.inDoubt(CallKind.CHANGE);
            }
            final MembershipChange wanted = isInDoubt && sent.isCarriedOut(present) ? present
                    : difference.apply(present);
            if (wanted.equals(present)) {
                if (leader.view.index() <= leader.status.positions().commit()
                        && !leader.view.configuration().isJoint()) {
                    return sent != null;
                }
                pauseOrThrow(beganNs, calls.inDoubt(CallKind.CHANGE));
                continue;
            }
            sent = new ChangeAttempt(present, wanted);
            try {
                watch(CallKind.CHANGE, client.change(wanted), leader, sent::isCarriedOut);
                return true;
            } catch (final ClientException e) {
                isAborted = onRepeat != null && sent.addsVoter()
                        && e instanceof NotAllowedException refusal
                        && refusal.reason() == RefusalReason.ABORTED;
                isInDoubt |= isAborted || isInterruptedChange(e);
                if (isAborted) {
                    waitFor(() -> false, responseNs());      // another change gets its turn
                    pauseOrThrow(beganNs, e);
                    onRepeat.accept(e);
                } else {
                    pauseOrThrow(beganNs,
                            isInDoubt ? calls.inDoubt(CallKind.CHANGE) : e);
                }
            }
        }
    }

    /**
     * Waits for the answer to an order. A catch-up may take minutes, so the wait has no limit of
     * its own. Instead it asks the leader after each response timeout. If that one is silent, the
     * client leaves it, which ends the order in doubt.
     *
     * @param isCarriedOut whether those members in the leader's log make the answer needless
     * @throws InDoubtException also if the answer may be lost
     */
    private void watch(final CallKind kind, final CompletableFuture<Reply> order,
            final Leader asked, final Predicate<MembershipChange> isCarriedOut) {
        final boolean hadActed = mayHaveActed;
        mayHaveActed = true;
        while (!waitFor(order::isDone, responseNs())) {
            final Leader leader = survey(kind, true);
            if (!order.isDone() && (leader.status.term() != asked.status.term()
                    || isCarriedOut.test(leader.view.change()))) {
                throw calls.inDoubt(kind);
            }
        }
        try {
            await(order);
        } catch (final ClientException e) {
            mayHaveActed = hadActed || mayHaveBegun(e);
            throw e;
        }
    }

    private static boolean mayHaveBegun(final ClientException failure) {
        return failure instanceof NotAllowedException refusal
                ? refusal.reason() == RefusalReason.LOST
                        || refusal.reason() == RefusalReason.ABORTED
                        || refusal.reason() == RefusalReason.OTHER
                : failure instanceof InDoubtException;
    }

    /** Returns whether a failed change may take effect. Throws unless asking again can help. */
    private static boolean isInterruptedChange(final ClientException failure) {
        if (failure instanceof InDoubtException) {
            return true;
        }
        if (!(failure instanceof NotAllowedException refusal)) {
            throw failure;
        }
        return switch (refusal.reason()) {
            case LOST -> true;
            case STALE_CONFIGURATION, CHANGE_IN_FLIGHT -> false;
            default -> throw failure;
        };
    }

    private long responseNs() {
        return client.responseTimeout().toNanos();
    }

    private void pauseOrThrow(final long beganNs, final RuntimeException failure) {
        if (calls.clock().nanoTime() - beganNs >= calls.callNs()) {
            throw failure;
        }
        waitFor(() -> false, PAUSE_NS);
    }

    private <T> T await(final CompletableFuture<T> call) {
        waitFor(call::isDone, Long.MAX_VALUE);   // each call ends at its own timeout
        try {
            return call.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof ClientException failure ? failure : e;
        }
    }

    /** Returns whether it is over. */
    private boolean waitFor(final BooleanSupplier isOver, final long limitNs) {
        final long beganNs = calls.clock().nanoTime();
        while (!isOver.getAsBoolean() && calls.clock().nanoTime() - beganNs < limitNs) {
            idle.run();
        }
        return isOver.getAsBoolean();
    }
}
