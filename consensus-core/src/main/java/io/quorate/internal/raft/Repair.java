package io.quorate.internal.raft;

import io.quorate.internal.messages.RequestVote;
import io.quorate.port.VoteStore;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.wire.Message;

/**
 * Keeps the cluster safe while this member gets back entries that it has cut off a damaged log.
 *
 * <p>The member may have acknowledged those entries, so a commit may rest on them. Until its log
 * has reached the <i>floor</i>, it starts no election, and it votes as if its log ended there. The
 * floor is the first entry of a term later than the one in which the member started, because a
 * later leader has all that was committed before (§5.4). If the leader of that same term answers a
 * read, its read index is enough: it has forgotten what the earlier process had acknowledged.
 *
 * <p>Of two voters each has every committed entry, so the other one always gets the vote.
 *
 * <p>A member that only {@linkplain VoteStore#isEndInDoubt doubts its log's end} needs the same
 * floor to be sure again. It does vote, because after a power failure all members doubt, and {@link
 * VotesAfterLoss} weighs such votes. Only the node's thread may call this.
 */
public final class Repair {
    /** The wire version from which no build can open the storage that does not know these rules. */
    public static final int FIRST_VERSION = 7;

    private final RaftState state;
    private final VoteStore votes;
    private final long floorTerm;
    private long floorIndex = Long.MAX_VALUE;
    private long askedEpoch = -1;
    private boolean isUnderWay;
    private boolean isEndInDoubt;
    private long storedVersion = -1;         // of the membership

    Repair(final RaftState state, final VoteStore votes) {
        this.state = state;
        this.votes = votes;
        floorTerm = votes.term();
        isUnderWay = votes.isRepairing();
        isEndInDoubt = votes.isEndInDoubt();
    }

    /** Whether this member may still lack entries that it had acknowledged. */
    public boolean isUnderWay() {
        return isUnderWay;
    }

    /** Whether this member cannot prove that it has all entries that it has acknowledged. */
    boolean isEndInDoubt() {
        return isEndInDoubt;
    }

    /** Whether a message is of a history that was replaced by entries which the cut has taken. */
    boolean isOfReplacedHistory(final Message message) {
        return isUnderWay && message.history().recoveries() < votes.repairedHistory();
    }

    void onTime(final Reads reads) {
        if (isUnderWay || isEndInDoubt) {
            seekFloor(reads);
        } else if (storedVersion != state.membership.version()) {
            storeMembers();
        }
    }

    /** Prepares for a later repair, which may cut off the entry that names the members. */
    private void storeMembers() {
        final long index = state.membership.index();
        if (index > 0 && index <= state.commitIndex()) {
            storedVersion = state.membership.version();
            votes.storeMembers(new VoteStore.Members(index, state.configuration().encode()));
        }
    }

    /** Asks each leader for its read index, and ends the repair once the floor is on the disk. */
    private void seekFloor(final Reads reads) {
        if (state.leaderId() != 0 && askedEpoch != reads.epoch()) {
            askedEpoch = reads.epoch();
            reads.join(false);
        } else if (reads.confirmed() > 0 && state.term() == floorTerm) {
            floorIndex = Math.min(floorIndex, reads.readIndex());
        }
        final long durable = Math.min(state.durableIndex(), state.lastIndex());
        if (durable >= state.log.firstIndex() - 1
                && reachesFloor(durable, state.log.termAt(durable))) {
            votes.endRepair();
            isUnderWay = false;
            isEndInDoubt = false;
        }
    }

    /** Whether the candidate has all committed entries that this member may have lost. */
    boolean allowsVote(final RequestVote request) {
        return !isUnderWay || request.isOfTwoVoters()
                || reachesFloor(request.lastIndex(), request.lastTerm());
    }

    /** Whether a shorter log gets the vote, because nobody else could be elected. */
    boolean yieldsTo(final RequestVote request) {
        return isUnderWay && request.isOfTwoVoters();
    }

    private boolean reachesFloor(final long lastIndex, final long lastTerm) {
        return lastTerm > floorTerm || lastTerm == floorTerm && lastIndex >= floorIndex;
    }

    /**
     * Answers a {@link RepairInquiry}: whether this member has all committed entries, and the asker
     * is of its history. Its log names that very storage then, and no recovery lies between their
     * terms.
     */
    boolean canRestore(final RequestVote inquiry) {
        final Configuration.Member asker = state.configuration().member(inquiry.from());
        return asker != null && asker.identity() == inquiry.identity()
                && !LastResort.liesBetween(state.term(), inquiry.term())
                && (state.role() == Role.LEADER || asker.isVoter() && isOneOfTwoVoters());
    }

    /** Whether this member has lost nothing, and every commit has needed it. */
    boolean isOneOfTwoVoters() {
        final Configuration members = state.configuration();
        final Configuration.Member self = members.member(state.id);
        int voters = 0;
        for (int i = 0; i < members.members().size(); i++) {
            voters += members.members().get(i).isVoter() ? 1 : 0;
        }
        return voters == 2 && !members.isJoint() && self != null && self.isVoter()
                && self.identity() == state.identity() && !isUnderWay && !state.mayLackEntries();
    }
}
