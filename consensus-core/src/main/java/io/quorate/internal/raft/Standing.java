package io.quorate.internal.raft;

import io.quorate.internal.messages.VoteRefusal;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import java.util.List;

/**
 * A detailed status of a member, created by {@link RaftStatusView#standing}. Times are nanoseconds
 * before or after that moment.
 *
 * @param id            the member
 * @param role          its role
 * @param term          the newest term that it knows
 * @param leaderId      the leader of that term; 0 while it is not known
 * @param log           the positions of its log
 * @param member        what keeps it from starting an election or leading
 * @param ballots       the answers of the other voters while there is no leader; else none
 * @param peers         the peers of a leader, in the order of replication; else none
 * @param rounds        the heartbeat rounds of a leader; else all 0
 * @param configuration the newest configuration in its log
 * @param isSettled     whether that configuration is committed
 * @param change        the progress of a leader's change of members
 */
public record Standing(int id, Role role, long term, int leaderId, Positions log, Member member,
        List<Ballot> ballots, List<Peer> peers, Rounds rounds, Configuration configuration,
        boolean isSettled, ChangeState change) {

    /** The first, last, durable and committed index of a member's log. */
    public record Positions(long firstIndex, long lastIndex, long durableIndex, long commitIndex) {
    }

    /**
     * The heartbeat rounds of a leader.
     *
     * @param newest        the newest round
     * @param confirmed     the newest round that a quorum has acknowledged
     * @param readableIndex the entry to apply before a read; not below the first entry of the term
     */
    public record Rounds(long newest, long confirmed, long readableIndex) {
    }

    /**
     * What keeps a member from starting an election or leading.
     *
     * @param isVoter       whether it is a voter
     * @param isDisplaced   whether its own log names another storage for it
     * @param isVoteDurable whether its term and vote are on disk; it sends nothing before
     * @param promisedNs    how long a promise still keeps it from starting an election; 0 or less
     *                      if none does
     * @param fitness       whether it is healthy enough to lead
     * @param electionInNs  until its election timer expires
     */
    public record Member(boolean isVoter, boolean isDisplaced, boolean isVoteDurable,
            long promisedNs, Fitness fitness, long electionInNs) {
    }

    /**
     * A voter's answer to this candidate.
     *
     * @param isGranted   whether it has granted its vote in the newest election
     * @param refusal     its newest refusal, perhaps in an earlier election; null if it never
     *                    answered
     * @param agoNs       the time since that answer
     * @param remainingNs until it is asked again
     * @param hasOtherStorage whether that answer was ignored, because the candidate's log names
     *                    another storage for the voter
     */
    public record Ballot(int id, boolean isGranted, VoteRefusal refusal, long agoNs,
            long remainingNs, boolean hasOtherStorage) {
    }

    /** How a leader sends entries to a peer. */
    public enum Pace {
        /** One message at a time, to find the last entry on which the logs agree. */
        PROBED,
        /** Ahead of the replies, as entries are appended. */
        STREAMED,
        /** A snapshot first, as the leader's log no longer has the entries that the peer lacks. */
        GETS_SNAPSHOT
    }

    /**
     * A peer as its leader sees it.
     *
     * @param isCounted    whether it is a voter
     * @param matchIndex   its last entry on disk
     * @param agreedIndex  its last entry that agrees with the leader's log
     * @param pace         how entries are sent to it
     * @param isWindowFull whether no more entries may be in flight
     * @param silentNs     since its newest acknowledged round was sent, or since the leader's
     *                     election
     * @param round        that round; 0 if there was none in this term
     * @param isUnfit      whether it reports that it is not healthy enough to lead
     */
    public record Peer(int id, boolean isCounted, long matchIndex, long agreedIndex, Pace pace,
            boolean isWindowFull, long silentNs, long round, boolean isUnfit) {
        static Peer of(final ReplicationProgress peer, final boolean isCounted, final long nowNs) {
            return new Peer(peer.id, isCounted, peer.matchIndex(), peer.agreedIndex(),
                    switch (peer.state()) {
                        case PROBE -> Pace.PROBED;
                        case REPLICATE -> peer.isOverdue() ? Pace.PROBED : Pace.STREAMED;
                        case SNAPSHOT -> Pace.GETS_SNAPSHOT;
                    }, peer.isWindowFull(), nowNs - peer.contactNs(), peer.acknowledgedRound(),
                    peer.isUnhealthy());
        }
    }
}
