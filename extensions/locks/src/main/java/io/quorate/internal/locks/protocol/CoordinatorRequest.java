package io.quorate.internal.locks.protocol;

import static java.nio.ByteOrder.BIG_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.abilities.BuiltInServices;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;

/**
 * A command or query for the coordinator. All have the same fields; {@link Opcode}
 * tells which count.
 * <pre>
 *  magic 8 │ op 1 │ session 8 │ number 8 │ ms 8 │ seen 8 │ name's length 4 │ name │ body
 * </pre>
 * The magic number tells them from the commands of the service that the coordinator wraps.
 *
 * @param seen of a query: the version that the member must have reached
 */
@SuppressWarnings("ArrayRecordComponent")
public record CoordinatorRequest(Opcode op, long session, long number, long ms,
        long seen, String name, byte[] body) {
    private static final long MAGIC = BuiltInServices.LOCKS_MAGIC;
    private static final int HEAD_LENGTH = 45;
    private static final Opcode[] OPS = Opcode.values();
    private static final byte[] NOTHING = {};

    /** A request with no field set. */
    public static CoordinatorRequest of(final Opcode op) {
        return new CoordinatorRequest(op, 0, 0, 0, 0, "", NOTHING);
    }

    public CoordinatorRequest withSession(final long id) {
        return new CoordinatorRequest(op, id, number, ms, seen, name, body);
    }

    public CoordinatorRequest withNumber(final long value) {
        return new CoordinatorRequest(op, session, value, ms, seen, name, body);
    }

    public CoordinatorRequest withMs(final long value) {
        return new CoordinatorRequest(op, session, number, value, seen, name, body);
    }

    public CoordinatorRequest withSeen(final long version) {
        return new CoordinatorRequest(op, session, number, ms, version, name, body);
    }

    public CoordinatorRequest withName(final String text) {
        return new CoordinatorRequest(op, session, number, ms, seen, text, body);
    }

    public CoordinatorRequest withBody(final byte[] bytes) {
        return new CoordinatorRequest(op, session, number, ms, seen, name, bytes);
    }

    @SuppressWarnings("EnumOrdinal")
    public byte[] encode() {
        final byte[] text = name.getBytes(UTF_8);
        return ByteBuffer.allocate(HEAD_LENGTH + text.length + body.length).putLong(MAGIC)
                .put((byte) op.ordinal()).putLong(session).putLong(number).putLong(ms)
                .putLong(seen).putInt(text.length).put(text).put(body).array();
    }

    /** Whether these bytes are meant for the coordinator. Allocates nothing. */
    public static boolean isOne(final DirectBuffer buffer, final int offset, final int length) {
        return length >= HEAD_LENGTH && buffer.getLong(offset, BIG_ENDIAN) == MAGIC;
    }

    /** Whether these bytes are a request of that kind. Allocates nothing. */
    @SuppressWarnings("EnumOrdinal")
    public static boolean isOne(final Opcode kind, final DirectBuffer buffer, final int offset,
            final int length) {
        return isOne(buffer, offset, length)
                && buffer.getByte(offset + Long.BYTES) == kind.ordinal();
    }

    /** Reads bytes that {@link #isOne} has accepted; null if they are malformed. */
    public static CoordinatorRequest decode(final DirectBuffer buffer, final int offset,
            final int length) {
        final byte[] bytes = new byte[length - Long.BYTES];
        buffer.getBytes(offset + Long.BYTES, bytes);
        final ByteBuffer in = ByteBuffer.wrap(bytes);
        final int op = in.get();
        final long session = in.getLong();
        final long number = in.getLong();
        final long ms = in.getLong();
        final long seen = in.getLong();
        final int nameLength = in.getInt();
        if (op < 0 || op >= OPS.length || nameLength < 0 || nameLength > in.remaining()) {
            return null;
        }
        final byte[] name = new byte[nameLength];
        final byte[] body = new byte[in.remaining() - nameLength];
        in.get(name).get(body);
        return new CoordinatorRequest(OPS[op], session, number, ms, seen, new String(name, UTF_8),
                body);
    }
}
