package io.quorate.raft;

/** Why a leader refuses a change of members or a transfer: negative codes with names. */
public final class Refusal {
    /** The member that was asked does not lead. */
    public static final long NOT_LEADER = -1;
    /** The leader is not ready yet; ask again. */
    public static final long BACK_PRESSURED = -2;
    /** Another change of members is under way. */
    public static final long CHANGE_IN_FLIGHT = -3;
    /** The change was made from an older configuration; read the newest one and try again. */
    public static final long STALE_CONFIGURATION = -4;
    /** Too few of the remaining voters are alive. */
    public static final long QUORUM_LOST = -5;
    /** The old and new members together are more than a configuration may have. */
    public static final long TOO_MANY_MEMBERS = -6;
    /** A transfer of leadership is under way. */
    public static final long TRANSFER_IN_FLIGHT = -7;
    /** No voter can take over: there is none with that id, or none in contact that may lead. */
    public static final long NO_SUCCESSOR = -8;
    /** No remaining voter has a priority above 0: each would wait for another to lead. */
    public static final long NO_VOTER_WITH_PRIORITY = -9;
    /** A member is to move, and a process with its storage still answers at the old address. */
    public static final long STILL_AT_OLD_ADDRESS = -10;

    private Refusal() {
    }

    /** The name of a code. */
    public static String name(final long code) {
        return switch ((int) code) {
            case (int) NOT_LEADER -> "NOT_LEADER";
            case (int) BACK_PRESSURED -> "BACK_PRESSURED";
            case (int) CHANGE_IN_FLIGHT -> "CHANGE_IN_FLIGHT";
            case (int) STALE_CONFIGURATION -> "STALE_CONFIGURATION";
            case (int) QUORUM_LOST -> "QUORUM_LOST";
            case (int) TOO_MANY_MEMBERS -> "TOO_MANY_MEMBERS";
            case (int) TRANSFER_IN_FLIGHT -> "TRANSFER_IN_FLIGHT";
            case (int) NO_SUCCESSOR -> "NO_SUCCESSOR";
            case (int) NO_VOTER_WITH_PRIORITY -> "NO_VOTER_WITH_PRIORITY";
            case (int) STILL_AT_OLD_ADDRESS -> "STILL_AT_OLD_ADDRESS";
            default -> "code " + code;
        };
    }
}
