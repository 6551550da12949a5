package io.quorate.transport.tcp;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The first frame in each direction of a connection; docs/reference/protocol.md describes it.
 * <pre>
 *  0        4    5    6     7      8                16       20       24        28       32
 *  +--------+----+----+-----+------+----------------+--------+--------+---------+--------+
 *  | "QRTE" | v  |lane|flags|answer|   cluster id   |  from  |   to   | process | serial |
 *  +--------+----+----+-----+------+----------------+--------+--------+---------+--------+
 * </pre>
 *
 * @param answer  0 from the caller; from a member, whether it accepts the connection
 * @param from    the sender's member id; 0 for a client
 * @param to      the member that is called; 0 for whichever answers
 * @param process a random number of the caller's process
 * @param serial  counts the connections that the caller has opened
 */
record Greeting(int version, Lane lane, int flags, int answer, long clusterId, int from, int to,
        int process, int serial) {
    static final int LENGTH = 32;
    static final int VERSION = 1;

    /** A flag: the sender has keys. */
    static final int HAS_KEYS = 1;
    /** A flag: the member takes messages in clear text. */
    static final int TAKES_CLEAR_TEXT = 2;
    /** A flag: a member has passed this greeting on, so no other one may. */
    static final int RELAYED = 4;
    /** A flag of the bulk lane: the sender takes part in a {@link SendWindow}. */
    static final int HAS_WINDOW = 8;

    static final int WELCOME = 0;
    static final int OTHER_VERSION = 1;
    static final int OTHER_CLUSTER = 2;
    static final int UNREACHABLE = 3;
    static final int UNKNOWN_CALLER = 4;
    static final int NEEDS_KEYS = 5;
    static final int FULL = 6;

    private static final int MAGIC = 'Q' | 'R' << 8 | 'T' << 16 | 'E' << 24;

    /** Returns null if the frame is no greeting. Later versions may append fields. */
    static Greeting read(final DirectBuffer frame, final int at, final int length) {
        if (length < LENGTH || frame.getInt(at, LITTLE_ENDIAN) != MAGIC
                || Lane.ofCode(frame.getByte(at + 5)) == null) {
            return null;
        }
        return new Greeting(frame.getByte(at + 4), Lane.ofCode(frame.getByte(at + 5)),
                frame.getByte(at + 6), frame.getByte(at + 7), frame.getLong(at + 8, LITTLE_ENDIAN),
                frame.getInt(at + 16, LITTLE_ENDIAN), frame.getInt(at + 20, LITTLE_ENDIAN),
                frame.getInt(at + 24, LITTLE_ENDIAN), frame.getInt(at + 28, LITTLE_ENDIAN));
    }

    void sendOn(final Connection connection) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[LENGTH]);
        frame.putInt(0, MAGIC, LITTLE_ENDIAN);
        frame.putByte(4, (byte) version);
        frame.putByte(5, (byte) lane.code);
        frame.putByte(6, (byte) flags);
        frame.putByte(7, (byte) answer);
        frame.putLong(8, clusterId, LITTLE_ENDIAN);
        frame.putInt(16, from, LITTLE_ENDIAN);
        frame.putInt(20, to, LITTLE_ENDIAN);
        frame.putInt(24, process, LITTLE_ENDIAN);
        frame.putInt(28, serial, LITTLE_ENDIAN);
        connection.offer(frame, LENGTH);
    }

    boolean has(final int flag) {
        return (flags & flag) != 0;
    }

    Greeting relayed() {
        return new Greeting(version, lane, flags | RELAYED, answer, clusterId, from, to, process,
                serial);
    }

    /** Explains to the caller of that member why this answer refuses it, and what to do. */
    String refusal(final int called) {
        return switch (answer) {
            case OTHER_VERSION -> "it speaks version " + version + " of the TCP protocol, not "
                    + VERSION + "; upgrade the older of the two";
            case OTHER_CLUSTER -> "a member of cluster " + clusterId + " answers there; correct"
                    + " the address or cluster.id";
            case UNREACHABLE -> "member " + from + " answers there, but cannot forward the"
                    + " connection to member " + called;
            case UNKNOWN_CALLER -> "it does not know this member, or its transport is not tcp";
            case NEEDS_KEYS -> "it requires keys; set security.key and security.keys";
            case FULL -> "it cannot accept more clients; raise its transport.tcp.max-clients or its"
                    + " open file limit";
            default -> "it refused the connection with code " + answer + ", which this version does"
                    + " not know";
        };
    }
}
