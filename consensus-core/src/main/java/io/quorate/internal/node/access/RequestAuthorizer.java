package io.quorate.internal.node.access;

import io.quorate.internal.abilities.OperatorCommands;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.replies.IncomingRequest;
import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.RequesterIds;
import io.quorate.internal.node.replies.ResponseRouter;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.node.Outcome;
import io.quorate.port.SenderListener;
import io.quorate.port.Transport;
import io.quorate.raft.Role;
import io.quorate.security.KeyList;
import io.quorate.security.SecurityStatus;
import io.quorate.security.TrustedKey;
import io.quorate.wire.ClientRequest;
import org.agrona.DirectBuffer;

/**
 * Stands at the doors for clients and for other members, and refuses what their rights do not
 * allow. A submitter of this process passes unchecked. Without security all requests pass.
 *
 * <p>A leader also keeps sessions apart. It turns a request for another owner's session into one
 * for a session that never existed, so the two cannot be told from each other.
 */
public final class RequestAuthorizer {
    private static final long NO_SUCH_SESSION = Long.MAX_VALUE;

    private final Raft raft;
    private final SessionTable sessions;
    private final ResponseRouter router;
    private final Transport transport;
    private final OperatorCommands orders;               // null if the state machine has none
    private final MemberSecurity security;               // these two are null while it is off
    private final AccessControl access;
    private String sender = SenderListener.UNKNOWN;      // of the request that came in last
    private long appliedIndex;

    public RequestAuthorizer(final NodeDescription node, final Raft raft,
            final SessionTable sessions, final ResponseRouter router) {
        this.raft = raft;
        this.sessions = sessions;
        this.router = router;
        transport = node.transport;
        orders = node.stateMachine.ability(OperatorCommands.class);
        security = node.keyring.isOn() ? new MemberSecurity(node, raft) : null;
        access = security == null ? null : security.access();
    }

    /** Any thread, while security is on: returns why a list of keys must be refused, or null. */
    public String objection(final KeyList current, final KeyList next) {
        return security.objection(current, next);
    }

    /** Whether security is on. */
    public boolean isOn() {
        return access != null;
    }

    /** Records the applied index and runs the periodic checks. Call it at the end of a cycle. */
    public void onCycle(final long nowNs, final long applied) {
        appliedIndex = applied;
        if (isOn()) {
            security.onTime(nowNs);
        }
    }

    /** Returns this member's security status. */
    public SecurityStatus status() {
        return isOn() ? security.status() : SecurityStatus.OFF;
    }

    /** Whether a client's request is permitted; if not, sends the refusal. */
    public boolean admitsClient(final IncomingRequest request, final ClientRequest message) {
        final TrustedKey key = transport.clientKey(request.requester);
        sender = key == null ? SenderListener.UNKNOWN : key.name();
        return admits(request, access.checkClient(request.requester, key, message));
    }

    /** Checks the rights of a write that a member has forwarded in that sender's name. */
    public boolean admitsForwarded(final IncomingRequest request, final int memberId,
            final String name) {
        sender = name;
        return admits(request,
                access.checkForwarded(memberId, name, request.kind, request.session));
    }

    /** Describes a command that needs the right admin; null for others. */
    public String orderIn(final DirectBuffer command, final int offset, final int length) {
        return orders == null ? null : orders.orderIn(command, offset, length);
    }

    /** Whether the sender may write this very command; if not, sends the refusal. */
    public boolean admitsContent(final IncomingRequest request) {
        final String order = orderIn(request.buffer, request.offset, request.length);
        final OutgoingReply denial =
                order == null ? null : access.checkOrder(senderOf(request), order);
        if (denial != null) {
            router.send(request.requester, request.correlation, denial);
        }
        return denial == null;
    }

    /** Whether a request is permitted; if not, sends {@code denial} or another refusal. */
    private boolean admits(final IncomingRequest request, final OutgoingReply denial) {
        if (denial != null) {
            refuse(request, denial);
            return false;
        }
        final long session = request.session;
        if (session == 0 || raft.role() != Role.LEADER || sender.equals(SenderListener.MEMBER)) {
            return true;
        }
        final long openedIndex = session - sessions.history().id();
        if (mayOpenLater(openedIndex)) {
            refuse(request, OutgoingReply.of(Outcome.BACK_PRESSURED));
            return false;
        }
        final String owner = sessions.ownerOf(session);
        if (openedIndex > appliedIndex || !(owner.isEmpty() || owner.equals(sender))) {
            request.session = NO_SUCH_SESSION;
        }
        return true;
    }

    /**
     * Whether a new leader may have yet to apply the entry that opens a session. An index outside
     * the log is that of another history, which may begin with a configuration that is not applied.
     */
    private boolean mayOpenLater(final long openedIndex) {
        if (openedIndex > 0 && openedIndex <= raft.lastIndex()) {
            return openedIndex > appliedIndex;
        }
        return raft.configurationIndex() > appliedIndex;
    }

    /** Refuses a request, or each command of a run. */
    private void refuse(final IncomingRequest request, final OutgoingReply refusal) {
        do {
            router.send(request.requester, request.correlation, refusal);
            request.next();
        } while (request.isInRun());
    }

    /** Turns a permitted read into this member's own command, whose reply goes to the reader. */
    public void adoptAsCommand(final IncomingRequest read) {
        sender = SenderListener.MEMBER;
        read.kind = ClientRequest.COMMAND;
        read.level = 0;
        read.session = 0;
        read.seq = 0;
        read.firstOutstanding = 0;
    }

    /**
     * The name of a request's sender, which owns the session that it opens and goes with it to the
     * leader. It is empty without security.
     */
    public String senderOf(final IncomingRequest request) {
        if (!isOn()) {
            return SenderListener.UNKNOWN;
        }
        return RequesterIds.isSubmitter(request.requester) ? SenderListener.MEMBER : sender;
    }
}
