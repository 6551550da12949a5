package io.quorate.node.requests;

import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.admission.AdmissionControl;
import io.quorate.node.counters.CounterValues;
import io.quorate.node.reads.PendingReads;
import io.quorate.node.replies.PendingCommands;
import io.quorate.node.replies.RemoteClients;
import io.quorate.node.replies.ResponseRouter;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.CommandRun;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decides what happens to each request. This member answers reads itself. A write is appended if
 * this member leads; otherwise it is forwarded to the leader, or refused with the leader's address.
 * All other requests go to the {@link AdminHandler}. What another member has forwarded is never
 * forwarded again.
 */
public final class RequestDispatcher {
    /** Carries out requests that neither read nor become entries. */
    @FunctionalInterface
    public interface AdminHandler {
        /** Takes a {@link RequestRecord}. */
        void take(long token, DirectBuffer record, int at, int length);
    }

    private final Raft raft;
    private final Proposer proposer;
    private final PendingReads reads;
    private final ForwardedRequests forwarded;
    private final PendingCommands pending;
    private final RemoteClients remoteClients;
    private final CounterValues counters;
    private final AdmissionControl admission;
    private final ResponseRouter router;
    private final boolean isForwarding;
    private final int maxCommandLength;
    private final UnsafeBuffer record;
    private AdminHandler admin;
    private final Long2LongHashMap newest = new Long2LongHashMap(0);   // by member and incarnation
    private long newestTerm;
    private final ClientRequest clientRequest = new ClientRequest();

    public RequestDispatcher(final Raft raft, final Proposer proposer, final PendingReads reads,
            final ForwardedRequests forwarded, final PendingCommands pending,
            final ResponseRouter router, final CounterValues counters, final IngressConfig limits) {
        this.router = router;
        admission = router.admission();
        remoteClients = router.remoteClients();
        this.raft = raft;
        this.reads = reads;
        this.proposer = proposer;
        this.forwarded = forwarded;
        this.pending = pending;
        this.counters = counters;
        isForwarding = limits.isForwarding();
        maxCommandLength = limits.maxCommandLength();
        record = new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                RequestRecord.HEAD_LENGTH + RequestRecord.longestBody(maxCommandLength),
                Long.BYTES));
    }

    /** Sets the handler of administrative requests. Call it before the first request. */
    public void adminHandler(final AdminHandler handler) {
        admin = handler;
    }

    /** Handles a {@link RequestRecord} of a submitter or a client. */
    public void take(final long token, final MutableDirectBuffer buffer, final int at,
            final int length) {
        if (!isAdmitted(token, buffer, at, length)) {
            return;
        }
        switch (RequestRecord.kind(buffer, at)) {
            case ClientRequest.READ -> reads.onRead(token,
                    ReadLevel.ofCode(RequestRecord.level(buffer, at)), buffer,
                    at + RequestRecord.READ_HEAD_LENGTH, length - RequestRecord.READ_HEAD_LENGTH);
            case ClientRequest.COMMAND, ClientRequest.OPEN_SESSION, ClientRequest.KEEP_ALIVE,
                    ClientRequest.CLOSE_SESSION -> write(token, buffer, at, length);
            default -> {
                flush();
                admin.take(token, buffer, at, length);
            }
        }
    }

    /** Appends the commands that were batched. Call it before Raft handles any message. */
    public void flush() {
        proposer.flush();
    }

    private boolean isAdmitted(final long token, final MutableDirectBuffer buffer, final int at,
            final int length) {
        if (RequestRecord.isRefusable(buffer, at) && !admission.admits(length)) {
            refuse(token, Outcome.OVERLOADED);
            return false;
        }
        router.take(token, length);
        return true;
    }

    private void refuse(final long token, final Outcome outcome) {
        if (outcome == Outcome.OVERLOADED) {
            pending.refuse(token, outcome, admission.refusal());
        } else if (outcome == Outcome.TOO_LARGE) {
            pending.refuse(token, outcome, proposer.whyTooLarge());
        } else {
            pending.refuse(token, outcome);
        }
    }

    private void write(final long token, final MutableDirectBuffer buffer, final int at,
            final int length) {
        Outcome outcome = proposer.propose(token, buffer, at, length);
        if (outcome == Outcome.NOT_LEADER && isForwarding) {
            outcome = forwarded.forward(token, buffer, at, length);
        }
        if (outcome != Outcome.ACCEPTED) {
            refuse(token, outcome);
        }
    }

    /** Handles a client's frame that has passed {@link io.quorate.wire.Message#validate}. */
    void onClient(final long client, final DirectBuffer buffer, final int offset,
            final int length) {
        clientRequest.wrap(buffer, offset, length);
        if (!isUsable(clientRequest)) {
            return;
        }
        if (!raft.cluster().isTargetOf(clientRequest)) {
            refuseForeign(client, clientRequest);
            return;
        }
        if (clientRequest.kind() == ClientRequest.COMMANDS) {
            onRun(client, clientRequest);
            return;
        }
        final long token = remoteClients.addClient(client, clientRequest.correlation());
        if (hasSlot(token) && isShort(token, clientRequest.bodyLength())) {
            take(token, record, 0, copy(clientRequest));
        }
    }

    /**
     * Refuses a client of another cluster. The reply names this member's cluster, so the client
     * notices.
     */
    private void refuseForeign(final long client, final ClientRequest request) {
        counters.increment(NodeCounter.WRONG_CLUSTER);
        final long token = remoteClients.addClient(client, request.correlation());
        if (hasSlot(token)) {
            pending.refuse(token, Outcome.NOT_LEADER);
        }
    }

    private void onRun(final long client, final ClientRequest request) {
        final DirectBuffer run = request.buffer();
        int nth = 0;
        for (int at = ClientRequest.bodyOffset(); at < run.capacity();
                at = CommandRun.next(run, at)) {
            final int length = CommandRun.commandLength(run, at);
            final long token = remoteClients.addClient(client, request.correlation() + nth);
            if (hasSlot(token) && isShort(token, length)) {
                RequestRecord.write(record, 0, 0, request, ClientRequest.COMMAND,
                        request.seq() + nth);
                record.putBytes(RequestRecord.HEAD_LENGTH, run, CommandRun.commandOffset(at),
                        length);
                take(token, record, 0, RequestRecord.HEAD_LENGTH + length);
            }
            nth++;
        }
    }

    /**
     * Handles a request that another member has forwarded. A request for another term, or one that
     * was seen before, is dropped without a reply: a refusal would claim that it was not executed.
     */
    void onMember(final ClientRequest request) {
        if (!isUsable(request) || raft.role() != Role.LEADER || request.term() != raft.term()
                || !isNew(request)) {
            return;
        }
        final long token = remoteClients.addMember(request);
        if (!hasSlot(token) || !isShort(token, request.bodyLength())) {
            return;
        }
        final int length = copy(request);
        if (isAdmitted(token, record, 0, length)) {
            final Outcome outcome = proposer.propose(token, record, 0, length);
            flush();
            if (outcome != Outcome.ACCEPTED) {
                refuse(token, outcome);
            }
        }
    }

    /**
     * Whether this request was not seen before. A member numbers its requests upwards, and starts
     * again with a new incarnation when it reopens its storage.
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

    private boolean isUsable(final ClientRequest request) {
        if (request.isSound()) {
            return true;
        }
        counters.increment(NodeCounter.MALFORMED);
        return false;
    }

    /**
     * Whether there was a free slot for the reply. Without one the request is dropped, as a network
     * might do, and its sender retries.
     */
    private boolean hasSlot(final long token) {
        if (token == 0) {
            counters.increment(NodeCounter.REPLIES_LOST);
        }
        return token != 0;
    }

    private boolean isShort(final long token, final int bodyLength) {
        final boolean isShort = bodyLength <= maxCommandLength;
        if (!isShort) {
            pending.refuse(token, Outcome.TOO_LARGE);
        }
        return isShort;
    }

    private int copy(final ClientRequest request) {
        final int head = RequestRecord.headLength(request.kind());
        RequestRecord.write(record, 0, 0, request);
        if (request.kind() != ClientRequest.OPEN_SESSION) {
            record.putBytes(head, request.buffer(), ClientRequest.bodyOffset(),
                    request.bodyLength());
        }
        return head + RequestRecord.bodyLength(request.kind(), request.bodyLength());
    }
}
