package io.quorate.kv;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The commands of a {@link KeyValueStore} or {@link KeyValueMachine}, and what the replies mean.
 * <pre>
 *  command                                        0        1        2        4        8        12
 *                                                 +--------+--------+--------+--------+--------+
 *   GET  PUT  CAS  DELETE; key, value, expected:  |   op   | flags  | keyLen | value  | expect |
 *                                                 +--------+--------+--------+--------+--------+
 *                                                 |  key ... value ... expected ...
 *                                                 +--------------------------------------------
 *  reply:  status 1 │ hasValue 1 │ value ...
 * </pre>
 * Flag 1 says that no value is expected. The next five flags are the bits of the key's length
 * above its lowest 15. Flag 64 lets a GET or DELETE reach a key in a shard that it does not belong
 * to. LIST has the prefix as its key, and the key to begin after as its value.
 * Static: no state, any thread.
 */
public final class KeyValue {
    /** Bytes of a command before its key. */
    public static final int HEAD_LENGTH = 12;

    static final int GET = 1;
    static final int PUT = 2;
    static final int CAS = 3;
    static final int DELETE = 4;
    static final int LIST = 5;
    static final int EXPECTS_NOTHING = 1;
    static final int REPLY_HEAD = 2;
    private static final int MISPLACED = 64;
    private static final int LOW_KEY_BITS = 15;
    private static final int HIGH_KEY_MASK = 0x1F;
    private static final int KEY_LENGTH_MAX = HIGH_KEY_MASK << LOW_KEY_BITS | Short.MAX_VALUE;
    private static final int OP = 0;
    private static final int FLAGS = 1;
    private static final int KEY_LENGTH = 2;
    private static final int VALUE_LENGTH = 4;
    private static final int EXPECTED_LENGTH = 8;
    private static final byte[] NOTHING = {};

    /** What became of a command. */
    public enum Status {
        /** Done; the reply to a get has the value. */
        OK,
        /** There is no such key. */
        NOT_FOUND,
        /** Another value was there than expected; the reply has it, if there is one. */
        MISMATCH,
        /** A store of fixed size, or one that is not upgraded, has no room for the entry. */
        FULL,
        /** The value is there, and longer than the node's replies may be. */
        TOO_LONG,
        /** That is no command of this store. */
        MALFORMED;

        private static final Status[] VALUES = values();

        @SuppressWarnings("EnumOrdinal")
        byte code() {
            return (byte) ordinal();
        }
    }

    private KeyValue() {
    }

    /** A command, or a query, for the value of a key. */
    public static byte[] get(final byte[] key) {
        return command(GET, 0, key, NOTHING, NOTHING);
    }

    /** A command that sets the value of a key. */
    public static byte[] put(final byte[] key, final byte[] value) {
        return command(PUT, 0, key, value, NOTHING);
    }

    /**
     * A command that sets the value of a key if its value is the expected one.
     *
     * @param expected null if the key must not be there
     */
    public static byte[] cas(final byte[] key, final byte[] expected, final byte[] value) {
        return command(CAS, expected == null ? EXPECTS_NOTHING : 0, key, value,
                expected == null ? NOTHING : expected);
    }

    /** A command that removes a key. */
    public static byte[] delete(final byte[] key) {
        return command(DELETE, 0, key, NOTHING, NOTHING);
    }

    /**
     * Like {@link #get(byte[])}, but every shard answers it. Use it for a key that is stored in the
     * wrong shard, which earlier releases allowed.
     */
    public static byte[] getMisplaced(final byte[] key) {
        return command(GET, MISPLACED, key, NOTHING, NOTHING);
    }

    /** Like {@link #delete(byte[])}, but every shard takes it; see {@link #getMisplaced}. */
    public static byte[] deleteMisplaced(final byte[] key) {
        return command(DELETE, MISPLACED, key, NOTHING, NOTHING);
    }

    /**
     * A query for the next {@link KeyPage} of a {@link KeyValueStore}.
     *
     * @param prefix what the keys begin with; empty for all
     * @param after  the last key of the page before; empty for the first page
     */
    public static byte[] list(final byte[] prefix, final byte[] after) {
        return command(LIST, 0, prefix, after, NOTHING);
    }

    /** Like {@link #get(byte[])}, with the key encoded in UTF-8. */
    public static byte[] get(final String key) {
        return get(bytes(key));
    }

    /** Like {@link #put(byte[], byte[])}, with key and value encoded in UTF-8. */
    public static byte[] put(final String key, final String value) {
        return put(bytes(key), bytes(value));
    }

    /** Like {@link #cas(byte[], byte[], byte[])}, with key and values encoded in UTF-8. */
    public static byte[] cas(final String key, final String expected, final String value) {
        return cas(bytes(key), expected == null ? null : bytes(expected), bytes(value));
    }

    /** Like {@link #delete(byte[])}, with the key encoded in UTF-8. */
    public static byte[] delete(final String key) {
        return delete(bytes(key));
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] command(final int op, final int flags, final byte[] key,
            final byte[] value, final byte[] expected) {
        final byte[] command =
                new byte[HEAD_LENGTH + key.length + value.length + expected.length];
        final UnsafeBuffer target = new UnsafeBuffer(command);
        writeHead(target, 0, op, flags, key.length, value.length, expected.length);
        target.putBytes(HEAD_LENGTH, key);
        target.putBytes(HEAD_LENGTH + key.length, value);
        target.putBytes(HEAD_LENGTH + key.length + value.length, expected);
        return command;
    }

    /**
     * Writes a put without allocating.
     *
     * @return its length
     */
    public static int writePut(final MutableDirectBuffer target, final int at,
            final DirectBuffer key, final DirectBuffer value) {
        writeHead(target, at, PUT, 0, key.capacity(), value.capacity(), 0);
        target.putBytes(at + HEAD_LENGTH, key, 0, key.capacity());
        target.putBytes(at + HEAD_LENGTH + key.capacity(), value, 0, value.capacity());
        return HEAD_LENGTH + key.capacity() + value.capacity();
    }

    /**
     * Writes a get without allocating.
     *
     * @return its length
     */
    public static int writeGet(final MutableDirectBuffer target, final int at,
            final DirectBuffer key) {
        writeHead(target, at, GET, 0, key.capacity(), 0, 0);
        target.putBytes(at + HEAD_LENGTH, key, 0, key.capacity());
        return HEAD_LENGTH + key.capacity();
    }

    private static void writeHead(final MutableDirectBuffer target, final int at, final int op,
            final int flags, final int keyLength, final int valueLength,
            final int expectedLength) {
        if (keyLength > KEY_LENGTH_MAX) {
            throw new IllegalArgumentException("a key must be at most " + KEY_LENGTH_MAX
                    + " bytes long, not " + keyLength);
        }
        target.putByte(at + OP, (byte) op);
        target.putByte(at + FLAGS, (byte) (flags | keyLength >>> LOW_KEY_BITS << 1));
        target.putShort(at + KEY_LENGTH, (short) (keyLength & Short.MAX_VALUE), LITTLE_ENDIAN);
        target.putInt(at + VALUE_LENGTH, valueLength, LITTLE_ENDIAN);
        target.putInt(at + EXPECTED_LENGTH, expectedLength, LITTLE_ENDIAN);
    }

    // ---- the machine's side ---------------------------------------------------------------------

    /**
     * Validates a command or query; returns the length of its key, or -1 if it is malformed.
     *
     * @param mayBeLong whether the flags hold the high bits of the length, for 32 KiB and more
     */
    static int checkedKeyLength(final DirectBuffer command, final int at, final int length,
            final boolean mayBeLong) {
        if (length < HEAD_LENGTH) {
            return -1;
        }
        final int high = mayBeLong ? command.getByte(at + FLAGS) >> 1 & HIGH_KEY_MASK : 0;
        final int key = high << LOW_KEY_BITS | command.getShort(at + KEY_LENGTH, LITTLE_ENDIAN);
        final long value = valueLength(command, at);
        final long expected = expectedLength(command, at);
        final int op = op(command, at);
        return op >= GET && op <= LIST && key >= 0 && value >= 0 && expected >= 0
                && HEAD_LENGTH + key + value + expected == length ? key : -1;
    }

    /** Writes a reply without a value; returns its length. */
    static int answer(final Status status, final MutableDirectBuffer reply) {
        reply.putByte(0, status.code());
        reply.putByte(1, (byte) 0);
        return REPLY_HEAD;
    }

    /**
     * Removes the value from a reply that reports a mismatch; returns the reply's length.
     *
     * @hidden
     */
    public static int shortenMismatch(final MutableDirectBuffer reply, final int length) {
        return reply.getByte(0) == Status.MISMATCH.code() ? answer(Status.MISMATCH, reply) : length;
    }

    static int op(final DirectBuffer command, final int at) {
        return command.getByte(at + OP);
    }

    /** Whether a request names no single key, or looks for one in the wrong shard on purpose. */
    static boolean isForAnyShard(final DirectBuffer command, final int at) {
        final int op = op(command, at);
        return op == LIST
                || (op == GET || op == DELETE) && (command.getByte(at + FLAGS) & MISPLACED) != 0;
    }

    static boolean expectsNothing(final DirectBuffer command, final int at) {
        return (command.getByte(at + FLAGS) & EXPECTS_NOTHING) != 0;
    }

    static int valueLength(final DirectBuffer command, final int at) {
        return command.getInt(at + VALUE_LENGTH, LITTLE_ENDIAN);
    }

    static int expectedLength(final DirectBuffer command, final int at) {
        return command.getInt(at + EXPECTED_LENGTH, LITTLE_ENDIAN);
    }

    // ---- the client's side ----------------------------------------------------------------------

    /**
     * Returns the status of a reply.
     *
     * @throws IllegalStateException if the reply does not begin with a status
     */
    public static Status status(final byte[] reply) {
        if (reply.length == 0 || Byte.toUnsignedInt(reply[0]) >= Status.VALUES.length) {
            throw new IllegalStateException("the reply did not come from a key-value store, so the"
                    + " cluster runs another state machine; check the members' addresses, or use"
                    + " that state machine's own client");
        }
        return Status.VALUES[reply[0]];
    }

    /** The value that a reply has, as text in UTF-8; null if it has none. */
    public static String text(final byte[] reply) {
        final byte[] value = value(reply);
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    /** The value that a reply has; null if it has none. */
    public static byte[] value(final byte[] reply) {
        if (reply.length < 2 || reply[1] == 0) {
            return null;
        }
        final byte[] value = new byte[reply.length - 2];
        System.arraycopy(reply, 2, value, 0, value.length);
        return value;
    }
}
