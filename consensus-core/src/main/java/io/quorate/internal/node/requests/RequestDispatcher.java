package io.quorate.internal.node.requests;

import io.quorate.internal.abilities.LoggedQueries;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.node.access.RequestAuthorizer;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.replies.IncomingRequest;
import io.quorate.internal.node.replies.LeaderAnnouncer;
import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.RequesterIds;
import io.quorate.internal.node.replies.ResponseRouter;
import io.quorate.internal.node.requests.ForwardedRequests.ForwardedWriteCodec;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.raft.Raft;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.port.ClientHandler;
import io.quorate.port.SenderListener;
import io.quorate.raft.Role;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Checks the frames of clients, and decides what happens to each request. This member answers reads
 * itself. A write is appended if this member leads; otherwise it is forwarded to the leader, or
 * refused with the leader's address. All other requests are administrative. What another member has
 * forwarded is never forwarded again.
 *
 * <p>During a slow call of the state machine, the requests that need it are deferred.
 */
final class RequestDispatcher implements ClientHandler {
    private final Raft raft;
    private final RequestPipeline parts;
    private final Proposer proposer;
    private final LeaderAnnouncer announcer;
    private final PendingReads reads;
    private final LoggedQueries loggedQueries;           // null if there are none
    private final ForwardedRequests forwarded;
    private final ResponseRouter router;
    private final RequestAuthorizer authorizer;
    private final ForwardedWriteCodec onBehalf = new ForwardedWriteCodec();
    private final AdmissionControl admission;
    private final StateSizeLimiter sizeLimiter;
    private final CounterValues counters;
    private final long clusterId;
    private final boolean isForwarding;
    private final int maxCommandLength;
    private final ClientRequest message = new ClientRequest();
    private final IncomingRequest received = new IncomingRequest();
    private final OutgoingReply refusal = new OutgoingReply();
    private final Long2LongHashMap newest = new Long2LongHashMap(0);   // by member and incarnation
    private final DeferredRequests deferred = new DeferredRequests();
    private final ClientHandler onDeferred = this::onDeferred;
    private final Loan loan;
    private long newestTerm;
    private final Consumer<IncomingRequest> admin;

    RequestDispatcher(final NodeDescription node, final Raft raft, final RequestPipeline parts,
            final Proposer proposer, final Consumer<IncomingRequest> admin) {
        this.raft = raft;
        this.parts = parts;
        this.proposer = proposer;
        this.admin = admin;
        clusterId = node.config.clusterId();
        counters = node.counters.values();
        loan = parts.loan;
        announcer = parts.announcer;
        reads = parts.reads;
        loggedQueries = parts.loggedQueries;
        forwarded = parts.forwarded;
        router = parts.router;
        authorizer = parts.authorizer;
        admission = parts.admission;
        sizeLimiter = parts.sizeLimiter;
        isForwarding = node.limits.isForwarding();
        maxCommandLength = node.limits.maxCommandLength();
    }

    /** Handles a frame from a client, which may only send requests. */
    @Override
    public void onFrame(final long client, final DirectBuffer buffer, final int offset,
            final int length) {
        final Message.Validity validity = Message.validate(buffer, offset, length, clusterId);
        if (validity != Message.Validity.SOUND) {
            counters.countDropped(validity);
            return;
        }
        message.wrap(buffer, offset, length);
        final boolean isRequest = Message.typeOf(buffer, offset) == MessageType.CLIENT_REQUEST;
        if (!isRequest || !message.isSound()) {
            counters.increment(NodeCounter.MALFORMED);
            if (isRequest && length >= ClientRequest.bodyOffset() && message.isIntact()) {
                router.send(client, message.correlation(), Outcome.UNSUPPORTED);
            }
            return;
        }
        received.wrap(client, message);
        if (!raft.cluster().isTargetOf(message)) {
            // The reply names this member's cluster, so the client notices.
            counters.increment(NodeCounter.WRONG_CLUSTER);
            router.send(client, received.correlation, Outcome.NOT_LEADER);
            return;
        }
        if (received.kind == ClientRequest.COMMANDS) {
            received.beginRun();
        }
        if (loan.isTaken() && needsOwnThread(received.kind)) {
            if (!deferred.add(client, buffer, offset, length)) {
                refuseAll(received);
            }
        } else if (!authorizer.isOn() || authorizer.admitsClient(received, message)) {
            if (received.isInRun()) {
                takeRun(received);
            } else {
                take(received);
            }
        }
    }

    private static boolean needsOwnThread(final int kind) {
        return kind != ClientRequest.STATUS && kind != ClientRequest.MEMBERS
                && kind != ClientRequest.TRANSFER && kind != ClientRequest.CHANGE;
    }

    private void refuseAll(final IncomingRequest request) {
        if (!request.isInRun()) {
            router.send(request.requester, request.correlation, Outcome.BACK_PRESSURED);
        }
        for (; request.isInRun(); request.next()) {
            router.send(request.requester, request.correlation, Outcome.BACK_PRESSURED);
        }
    }

    /** Keeps a forwarded request. Without room it is lost, and its sender stops waiting in time. */
    void deferForwarded(final int from, final DirectBuffer frame, final int offset,
            final int length) {
        deferred.add(RequesterIds.ofMember(from), frame, offset, length);
    }

    boolean hasDeferred() {
        return !deferred.isEmpty();
    }

    /** Handles the requests that have arrived during a slow call; returns 0 if there were none. */
    int takeDeferred() {
        return deferred.drain(onDeferred);
    }

    private void onDeferred(final long requester, final DirectBuffer frame, final int offset,
            final int length) {
        if (RequesterIds.isClient(requester)) {
            onFrame(requester, frame, offset, length);
        } else {
            message.wrap(frame, offset, length);
            onForwarded(message);
        }
    }

    /**
     * Handles a request that another member has forwarded. A request for another term, or one that
     * was seen before, is dropped without a reply: a refusal would claim that it was not executed.
     */
    void onForwarded(final ClientRequest request) {
        if (!request.isSound()) {
            counters.increment(NodeCounter.MALFORMED);
        } else if (raft.role() == Role.LEADER && request.term() == raft.term() && isNew(request)) {
            received.wrap(RequesterIds.ofMember(request.from()), request);
            final String name = request.kind() == ClientRequest.ON_BEHALF
                    ? onBehalf.unwrap(received) : SenderListener.UNKNOWN;
            if (name == null) {
                counters.increment(NodeCounter.MALFORMED);
            } else if (received.entryType() == 0) {
                router.send(received.requester, received.correlation, Outcome.UNSUPPORTED);
            } else if (!authorizer.isOn()
                    || authorizer.admitsForwarded(received, request.from(), name)) {
                take(received);
            }
        }
    }

    /**
     * Returns whether a forwarded request is not a duplicate. Each process of a member numbers its
     * requests in rising order.
     */
    private boolean isNew(final ClientRequest request) {
        if (newestTerm != request.term()) {
            newestTerm = request.term();
            newest.clear();
        }
        final long sender = (long) request.from() << 32 | request.incarnation();
        final boolean isNew = request.correlation() > newest.get(sender);
        if (isNew) {
            newest.put(sender, request.correlation());
        }
        return isNew;
    }

    /** Handles a run of commands: a frame at a time where possible, otherwise one by one. */
    void takeRun(final IncomingRequest run) {
        while (run.isInRun()) {
            if (router.outbox.refusesWork(run.requester) || !proposer.proposeFrame(run)) {
                take(run);
                run.next();
            }
        }
    }

    /**
     * Handles one request. Circuit breakers apply only to commands and reads, so that session
     * upkeep and admin requests always get through.
     */
    void take(final IncomingRequest request) {
        final boolean isRead = request.kind == ClientRequest.READ;
        final boolean isWork = isRead || request.kind == ClientRequest.COMMAND;
        final String wrongShard =
                isWork ? parts.wrongShard(request.buffer, request.offset, request.length) : null;
        if (request.length > maxCommandLength) {
            router.send(request.requester, request.correlation, Outcome.TOO_LARGE);
        } else if (isWork && router.outbox.refusesWork(request.requester)) {
            router.send(request.requester, request.correlation, Outcome.BACK_PRESSURED);
        } else if (wrongShard != null) {
            router.send(request.requester, request.correlation, OutgoingReply.refused(wrongShard));
        } else if (isWork && !admission.admits(request.bytes())) {
            refuse(request, Outcome.OVERLOADED, admission.refusal());
        } else if (isRead && loggedQueries != null
                && loggedQueries.isLogged(request.buffer, request.offset, request.length)) {
            authorizer.adoptAsCommand(request);
            write(request);
        } else if (isRead) {
            reads.onRead(request.requester, request.correlation,
                    ReadLevel.ofCode(request.level), request.buffer, request.offset,
                    request.length);
        } else if (request.entryType() != 0) {
            write(request);
        } else {
            announcer.onAdminRequest(request);
            admin.accept(request);
        }
    }

    private void write(final IncomingRequest request) {
        if (authorizer.isOn() && !authorizer.admitsContent(request)) {
            return;
        }
        Outcome outcome = proposer.propose(request);
        if (outcome == Outcome.NOT_LEADER && isForwarding) {
            outcome = forwarded.forward(request);
        }
        if (outcome == Outcome.OVERLOADED) {
            refuse(request, outcome, admission.refusal());
        } else if (outcome == Outcome.TOO_LARGE) {
            refuse(request, outcome, sizeLimiter.refusal());
        } else if (outcome == Outcome.REFUSED) {
            router.send(request.requester, request.correlation,
                    OutgoingReply.refused(proposer.refusal()));
        } else if (outcome != Outcome.ACCEPTED) {
            router.send(request.requester, request.correlation, outcome);
        }
    }

    private void refuse(final IncomingRequest request, final Outcome outcome,
            final DirectBuffer why) {
        router.send(request.requester, request.correlation,
                refusal.set(outcome, 0, why, why.capacity()));
    }
}
