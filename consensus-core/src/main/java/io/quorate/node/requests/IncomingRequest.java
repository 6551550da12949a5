package io.quorate.node.requests;

import io.quorate.node.ReadLevel;
import io.quorate.node.reads.PendingReads;
import io.quorate.node.replies.RequesterIds;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.EntryType;
import org.agrona.DirectBuffer;

/**
 * One request, wherever it comes from: who waits for its reply, what it asks for, and where its
 * body lies. The body is not copied, so a request is valid only during the call that hands it over.
 */
public final class IncomingRequest {
    /** What a request counts for the circuit breakers beside its body, in bytes. */
    public static final int OVERHEAD = 48;
    /** The same for a read. */
    public static final int READ_OVERHEAD = PendingReads.OVERHEAD;

    private long requester;
    private long correlation;
    private int kind;
    private int level;
    private long session;
    private long seq;
    private long firstOutstanding;
    private DirectBuffer buffer;
    private int offset;
    private int length;

    /** Sets all fields from a message that has been validated. */
    void wrap(final long from, final ClientRequest message) {
        from(from, message.correlation());
        kind(message.kind(), message.level());
        session(message.session(), message.seq(), message.firstOutstanding());
        body(message.buffer(), ClientRequest.bodyOffset(), message.bodyLength());
    }

    /** Sets {@link #requester} and {@link #correlation}. */
    void from(final long who, final long number) {
        requester = who;
        correlation = number;
    }

    /** Sets {@link #kind()} and {@link #level}. */
    void kind(final int requestKind, final int requestLevel) {
        kind = requestKind;
        level = requestLevel;
    }

    /** Sets {@link #session()}, {@link #seq} and {@link #firstOutstanding}. */
    void session(final long id, final long number, final long lowestUnanswered) {
        session = id;
        seq = number;
        firstOutstanding = lowestUnanswered;
    }

    /** Sets where the command, query or argument lies. */
    @SuppressWarnings("ReferenceEquality")
    void body(final DirectBuffer bytes, final int at, final int bytesLength) {
        if (buffer != bytes) {                   // saves the collector's barrier
            buffer = bytes;
        }
        offset = at;
        length = bytesLength;
    }

    /** Where the reply goes; see {@link RequesterIds}. */
    public long requester() {
        return requester;
    }

    /** The requester's number for this request, which the reply repeats. */
    public long correlation() {
        return correlation;
    }

    /** One of the kinds of {@link ClientRequest}. */
    public int kind() {
        return kind;
    }

    /** The code of a read's {@link ReadLevel}. */
    public int level() {
        return level;
    }

    /** The session; 0 for none. */
    public long session() {
        return session;
    }

    /** The command's number in its session. */
    public long seq() {
        return seq;
    }

    /** The lowest number of the session whose reply the client still waits for. */
    public long firstOutstanding() {
        return firstOutstanding;
    }

    /** Returns the buffer that holds the body, starting at {@link #offset}. */
    public DirectBuffer buffer() {
        return buffer;
    }

    public int offset() {
        return offset;
    }

    /** Bytes of the body. */
    public int length() {
        return length;
    }

    /** Returns the bytes that the circuit breakers count for this request until it is answered. */
    public int bytes() {
        return length + (kind == ClientRequest.READ ? READ_OVERHEAD : OVERHEAD);
    }

    /** The type of the entry that the request becomes; 0 if it becomes none. */
    int entryType() {
        return switch (kind) {
            case ClientRequest.COMMAND ->
                session == 0 ? EntryType.COMMAND : EntryType.SESSION_COMMAND;
            case ClientRequest.OPEN_SESSION -> EntryType.SESSION_OPEN;
            case ClientRequest.KEEP_ALIVE -> EntryType.SESSION_KEEP_ALIVE;
            case ClientRequest.CLOSE_SESSION -> EntryType.SESSION_CLOSE;
            default -> 0;
        };
    }
}
