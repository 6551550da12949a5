package io.quorate.node.engine;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The layout of a request in the ring between the submitters and the node's thread.
 * <pre>
 *  0        4        8       12       16         24       32                 40
 *  +--------+--------+--------+--------+----------+--------+------------------+-------------
 *  |  slot  |  kind  | level  |        | session  |  seq   | firstOutstanding |  command ...
 *  +--------+--------+--------+--------+----------+--------+------------------+-------------
 * </pre>
 * The slot is the request's correlation within the node.
 */
public final class RequestRingLayout {
    /** Bytes before the body. */
    public static final int HEAD_LENGTH = 40;
    private static final int SLOT = 0;
    private static final int KIND = 4;
    private static final int LEVEL = 8;
    private static final int SESSION = 16;
    private static final int SEQ = 24;
    private static final int FIRST_OUTSTANDING = 32;

    private RequestRingLayout() {
    }

    /** Writes the head of a request without a session. */
    public static void write(final MutableDirectBuffer ring, final int at, final int slot,
            final int kind, final int level) {
        ring.putInt(at + SLOT, slot);
        ring.putInt(at + KIND, kind);
        ring.putInt(at + LEVEL, level);
        writeSession(ring, at, 0, 0, 0);
    }

    /** Adds the session to a head. */
    public static void writeSession(final MutableDirectBuffer ring, final int at,
            final long session, final long seq, final long firstOutstanding) {
        ring.putLong(at + SESSION, session);
        ring.putLong(at + SEQ, seq);
        ring.putLong(at + FIRST_OUTSTANDING, firstOutstanding);
    }

    /** Points {@code request} at a ring record, whose {@code type} names the submitter. */
    static void read(final int type, final DirectBuffer ring, final int at,
            final int length, final IncomingRequest request) {
        request.requester = RequesterIds.ofSubmitter(type - 1);
        request.correlation = ring.getInt(at + SLOT);
        request.kind = ring.getInt(at + KIND);
        request.level = ring.getInt(at + LEVEL);
        request.session = ring.getLong(at + SESSION);
        request.seq = ring.getLong(at + SEQ);
        request.firstOutstanding = ring.getLong(at + FIRST_OUTSTANDING);
        request.body(ring, at + HEAD_LENGTH, length - HEAD_LENGTH);
    }

    /** The type of the records of the submitter with that number. Types begin at 1. */
    public static int typeOf(final int submitter) {
        return submitter + 1;
    }
}
