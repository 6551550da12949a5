package io.quorate.internal.raft;

import io.quorate.internal.messages.ExecutionReport;
import io.quorate.port.Outbound;
import io.quorate.raft.Configuration;
import java.util.Arrays;
import java.util.List;

/**
 * Compares what the members have executed. Raft keeps their logs equal, but only a deterministic
 * state machine keeps their states equal.
 *
 * <p>Each no-op ends an interval of the log, and a leader appends one soon after any command. Each
 * member sends the checksums of its newest intervals to the others, and judges only itself:
 * <ul>
 * <li>It has <i>diverged</i> if a majority of the voters has another checksum for an interval. That
 * majority must agree on all other intervals too, and none of it may have diverged. Otherwise
 * members whose replies are random could stop one another until none is left.
 * <li>A difference for which neither side has a majority is <i>disputed</i>, and stops nobody. It
 * lasts until this member restarts or the other gets a new disk, because later replies can be equal
 * although the states are not.
 * </ul>
 * Only the node's thread may call this.
 */
public final class ExecutionComparison {
    /** The wire version from which members compare. */
    public static final int FIRST_VERSION = 8;

    private static final long REPEAT_NS = 1_000_000_000;

    /** An interval of the log, in which this member and that one have executed differently. */
    public record Difference(int member, long first, long last) {
    }

    /** What is known of another member. */
    private static final class Peer {
        private final ExecutionReport report = ExecutionReport.allocated();
        private Difference difference;                   // the first; null if there is none
        private long differsNs;
        private boolean isOutvoted;
    }

    private final RaftState state;
    private final ExecutionReport own;
    private final Peer[] peers = new Peer[MemberSlots.CAPACITY];                 // by slot
    private final long[] supports = new long[MemberSlots.CAPACITY];
    private boolean isBegun;                             // there is a state machine
    private boolean stops;
    private long intervals;
    private long agreedIndex;
    private long dueNs;
    private Difference divergence;

    ExecutionComparison(final RaftState state) {
        this.state = state;
        own = state.fromSelf(ExecutionReport.allocated());
        dueNs = state.nowNs();
    }

    /**
     * Sets up the member's reaction, before the first duty cycle.
     *
     * @param isToStop whether it stops answering and leading once it has diverged
     * @param earlier  where it has diverged in an earlier run; null if it has not
     */
    public void begin(final boolean isToStop, final Difference earlier) {
        isBegun = true;
        stops = isToStop;
        own.identity(state.identity());
        if (earlier != null) {
            diverge(earlier);
        }
    }

    /** Records the checksum of an interval that this member has executed. */
    public void onInterval(final long first, final long last, final long lastTerm,
            final long shapes, final long checksum) {
        if (state.upgrade.isInEffectAt(FIRST_VERSION, first)) {
            own.put((int) (intervals++ % ExecutionReport.INTERVALS), first, last, lastTerm, shapes,
                    checksum);
            dueNs = state.nowNs();
            judge();
        }
    }

    void onReport(final ExecutionReport report, final int slot) {
        final Peer known = peers[slot];
        // A member that was outvoted remembers that itself, until an operator lets it go on.
        if (known == null || known.report.from() != report.from()
                || known.report.identity() != report.identity()
                || known.report.incarnation() != report.incarnation()
                        && (known.isOutvoted || known.report.isDiverged())) {
            peers[slot] = new Peer();
        }
        peers[slot].report.buffer().putBytes(0, report.buffer(), 0, report.fixedLength());
        judge();
    }

    private void judge() {
        for (int slot = 0; slot < state.membership.slots.limit(); slot++) {
            final ExecutionReport report = witnessAt(slot);
            for (int at = 0; at < ExecutionReport.INTERVALS && report != null
                    && slot != MemberSlots.SELF && divergence == null; at++) {
                switch (own.match(at, report)) {
                    case SAME -> agreedIndex = Math.max(agreedIndex, own.last(at));
                    case DIFFERENT -> onDifference(peers[slot], at);
                    case UNKNOWN -> {}
                }
            }
        }
    }

    private void onDifference(final Peer peer, final int position) {
        if (peer.difference == null || own.first(position) < peer.difference.first) {
            peer.differsNs = peer.difference == null ? state.nowNs() : peer.differsNs;
            peer.difference =
                    new Difference(peer.report.from(), own.first(position), own.last(position));
        }
        if (hasMajority(peer.report, peer.report.find(own, position))) {
            diverge(peer.difference);
        } else if (hasMajority(own, position)) {
            peer.isOutvoted = true;
        }
    }

    private boolean hasMajority(final ExecutionReport report, final int position) {
        Arrays.fill(supports, 0);
        for (int slot = 0; slot < state.membership.slots.limit(); slot++) {
            final ExecutionReport other = witnessAt(slot);
            if (other != null && report.match(position, other) == ExecutionReport.Match.SAME
                    && !report.differsFrom(other)) {
                supports[slot] = 1;
            }
        }
        return state.membership.quorum().reached(supports) == 1;
    }

    /** Returns the report of the member in that slot; null if there is none that counts. */
    private ExecutionReport witnessAt(final int slot) {
        final ExecutionReport report =
                slot == MemberSlots.SELF ? own : isMember(slot) ? peers[slot].report : null;
        return report == null || report.isDiverged() ? null : report;
    }

    private boolean isMember(final int slot) {
        return peers[slot] != null && peers[slot].report.from() == state.membership.slots.idOf(slot)
                && state.configuration().member(peers[slot].report.from()) != null;
    }

    private void diverge(final Difference where) {
        divergence = where;
        own.markDiverged(stops);
        dueNs = state.nowNs();
    }

    /** Sends the report if it is due. One that is lost is replaced by the next. */
    int emit(final Outbound outbound) {
        if (!isBegun || state.nowNs() - dueNs < 0 || !state.upgrade.isInLog(FIRST_VERSION)) {
            return 0;
        }
        dueNs = state.nowNs() + REPEAT_NS;
        final List<Configuration.Member> members = state.configuration().members();
        int sent = 0;
        for (int i = 0; i < members.size(); i++) {
            final Configuration.Member member = members.get(i);
            if (member.id() != state.id && (member.isVoter() || state.membership.isVoter())) {
                own.putTerm(state.term());
                sent += outbound.send(member.id(), own) ? 1 : 0;
            }
        }
        return sent;
    }

    /** Returns the end of the newest interval that another member has executed alike; else 0. */
    public long agreedIndex() {
        return agreedIndex;
    }

    /** Returns where this member has first differed from the majority; null if it has not. */
    public Difference divergence() {
        return divergence;
    }

    /** Whether this member must neither answer nor lead, because it has diverged. */
    public boolean isSilenced() {
        return divergence != null && stops;
    }

    /** Whether that member is known to be silenced, so that it will never lead. */
    public boolean isSilenced(final int id) {
        for (int slot = 0; slot < state.membership.slots.limit(); slot++) {
            if (isMember(slot) && peers[slot].report.from() == id) {
                return peers[slot].report.isSilenced();
            }
        }
        return false;
    }

    /**
     * Returns a difference from a voter that no majority has decided; null if there is none. The
     * reports of the other voters get some time to arrive.
     */
    public Difference dispute() {
        for (int slot = 0; slot < state.membership.slots.limit() && divergence == null; slot++) {
            final Peer peer = peers[slot];
            if (peer != null && peer.difference != null && !peer.isOutvoted
                    && witnessAt(slot) != null && state.membership.quorum().includes(slot)
                    && state.nowNs() - peer.differsNs > 2 * REPEAT_NS) {
                return peer.difference;
            }
        }
        return null;
    }

    /** Returns the id of another member that differs from the majority; 0 if none is known. */
    public int divergedPeer() {
        for (int slot = 0; slot < state.membership.slots.limit(); slot++) {
            final Peer peer = peers[slot];
            if (peer != null && (peer.isOutvoted || peer.report.isDiverged()) && isMember(slot)) {
                return peer.report.from();
            }
        }
        return 0;
    }
}
