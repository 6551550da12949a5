package io.quorate.node.requests;

import io.quorate.node.ReadLevel;
import io.quorate.node.reads.PendingReads;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.EntryType;
import io.quorate.wire.SessionEntry;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The layout of a request in memory, from the submitter or the network to the log. The head of a
 * {@link SessionEntry} is part of it, so that the entry of a session is appended without a copy.
 * <pre>
 *  0                8        12       16                                 48
 *  +----------------+--------+--------+----------------------------------+---------------
 *  |  slot          |  kind  | level  |  head of a SessionEntry          |  command ...
 *  +----------------+--------+--------+----------------------------------+---------------
 * </pre>
 * A read has no session, so its query follows at 16.
 */
public final class RequestRecord {
    /** Bytes before the command. */
    public static final int HEAD_LENGTH = 48;
    /** Bytes before the query of a read. */
    public static final int READ_HEAD_LENGTH = PendingReads.HEAD_LENGTH;
    private static final int KIND = 8;
    private static final int LEVEL = 12;
    private static final int ENTRY = 16;

    private RequestRecord() {
    }

    /** Writes the head of a command without a session. */
    public static void writePlain(final MutableDirectBuffer target, final int at, final long slot) {
        writeHead(target, at, slot, ClientRequest.COMMAND, 0);
        SessionEntry.write(target, at + ENTRY, 0, 0, 0);
    }

    /** Writes the head of a read. */
    public static void writeRead(final MutableDirectBuffer target, final int at, final long slot,
            final ReadLevel level) {
        writeHead(target, at, slot, ClientRequest.READ, level.code());
    }

    /** Writes the head of a client's request. */
    public static void write(final MutableDirectBuffer target, final int at, final long slot,
            final ClientRequest request) {
        write(target, at, slot, request, request.kind(), request.seq());
    }

    /** Writes the head of one command out of a request that brings several. */
    public static void write(final MutableDirectBuffer target, final int at, final long slot,
            final ClientRequest request, final int kind, final long seq) {
        writeHead(target, at, slot, kind, request.level());
        SessionEntry.write(target, at + ENTRY, request.session(), seq,
                request.firstOutstanding());
    }

    private static void writeHead(final MutableDirectBuffer target, final int at,
            final long slot, final int kind, final int level) {
        target.putLong(at, slot);
        target.putInt(at + KIND, kind);
        target.putInt(at + LEVEL, level);
    }

    /** Bytes before the body of a request of that kind. */
    public static int headLength(final int kind) {
        return kind == ClientRequest.READ ? READ_HEAD_LENGTH : HEAD_LENGTH;
    }

    /** Bytes of the body. Opening a session takes room for the limits that the leader adds. */
    public static int bodyLength(final int kind, final int length) {
        return kind == ClientRequest.OPEN_SESSION
                ? SessionEntry.OPEN_LENGTH - SessionEntry.HEAD_LENGTH : length;
    }

    /** Bytes of the longest body that a node accepts. */
    static int longestBody(final int maxCommandLength) {
        return Math.max(maxCommandLength, bodyLength(ClientRequest.OPEN_SESSION, 0));
    }

    /** The submitter's slot, which its reply repeats. */
    public static long slot(final MutableDirectBuffer buffer, final int at) {
        return buffer.getLong(at);
    }

    /** One of the kinds of {@link ClientRequest}. */
    public static int kind(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at + KIND);
    }

    /**
     * Whether circuit breakers may refuse it. Sessions must be able to open, stay alive and close,
     * and status requests must be answered.
     */
    static boolean isRefusable(final MutableDirectBuffer buffer, final int at) {
        final int kind = kind(buffer, at);
        return kind == ClientRequest.COMMAND || kind == ClientRequest.READ;
    }

    /** The level of the request; of a read, the code of a {@link ReadLevel}. */
    public static int level(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at + LEVEL);
    }

    /** Where the head of the session's entry begins. */
    static int entry(final int at) {
        return at + ENTRY;
    }

    /** The type of the entry that the request becomes; 0 if it becomes none. */
    static int entryType(final MutableDirectBuffer buffer, final int at) {
        return switch (kind(buffer, at)) {
            case ClientRequest.COMMAND -> SessionEntry.session(buffer, at + ENTRY) == 0
                    ? EntryType.COMMAND : EntryType.SESSION_COMMAND;
            case ClientRequest.OPEN_SESSION -> EntryType.SESSION_OPEN;
            case ClientRequest.KEEP_ALIVE -> EntryType.SESSION_KEEP_ALIVE;
            case ClientRequest.CLOSE_SESSION -> EntryType.SESSION_CLOSE;
            default -> 0;
        };
    }
}
