package io.quorate.node;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.node.config.Settings;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Why a request was {@link Outcome#OVERLOADED}. This is the body of that answer, in this process
 * and on the wire.
 * <pre>
 *  0         4        8                16               24               32
 *  +---------+--------+----------------+----------------+----------------+
 *  | breaker |   0    |      used      |     asked      |     limit      |
 *  +---------+--------+----------------+----------------+----------------+
 * </pre>
 *
 * @param breaker the breaker that tripped
 * @param used    bytes in use
 * @param asked   bytes that the request would have added
 * @param limit   bytes that may be in use; 0 if the backlog would take too long to execute
 */
public record Overload(Breaker breaker, long used, long asked, long limit) {
    /** Bytes of the body. */
    public static final int LENGTH = 32;
    /**
     * How long the commands that wait may take to execute.
     *
     * @hidden
     */
    public static final int BACKLOG_SECONDS = 2;
    private static final int BREAKER = 0;
    private static final int USED = 8;
    private static final int ASKED = 16;
    private static final int LIMIT = 24;

    /** Encodes the body of an answer that reports a tripped circuit breaker. */
    public static void write(final MutableDirectBuffer target, final Breaker breaker,
            final long used, final long asked, final long limit) {
        target.putInt(BREAKER, breaker.code(), LITTLE_ENDIAN);
        target.putInt(BREAKER + Integer.BYTES, 0, LITTLE_ENDIAN);
        target.putLong(USED, used, LITTLE_ENDIAN);
        target.putLong(ASKED, asked, LITTLE_ENDIAN);
        target.putLong(LIMIT, limit, LITTLE_ENDIAN);
    }

    /** Reads the body of an answer; null if its breaker is unknown. */
    public static Overload read(final DirectBuffer body, final int length) {
        final Breaker breaker = length < LENGTH ? null
                : Breaker.ofCode(body.getInt(BREAKER, LITTLE_ENDIAN));
        return breaker == null ? null
                : new Overload(breaker, body.getLong(USED, LITTLE_ENDIAN),
                        body.getLong(ASKED, LITTLE_ENDIAN), body.getLong(LIMIT, LITTLE_ENDIAN));
    }

    /** Returns a text such as {@code breaker.in-flight: 1000 bytes used, 48 asked, limit 1024}. */
    @Override
    public String toString() {
        if (breaker == Breaker.BACKLOG && limit == 0) {
            return Settings.BREAKER + breaker.label() + ": the commands that wait would take more"
                    + " than " + BACKLOG_SECONDS + " s to execute";
        }
        return Settings.BREAKER + breaker.label() + ": " + used + " bytes used, " + asked
                + " asked, limit " + limit;
    }
}
