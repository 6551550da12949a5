package io.quorate.raft;

import java.util.stream.Stream;

/**
 * Why a member has refused an operator's request, or given it up. Later builds may add reasons; a
 * client that does not know one reports {@link #OTHER}.
 */
public enum RefusalReason {
    /** The member lost its leadership before it began. Nothing was done. */
    NOT_LEADER(Refusal.NOT_LEADER),
    /** The leader is not ready yet. */
    BACK_PRESSURED(Refusal.BACK_PRESSURED),
    /** A change of members is under way. */
    CHANGE_IN_FLIGHT(Refusal.CHANGE_IN_FLIGHT),
    /** The members have changed since they were read. */
    STALE_CONFIGURATION(Refusal.STALE_CONFIGURATION),
    /** Too few of the remaining voters are alive. */
    QUORUM_LOST(Refusal.QUORUM_LOST),
    /** The configuration would have too many members. */
    TOO_MANY_MEMBERS(Refusal.TOO_MANY_MEMBERS),
    /** A transfer of leadership is under way. */
    TRANSFER_IN_FLIGHT(Refusal.TRANSFER_IN_FLIGHT),
    /** No voter can take over. A leader is not its own successor. */
    NO_SUCCESSOR(Refusal.NO_SUCCESSOR),
    /** No remaining voter has a priority above 0. */
    NO_VOTER_WITH_PRIORITY(Refusal.NO_VOTER_WITH_PRIORITY),
    /** A member that is to move still answers at its old address. */
    STILL_AT_OLD_ADDRESS(Refusal.STILL_AT_OLD_ADDRESS),
    /** The leader began and gave up, because a member did not keep up. It still leads. */
    ABORTED(-100),
    /** The leader began and lost its leadership. The request may still take effect. */
    LOST(-101),
    /** Only the message has the reason. */
    OTHER(-102);

    private final long code;

    RefusalReason(final long code) {
        this.code = code;
    }

    /**
     * Returns the reason with that number, such as a constant of {@link Refusal}.
     *
     * @hidden
     */
    public static RefusalReason ofCode(final long code) {
        return Stream.of(values()).filter(reason -> reason.code == code).findAny().orElse(OTHER);
    }

    /**
     * Returns its number in the index field of a reply. Positive numbers are missing rights.
     *
     * @hidden
     */
    public long code() {
        return code;
    }
}
