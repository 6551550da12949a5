package io.quorate.internal.raft;

import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.MemberProblem;
import io.quorate.raft.Configuration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The {@link ReplicationProgress} of every member that a leader replicates to: voters first, then
 * learners, then observers, so that members without a vote never delay a commit. A removed member
 * stays for a while at the end, to receive the entry that removes it (thesis §4.2.2).
 */
final class ProgressTracker {
    private static final ReplicationProgress[] NOBODY = {};

    private final RaftState state;
    private final ReplicationProgress[] bySlot = new ReplicationProgress[MemberSlots.CAPACITY];
    // of the peers, by slot
    private final MemberProblem[] troubles = new MemberProblem[MemberSlots.CAPACITY];
    private final AppendEntries message;
    private ReplicationProgress[] peers = NOBODY;
    private int named;                // the position of the peer that messages name as troubled
    private long removedSinceNs;
    private boolean isDegraded;
    private long firstIndex;          // of this term
    private boolean awaitsVoters;     // not all of them have stored that entry yet
    private long sampledNs;
    private long sampledCommit;       // commit index at that time
    private long earlierCommit;       // and at the sample before

    /** Takes the message that the leader sends to all peers, to name troubled ones in it. */
    ProgressTracker(final RaftState state, final AppendEntries message) {
        this.message = message;
        this.state = state;
    }

    /** Starts a term, in which nothing is known of any peer. */
    void begin(final long nowNs) {
        peers = NOBODY;
        update(state.configuration(), 0, nowNs);
        isDegraded = false;
        firstIndex = state.lastIndex() + 1;
        awaitsVoters = true;
        updateAwaited();
        message.heardAll(false);
        nameNextTroubled();
        sampledNs = nowNs;
        sampledCommit = 0;
        earlierCommit = 0;
    }

    /**
     * Tracks the members of the newest configuration, and those that have just been removed.
     *
     * @param before    the previous configuration; members that are not in it get fresh progress
     * @param nextRound the next heartbeat round to begin
     */
    void update(final Configuration before, final long nextRound, final long nowNs) {
        final List<ReplicationProgress> next = new ArrayList<>();
        state.configuration().inReplicationOrder().filter(member -> member.id() != state.id)
                .forEach(member -> next.add(startProgress(member.id(),
                        before.member(member.id()) == null, nextRound, nowNs)));
        for (final ReplicationProgress peer : peers) {
            if (!next.contains(peer)) {
                next.add(peer);
                removedSinceNs = nowNs;
            }
        }
        peers = next.toArray(NOBODY);
    }

    private ReplicationProgress startProgress(final int id, final boolean isNew,
            final long nextRound, final long nowNs) {
        final int slot = state.membership.slots.slotOf(id);
        if (isNew || progress(slot, id) == null) {
            if (bySlot[slot] == null || bySlot[slot].id != id) {
                bySlot[slot] = new ReplicationProgress(id, slot, state.config);
            }
            troubles[slot] = MemberProblem.NONE;
            bySlot[slot].begin(state.lastIndex() + 1, nextRound, nowNs);
        }
        return bySlot[slot];
    }

    /** All peers, in the order of replication; an array, so that loops allocate no iterator. */
    ReplicationProgress[] peers() {
        return peers;
    }

    /** The progress of the member with that id and slot; null if it is not tracked. */
    ReplicationProgress progress(final int slot, final int id) {
        final ReplicationProgress progress = bySlot[slot];
        return progress != null && progress.id == id && isTracked(progress) ? progress : null;
    }

    /** The progress of a member of the newest configuration. */
    ReplicationProgress progress(final int id) {
        return progress(state.membership.slots.slotOf(id), id);
    }

    private boolean isTracked(final ReplicationProgress progress) {
        for (final ReplicationProgress peer : peers) {
            if (peer == progress) {
                return true;
            }
        }
        return false;
    }

    /**
     * Checks whether a voter has been silent or has received no entries for the shortest election
     * timeout, or has not applied entries that were committed that long ago. Called at the start of
     * a heartbeat round.
     */
    void updateDegraded(final long nowNs) {
        final long spanNs = state.config.electionTimeoutNsMin();
        if (nowNs - sampledNs >= spanNs) {
            earlierCommit = sampledCommit;
            sampledCommit = state.commitIndex();
            sampledNs = nowNs;
        }
        isDegraded = isSelfBehind();
        boolean hasHeardAll = true;
        for (final ReplicationProgress peer : peers) {
            final boolean isVoter = state.membership.quorum().includes(peer.slot);
            final boolean isSilent = nowNs - peer.contactNs() > spanNs;
            peer.delivery.update(peer, state.lastIndex(), isSilent, nowNs);
            troubles[peer.slot] = trouble(peer, isVoter, isSilent);
            isDegraded |= isVoter && troubles[peer.slot] != MemberProblem.NONE;
            hasHeardAll &= !isSilent && peer.acknowledgedRound() > 0;
        }
        message.heardAll(hasHeardAll);
        nameNextTroubled();
    }

    /** Ends a new leader's wait for its voters once all have stored an entry of its term. */
    void updateAwaited() {
        boolean isAnyAwaited = false;
        for (int i = 0; awaitsVoters && i < peers.length; i++) {
            isAnyAwaited |= isAwaited(peers[i]);
        }
        awaitsVoters = isAnyAwaited;
    }

    private boolean isAwaited(final ReplicationProgress peer) {
        return awaitsVoters && state.membership.quorum().includes(peer.slot)
                && peer.matchIndex() < firstIndex;
    }

    /** Adds the voters for which a new leader still waits, unless they are named already. */
    void addAwaited(final Map<Integer, MemberProblem> problems) {
        Arrays.stream(peers).filter(this::isAwaited).forEach(peer -> problems.putIfAbsent(peer.id,
                peer.acknowledgedRound() == 0 ? MemberProblem.SILENT : MemberProblem.BEHIND));
    }

    /** Whether every member, even an observer, was answering when the last round began. */
    boolean hasHeardAll() {
        return message.hasHeardAll();
    }

    private boolean isSelfBehind() {
        return state.isStalled || state.appliedIndex >= 0 && state.appliedIndex < earlierCommit;
    }

    /**
     * Announces the round trip to the nearest quorum that can replace this leader. That has neither
     * this member nor a silent one, so these count as the most distant.
     */
    void announceRoundTrip(final long[] scratch) {
        long longestNs = 0;
        for (final ReplicationProgress peer : peers) {
            if (state.membership.quorum().includes(peer.slot)) {
                longestNs = Math.max(longestNs, peer.roundTripNs());
            }
        }
        Arrays.fill(scratch, -longestNs);
        for (final ReplicationProgress peer : peers) {
            if (troubles[peer.slot] != MemberProblem.SILENT) {
                scratch[peer.slot] = -peer.roundTripNs();
            }
        }
        message.roundTripNs(-state.membership.quorum().reached(scratch));
    }

    private MemberProblem trouble(final ReplicationProgress peer, final boolean isVoter,
            final boolean isSilent) {
        if (isSilent && state.membership.hasOtherStorage(peer.slot, peer.id)) {
            return MemberProblem.DISPLACED;
        }
        if (isVoter && isSilent) {
            return MemberProblem.SILENT;
        }
        if (peer.delivery.starvedNs(state.nowNs()) > state.config.electionTimeoutNsMin()) {
            return MemberProblem.STARVED;
        }
        return isVoter && peer.appliedIndex() < earlierCommit ? MemberProblem.BEHIND
                : MemberProblem.NONE;
    }

    /** Names one member with a problem in the heartbeat message; such members take turns. */
    private void nameNextTroubled() {
        for (int step = 1; step <= peers.length; step++) {
            final ReplicationProgress peer = peers[(named + step) % peers.length];
            if (troubles[peer.slot] != MemberProblem.NONE) {
                named = (named + step) % peers.length;
                message.trouble(peer.id, troubles[peer.slot]);
                return;
            }
        }
        message.trouble(isDegraded ? state.id : 0,
                isDegraded ? MemberProblem.BEHIND : MemberProblem.NONE);
    }

    /** What was wrong with that member at the last {@link #updateDegraded}. */
    MemberProblem troubleOf(final int id) {
        for (final ReplicationProgress peer : peers) {
            if (peer.id == id) {
                return troubles[peer.slot];
            }
        }
        return id == state.id && isSelfBehind() ? MemberProblem.BEHIND : MemberProblem.NONE;
    }

    /**
     * Whether a voter was silent or behind at the last {@link #updateDegraded}, or has yet to store
     * an entry of this term.
     */
    boolean isDegraded() {
        return isDegraded || awaitsVoters;
    }

    /**
     * Stops replicating to removed members one election timeout after their removal is committed.
     * Called at the start of a heartbeat round.
     */
    void dropRemoved(final long nowNs) {
        if (!state.isConfigurationCommitted()) {
            removedSinceNs = nowNs;
        } else if (nowNs - removedSinceNs > state.config.electionTimeoutNsMin()
                && peers.length > 0 && !isMember(peers[peers.length - 1])) {
            for (final ReplicationProgress peer : peers) {
                if (!isMember(peer)) {
                    peer.cancelSnapshot();
                }
            }
            peers = Arrays.stream(peers).filter(this::isMember).toArray(ReplicationProgress[]::new);
        }
    }

    private boolean isMember(final ReplicationProgress peer) {
        return state.configuration().member(peer.id) != null;
    }
}
