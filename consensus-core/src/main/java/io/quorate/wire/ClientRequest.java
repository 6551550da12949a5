package io.quorate.wire;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.MessageType;
import org.agrona.DirectBuffer;

/**
 * A request of a client, sent by the client itself or forwarded to the leader by another member
 * (thesis §6).
 * <pre>
 *  0                40               48       52       56               64               72
 *  +----------------+----------------+--------+--------+----------------+----------------+
 *  |     header     |      term      |  kind  | level  |  correlation   |    session     |
 *  +----------------+----------------+--------+--------+----------------+----------------+
 *  |      seq       |firstOutstanding| bodyCrc|   0    |  command, query, argument ...
 *  +----------------+----------------+--------+--------+ 96
 * </pre>
 * {@code correlation} is chosen by the sender and repeated in the {@link ClientReply}. A command
 * without a session (0) may be executed more than once if it is sent again, one of a session is
 * executed exactly once. A forwarded request names the term of the leader that it is for, and its
 * correlations rise, so that the leader ignores a copy that the network delivers again. A request
 * that comes directly from a client has term 0.
 */
public final class ClientRequest extends Message {
    /** Opens a session. */
    public static final int OPEN_SESSION = 1;
    /** Executes a command. */
    public static final int COMMAND = 2;
    /** Queries the state machine, with the consistency {@link #level}. */
    public static final int READ = 3;
    /** Keeps a session open. */
    public static final int KEEP_ALIVE = 4;
    /** Closes a session. */
    public static final int CLOSE_SESSION = 5;
    /** Asks for the status of the member; with {@link #level} 1, for its explanation. */
    public static final int STATUS = 6;
    /** Changes the members of the cluster. */
    public static final int CHANGE = 7;
    /** Transfers leadership. */
    public static final int TRANSFER = 8;
    /** Takes a snapshot. */
    public static final int SNAPSHOT = 9;
    /** Tells a member where to send the client's replies; never forwarded. */
    public static final int CONNECT = 10;
    /** Asks for the members of the cluster. */
    public static final int MEMBERS = 11;
    /** Executes the several commands in its body, one after the other. */
    public static final int COMMANDS = 12;
    /**
     * Skips the execution of an entry on all members; the body is its index, two bytes, and one
     * more to skip the timers that expire with it, too. A build of wire version 7 sends no such two
     * bytes, and refuses a request that has them: it would skip without asking the other members.
     */
    public static final int SKIP = 13;
    /**
     * Upgrades the cluster to the new formats. The reply's body is one byte, the version that is in
     * effect. A build of version 5 replies without a body, and an older one does not reply.
     */
    public static final int UPGRADE = 14;
    /** Founds the cluster. The body has the ids of members that may stay silent, 4 bytes each. */
    public static final int FOUND = 20;
    /** Fetches a snapshot for a back-up, piece by piece. */
    public static final int BACKUP = 27;
    /** A write that a member forwards with its sender's name; {@link #level} is its own kind. */
    public static final int ON_BEHALF = 21;

    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.CLIENT_REQUEST);
    private static final int KIND = 48;
    private static final int LEVEL = 52;
    private static final int CORRELATION = 56;
    private static final int SESSION = 64;
    private static final int SEQ = 72;
    private static final int FIRST_OUTSTANDING = 80;
    private static final int BODY_CRC = 88;

    /** Creates a flyweight that wraps received frames. */
    public ClientRequest() {
        super(MessageType.CLIENT_REQUEST, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static ClientRequest allocated() {
        return withOwnBuffer(new ClientRequest());
    }

    /**
     * Whether the body is intact and all fields are valid. Call this before reading the message.
     */
    public boolean isSound() {
        return kind() >= OPEN_SESSION && (kind() <= UPGRADE || kind() == FOUND || kind() == BACKUP
                || kind() == ON_BEHALF) && level() >= 0
                && session() >= 0 && seq() >= 0 && firstOutstanding() >= 0
                && isIntact()
                && (kind() != COMMANDS
                        || CommandRun.isWhole(buffer(), LENGTH_FIXED, bodyLength()));
    }

    /** Whether the body is as it was sent, so that a request which is not sound can be refused. */
    public boolean isIntact() {
        return getInt(BODY_CRC) == bodyCrc();
    }

    /**
     * Whether a frame's kind field equals {@code kind}. Does not check that the frame is intact.
     */
    public static boolean looksLike(final int kind, final DirectBuffer frame, final int offset,
            final int length) {
        return length >= LENGTH_FIXED && frame.getInt(offset + KIND, LITTLE_ENDIAN) == kind;
    }

    /** What is requested: {@link #OPEN_SESSION} and so on. */
    public int kind() {
        return getInt(KIND);
    }

    /** The consistency level of a read. */
    public int level() {
        return getInt(LEVEL);
    }

    /** The correlation id that the sender chose for this request. */
    public long correlation() {
        return getLong(CORRELATION);
    }

    /** The session; 0 for none. */
    public long session() {
        return getLong(SESSION);
    }

    /** The command's sequence number in its session, from 1 on. */
    public long seq() {
        return getLong(SEQ);
    }

    /** The lowest sequence number whose reply the client has not received yet. */
    public long firstOutstanding() {
        return getLong(FIRST_OUTSTANDING);
    }

    /** Where the body starts in {@link #buffer}. */
    public static int bodyOffset() {
        return LENGTH_FIXED;
    }

    /** Sets the term. */
    public ClientRequest term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #kind} and {@link #level}. */
    public ClientRequest kind(final int kind, final int level) {
        putInt(KIND, kind);
        putInt(LEVEL, level);
        return this;
    }

    /** Sets {@link #correlation}. */
    public ClientRequest correlation(final long correlation) {
        putLong(CORRELATION, correlation);
        return this;
    }

    /** Sets {@link #session}. */
    public ClientRequest session(final long session) {
        putLong(SESSION, session);
        return this;
    }

    /** Sets {@link #seq} and {@link #firstOutstanding}. */
    public ClientRequest seq(final long seq, final long firstOutstanding) {
        putLong(SEQ, seq);
        putLong(FIRST_OUTSTANDING, firstOutstanding);
        return this;
    }

    /** Sets the checksum of the body that will be sent with this message. */
    public ClientRequest body(final DirectBuffer body, final int offset, final int length) {
        putInt(BODY_CRC, Crc32c.of(body, offset, length));
        return this;
    }
}
