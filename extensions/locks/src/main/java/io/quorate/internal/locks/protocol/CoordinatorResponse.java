package io.quorate.internal.locks.protocol;

import static java.nio.ByteOrder.BIG_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.abilities.Shard;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.MutableDirectBuffer;

/**
 * The answer to a {@link CoordinatorRequest}. The body comes first, so that the store or the
 * service can write its reply in place.
 * <pre>
 *  body │ number 8 │ version 8 │ status 1 │ magic 4
 * </pre>
 *
 * @param number  a session's id, a token, or the version of watched keys
 * @param version of the whole state, as the member that answered had it
 */
@SuppressWarnings("ArrayRecordComponent")
public record CoordinatorResponse(ResponseStatus status, long number, long version, byte[] body) {
    /** Bytes behind the body. */
    public static final int TAIL_LENGTH = 21;
    private static final int MAGIC = 0xC0_51_4C_01;
    private static final ResponseStatus[] STATUSES = ResponseStatus.values();
    private static final byte[] NOTHING = {};

    /** The answer to the owner of a session that an operator has revoked. */
    public static final CoordinatorResponse REVOKED =
            of(ResponseStatus.NO_SESSION, 0, "an operator has ended it".getBytes(UTF_8));

    public static CoordinatorResponse of(final ResponseStatus status) {
        return of(status, 0, NOTHING);
    }

    public static CoordinatorResponse of(final ResponseStatus status, final long number,
            final byte[] body) {
        return new CoordinatorResponse(status, number, 0, body);
    }

    public static CoordinatorResponse ok(final long number) {
        return of(ResponseStatus.OK, number, NOTHING);
    }

    /** The answer to a claim. Its body has the rest of a grace period, if there is one. */
    public static CoordinatorResponse ofClaim(final ResponseStatus status, final long token,
            final long graceMs) {
        return of(status, token,
                graceMs == 0 ? NOTHING : ByteBuffer.allocate(Long.BYTES).putLong(graceMs).array());
    }

    /** In the answer to a claim: for how much longer the cluster grants no lock at all. */
    public long graceMs() {
        return status != ResponseStatus.REFUSED && body.length == Long.BYTES
                ? ByteBuffer.wrap(body).getLong() : 0;
    }

    /** The answer to {@link Opcode#CHECK}. */
    public static CoordinatorResponse ofCheck(final long timeoutMsMax, final Shard shard) {
        return of(ResponseStatus.OK, timeoutMsMax, shard.count() == 1 ? NOTHING : ByteBuffer
                .allocate(2 * Integer.BYTES).putInt(shard.number()).putInt(shard.count()).array());
    }

    /** In the answer to {@link Opcode#CHECK}: the shard that has answered. */
    public Shard shard() {
        final ByteBuffer in = ByteBuffer.wrap(body);
        return body.length == 0 ? Shard.ONLY : new Shard(in.getInt(), in.getInt());
    }

    public static CoordinatorResponse refused(final String reason) {
        return of(ResponseStatus.REFUSED, 0, reason.getBytes(UTF_8));
    }

    public String text() {
        return new String(body, UTF_8);
    }

    /**
     * Writes this response with {@code stateVersion} into {@code reply}, and returns its length.
     */
    public int write(final MutableDirectBuffer reply, final long stateVersion) {
        reply.putBytes(0, body);
        return writeTail(reply, body.length, stateVersion);
    }

    /** Writes the fields that follow a body which ends at {@code at}; returns the total length. */
    @SuppressWarnings("EnumOrdinal")
    public int writeTail(final MutableDirectBuffer reply, final int at, final long stateVersion) {
        reply.putLong(at, number, BIG_ENDIAN);
        reply.putLong(at + 8, stateVersion, BIG_ENDIAN);
        reply.putByte(at + 16, (byte) status.ordinal());
        reply.putInt(at + 17, MAGIC, BIG_ENDIAN);
        return at + TAIL_LENGTH;
    }

    /** Decodes a reply; returns null if it comes from another state machine. */
    public static CoordinatorResponse decode(final byte[] reply) {
        final int at = reply.length - TAIL_LENGTH;
        final ByteBuffer in = ByteBuffer.wrap(reply);
        if (at < 0 || in.getInt(at + 17) != MAGIC) {
            return null;
        }
        return new CoordinatorResponse(STATUSES[in.get(at + 16)], in.getLong(at),
                in.getLong(at + 8), Arrays.copyOf(reply, at));
    }
}
