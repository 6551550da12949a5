package io.quorate.node;

import io.quorate.internal.frames.SessionEntry;
import io.quorate.session.SessionLimits;
import java.util.List;
import org.agrona.BitUtil;

/**
 * Limits for the requests that a node accepts. Lengths are bytes.
 *
 * @param maxCommandLength the longest command; at least 1
 * @param maxReplyLength   the longest reply of the state machine; at least 0
 * @param ringBytes        size of the ring between submitters and the node's thread; a power of
 *                         two, more than 8 times the longest command, 4096 or more
 * @param sessions         limits for clients' sessions
 * @param stalenessNs      how old, in nanoseconds, the state may be that a bounded read sees; 0 or
 *                         more
 * @param isForwarding     whether a member that does not lead forwards writes to its leader
 * @param admission        limits of the circuit breakers
 * @param held             entries that are not executed until the cluster has agreed to skip them
 * @param oldMaxReply      the longest reply to a command until the cluster is upgraded; 0 to
 *                         {@code maxReplyLength}
 */
public record IngressConfig(int maxCommandLength, int maxReplyLength, int ringBytes,
        SessionLimits sessions, long stalenessNs, boolean isForwarding,
        AdmissionLimits admission, List<Long> held, int oldMaxReply) {
    /**
     * What a request counts for the circuit breakers beside its body, in bytes.
     *
     * @hidden
     */
    public static final int OVERHEAD = 48;
    /**
     * The same for a read.
     *
     * @hidden
     */
    public static final int READ_OVERHEAD = 16;

    private static final int RING_BYTES_MIN = 4096;
    private static final int OWN_REPLY_BYTES = Math.max(MemberStatus.LENGTH,
            Math.max(SessionEntry.OPENED_LENGTH, Overload.LENGTH));
    private static final long STALENESS_NS = 1_000_000_000;

    /** Checks every range; the message of the exception names the value and its range. */
    public IngressConfig {
        if (maxCommandLength < 1) {
            throw new IllegalArgumentException("the maximum command length must be at least 1 byte,"
                    + " not " + maxCommandLength);
        }
        if (maxReplyLength < 0) {
            throw new IllegalArgumentException("the maximum reply length must not be negative: "
                    + maxReplyLength);
        }
        if (!BitUtil.isPowerOfTwo(ringBytes) || ringBytes < RING_BYTES_MIN
                || ringBytes / 8 < maxCommandLength + OVERHEAD) {
            throw new IllegalArgumentException("ringBytes must be a power of two, 4096 or more and"
                    + " more than 8 times the maximum command length (" + maxCommandLength
                    + "), not " + ringBytes);
        }
        if (stalenessNs < 0) {
            throw new IllegalArgumentException("stalenessNs must not be negative: " + stalenessNs);
        }
        if (oldMaxReply < 0 || oldMaxReply > maxReplyLength) {
            throw new IllegalArgumentException("oldMaxReply must be 0 to " + maxReplyLength
                    + ", not " + oldMaxReply);
        }
        held = List.copyOf(held);
    }

    /** Creates limits with default sessions, a staleness of one second, and no circuit breakers. */
    public IngressConfig(final int maxCommandLength, final int maxReplyLength,
            final int ringBytes) {
        this(maxCommandLength, maxReplyLength, ringBytes, SessionLimits.usual(), STALENESS_NS,
                true, AdmissionLimits.off(), List.of(), maxReplyLength);
    }

    /** Creates limits for commands and replies of that length, with the smallest suitable ring. */
    public static IngressConfig of(final int maxCommandLength, final int maxReplyLength) {
        return new IngressConfig(maxCommandLength, maxReplyLength, ringBytesFor(maxCommandLength));
    }

    static int ringBytesFor(final int maxCommandLength) {
        final long needed = 8L * (maxCommandLength + OVERHEAD);
        return Math.toIntExact(Math.max(1 << 20, BitUtil.findNextPositivePowerOfTwo(needed)));
    }

    /** A copy with other limits of sessions. */
    public IngressConfig with(final SessionLimits limits) {
        return new IngressConfig(maxCommandLength, maxReplyLength, ringBytes, limits, stalenessNs,
                isForwarding, admission, held, oldMaxReply);
    }

    /** A copy with another bound for bounded reads, in nanoseconds. */
    public IngressConfig withStaleness(final long boundNs) {
        return new IngressConfig(maxCommandLength, maxReplyLength, ringBytes, sessions, boundNs,
                isForwarding, admission, held, oldMaxReply);
    }

    /**
     * A copy in which a follower forwards writes to the leader, or refuses them if not
     * {@code isOn}.
     */
    public IngressConfig forwarding(final boolean isOn) {
        return new IngressConfig(maxCommandLength, maxReplyLength, ringBytes, sessions,
                stalenessNs, isOn, admission, held, oldMaxReply);
    }

    /** A copy with other circuit breakers. */
    public IngressConfig with(final AdmissionLimits limits) {
        return new IngressConfig(maxCommandLength, maxReplyLength, ringBytes, sessions,
                stalenessNs, isForwarding, limits, held, oldMaxReply);
    }

    /** A copy with these {@code hold-entries}, which wait for the decision to skip them. */
    public IngressConfig holding(final List<Long> entries) {
        return new IngressConfig(maxCommandLength, maxReplyLength, ringBytes, sessions,
                stalenessNs, isForwarding, admission, entries, oldMaxReply);
    }

    /** The longest reply to a command in bytes, before or after the cluster's upgrade. */
    public int maxCommandReply(final boolean isUpgraded) {
        return isUpgraded ? maxReplyLength : oldMaxReply;
    }

    /**
     * Returns the length in bytes of the longest entry payload that a request can produce.
     *
     * @hidden
     */
    public int entryCapacity() {
        return Math.max(maxCommandLength + SessionEntry.HEAD_LENGTH, SessionEntry.OPEN_LENGTH);
    }

    /** Bytes of the longest reply, those of the node itself included. */
    public int replyCapacity() {
        return Math.max(maxReplyLength, OWN_REPLY_BYTES);
    }
}
