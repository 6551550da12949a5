package io.quorate.internal.frames;

/** The types of messages, and the minimum length of each. */
public final class MessageType {
    /** {@code RequestVote}. */
    public static final int REQUEST_VOTE = 1;
    /** {@code VoteReply}. */
    public static final int VOTE_REPLY = 2;
    /** {@code AppendEntries}, with a body. */
    public static final int APPEND_ENTRIES = 3;
    /** {@code AppendReply}. */
    public static final int APPEND_REPLY = 4;
    /** {@code InstallSnapshot}, with a body. */
    public static final int INSTALL_SNAPSHOT = 5;
    /** {@code SnapshotReply}. */
    public static final int SNAPSHOT_REPLY = 6;
    /** {@code TimeoutNow}. */
    public static final int TIMEOUT_NOW = 7;
    /** {@code ReadRequest}. */
    public static final int READ_REQUEST = 8;
    /** {@code ReadReply}. */
    public static final int READ_REPLY = 9;
    /** {@code ClientRequest}, with a body. */
    public static final int CLIENT_REQUEST = 10;
    /** {@code ClientReply}, with a body. */
    public static final int CLIENT_REPLY = 11;

    /** {@code Check}. */
    public static final int CHECK = 12;
    /** {@code CheckReply}. */
    public static final int CHECK_REPLY = 13;

    /** {@code ClientReplies}, with a body. */
    public static final int CLIENT_REPLIES = 14;

    /** {@code AddressReport}. */
    public static final int ADDRESS_REPORT = 15;

    // 16 to 19 are the frames of sealed connections, which transports take off.
    /** {@code ExecutionReport}. */
    public static final int EXECUTION_REPORT = 20;

    private MessageType() {
    }

    /** The length of the header and fixed fields in bytes; -1 for an unknown type. */
    public static int fixedLength(final int type) {
        return switch (type) {
            case REQUEST_VOTE -> 80;
            case VOTE_REPLY -> 72;
            case APPEND_ENTRIES -> 88;
            case APPEND_REPLY -> 104;
            case INSTALL_SNAPSHOT -> 112;
            case SNAPSHOT_REPLY -> 88;
            case TIMEOUT_NOW -> 56;
            case READ_REQUEST -> 56;
            case READ_REPLY -> 64;
            case CLIENT_REQUEST -> 96;
            case CLIENT_REPLY -> 80;
            case CHECK -> 56;
            case CHECK_REPLY -> 56;
            case CLIENT_REPLIES -> 48;
            case ADDRESS_REPORT -> 328;
            case EXECUTION_REPORT -> 1016;
            default -> -1;
        };
    }

    public static boolean hasBody(final int type) {
        return type == APPEND_ENTRIES || type == INSTALL_SNAPSHOT || type == CLIENT_REQUEST
                || type == CLIENT_REPLY || type == CLIENT_REPLIES;
    }
}
