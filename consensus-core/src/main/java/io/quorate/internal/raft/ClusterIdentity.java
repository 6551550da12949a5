package io.quorate.internal.raft;

import io.quorate.internal.frames.History;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.RequestVote;
import io.quorate.raft.Configuration;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Distinguishes this cluster from others that have the same {@code cluster.id} and an address in
 * common by mistake. Each cluster draws a random number when it starts. The number is part of every
 * configuration entry in the log, and of every message.
 *
 * <p>Once that entry is committed, every later leader has it (§5.4). A member that knows this
 * rejects leaders with another number or none. Before, it follows any elected leader, as the entry
 * may still be replaced.
 *
 * <p>It also fences a history that {@link LastResort} has begun from the one that it replaces. A
 * member that was left out gets no answer, so it can neither depose a leader nor learn its term.
 * Only the node's thread may call this.
 */
public final class ClusterIdentity {
    /** The identity of a cluster whose log does not contain one yet. */
    public static final long UNKNOWN = Configuration.NO_IDENTITY;

    private static final long RECENT_NS = 10_000_000_000L;

    private final RaftState state;
    private final Membership membership;
    private final List<Message> stamped = new ArrayList<>();
    private long version = -1;
    private History history = History.UNKNOWN;
    private boolean isCommitted;
    private int leftOutMember;
    private long leftOutNs;
    private int foreignMember;
    private long foreignNs;

    ClusterIdentity(final RaftState state) {
        this.state = state;
        membership = state.membership;
        update(state.commitIndex());                     // before the first message arrives
    }

    /**
     * Writes the cluster's identity into a reused message, now and whenever the identity changes.
     */
    public <M extends Message> M stamp(final M message) {
        message.history(history, isCommitted);
        stamped.add(message);
        return message;
    }

    /** Reads the identity from the log: at the start, and in each cycle before messages leave. */
    void update(final long commitIndex) {
        if (isCommitted && version == membership.version()) {
            return;
        }
        final Configuration current = membership.current();
        final boolean isSafe = current.clusterIdentity() != UNKNOWN
                && (current.isClusterIdentityCommitted() || membership.index() <= commitIndex);
        if (version == membership.version() && isCommitted == isSafe) {
            return;
        }
        version = membership.version();
        history = current.history();
        isCommitted = isSafe;
        for (final Message message : stamped) {
            message.history(history, isCommitted);
        }
    }

    /** The random number from the log; {@link #UNKNOWN} while there is none. */
    public long identity() {
        return history.cluster();
    }

    /** Returns false if a message is known to come from another cluster, or a replaced history. */
    boolean isOwn(final Message message) {
        final long its = message.clusterIdentity();
        if (its != identity() || version != membership.version()) {
            update(state.commitIndex());                 // a message of this cycle may have told it
        }
        final boolean isOwn = its == identity() || !isCommitted
                || !isSentByLeaders(message.type()) && !message.isIdentityCommitted();
        if (!isOwn) {
            foreignMember = message.from();
            foreignNs = state.nowNs();
        } else if (isOfReplacedHistory(message) || state.repair.isOfReplacedHistory(message)) {
            leftOutMember = message.from();
            leftOutNs = state.nowNs();
            return false;
        }
        return isOwn;
    }

    /**
     * A sender whose log lacks the newest recovery may still follow: if it was named as a survivor,
     * or was added while it had no log. The leader has bound its storage then.
     */
    private boolean isOfReplacedHistory(final Message message) {
        final Configuration current = membership.current();
        if (message.has(history) || !isReplaced(message)) {
            return false;
        }
        final boolean leads = isSentByLeaders(message.type());
        final Configuration.Member sender = current.member(message.from());
        if (message instanceof RequestVote request ? request.lastIndex() == 0
                : !leads && sender != null && message.clusterIdentity() == UNKNOWN) {
            return false;                                // it has no log, and must found no cluster
        }
        return sender == null || sender.identity() == Configuration.UNBOUND && !sender.isVoter()
                || (leads || message.type() == MessageType.REQUEST_VOTE)
                        && current.isRecoveryKnownToAll();
    }

    /** The two may also differ in their identities, until one of those is committed. */
    private boolean isReplaced(final Message message) {
        return message.history().recoveries() < history.recoveries();
    }

    /** Whether only leaders send messages of this type. */
    private static boolean isSentByLeaders(final int type) {
        return type == MessageType.APPEND_ENTRIES || type == MessageType.INSTALL_SNAPSHOT
                || type == MessageType.TIMEOUT_NOW;
    }

    /** Whether a client's request names no cluster, or one for which this member can speak. */
    public boolean isTargetOf(final Message request) {
        return request.clusterIdentity() == UNKNOWN || request.has(history)
                || identity() != UNKNOWN && switch (history.relationTo(request.history())) {
                    case SAME, REPLACES -> true;
                    case REPLACED, RIVAL, FOREIGN -> false;
                };
    }

    /** A member of another cluster that has recently sent messages here; 0 if there was none. */
    public int foreignMember() {
        return state.nowNs() - foreignNs <= RECENT_NS ? foreignMember : 0;
    }

    /** A member of a replaced history that has recently sent messages here; 0 if there was none. */
    public int leftOutMember() {
        return state.nowNs() - leftOutNs <= RECENT_NS ? leftOutMember : 0;
    }
}
