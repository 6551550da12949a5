package io.quorate.client;

import io.quorate.internal.frames.CommandRun;
import io.quorate.wire.ClientRequest;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the commands of a session that are due, as many in one message as fit. It never waits for
 * more commands to fill a message.
 */
final class CommandSender {
    private static final int SEQ_BITS = 32;
    private static final long SEQ_MASK = (1L << SEQ_BITS) - 1;
    private static final int ROUND_BITS = 29;
    private static final long ROUND_MASK = (1L << ROUND_BITS) - 1;
    private static final long SESSION = 1L << SEQ_BITS + ROUND_BITS;
    /** A longer command costs more to copy into a run than to send in a message of its own. */
    private static final int JOINED_BYTES_MAX = 4 << 10;

    private final ClientRequest request;
    private final Channel channel;
    private final CommandWindow window;
    private final ClientEffort effort;
    private final int capacity;
    private final UnsafeBuffer run;
    private int builtCount;              // commands in the request that the channel has refused
    private int builtLength;             // bytes of its body

    /** Creates a sender with a request that nobody else writes to. */
    CommandSender(final ClientRequest request, final Channel channel, final CommandWindow window,
            final ClientEffort effort) {
        this.request = request;
        this.channel = channel;
        this.window = window;
        this.effort = effort;
        capacity = channel.runCapacity();
        run = new UnsafeBuffer(BufferUtil.allocateDirectAligned(capacity, Long.BYTES));
    }

    /**
     * The correlation id of a command's request and reply: the low bits of the round and of the
     * command's sequence number.
     * <pre>
     *   63  62             61       60 .. 32   31 .. 0
     *   0 | no command | session |  round   |  seq
     * </pre>
     */
    static long correlation(final long round, final long seq) {
        return (round & ROUND_MASK) << SEQ_BITS | seq & SEQ_MASK;
    }

    /** The correlation id of a request that opens, keeps or closes the session. */
    static long ofSession(final long round) {
        return SESSION | correlation(round, 0);
    }

    static boolean isOfSession(final long correlation) {
        return (correlation & SESSION) != 0;
    }

    /**
     * Recovers the full sequence number from a correlation id. {@code near} must be within 2^31 of
     * that number.
     */
    static long seq(final long correlation, final long near) {
        return near + ((int) correlation - (int) near);
    }

    /**
     * Recovers the full send round from a correlation id. That round must be less than 2^29 before
     * {@code newest}.
     */
    static long round(final long correlation, final long newest) {
        return newest - (newest - (correlation >>> SEQ_BITS) & ROUND_MASK);
    }

    /** Sends what is due until the channel is full; returns how many commands it sent. */
    int send(final int target, final long session, final long nowNs) {
        int sent = 0;
        for (long seq = window.nextDue(); seq != 0; seq = window.nextDue()) {
            final int count =
                    sendFrom(seq, window.batchLimit.bytes(capacity, nowNs), target, session);
            if (count == 0) {
                break;
            }
            for (int i = 0; i < count; i++) {
                effort.sent(window.call(seq + i).wasSent());
                window.sent(nowNs);
            }
            sent += count;
        }
        return sent;
    }

    /**
     * Sends command {@code seq} and those after it that fit {@code room} bytes; returns 0 if the
     * channel accepted none.
     */
    private int sendFrom(final long seq, final int room, final int target, final long session) {
        final int count = countFrom(seq, room);
        final long correlation = correlation(window.round(), seq);
        if (count != builtCount || correlation != request.correlation()
                || session != request.session()) {
            build(seq, count);
        }
        request.correlation(correlation).session(session).seq(seq, window.first());
        final boolean isTaken =
                channel.send(target, request, count > 1 ? run : window.call(seq).body, 0,
                        builtLength);
        builtCount = isTaken ? 0 : count;
        return isTaken ? count : 0;
    }

    /** Returns how many commands from {@code seq} on fit into that many bytes; at least 1. */
    private int countFrom(final long seq, final int room) {
        int count = 0;
        int length = 0;
        while (window.isDue(seq + count) && (count == 0 || (seq + count & SEQ_MASK) != 0)
                && length(seq + count) <= JOINED_BYTES_MAX
                && length + CommandRun.lengthOf(length(seq + count)) <= room) {
            length += CommandRun.lengthOf(length(seq + count));
            count++;
        }
        return Math.max(1, count);
    }

    private int length(final long seq) {
        return window.call(seq).length;
    }

    /**
     * Copies and checksums the request's body. This is done once, however often the channel refuses
     * it.
     */
    private void build(final long seq, final int count) {
        if (count == 1) {
            builtLength = length(seq);
            request.kind(ClientRequest.COMMAND, 0).body(window.call(seq).body, 0, builtLength);
            return;
        }
        builtLength = 0;
        for (int i = 0; i < count; i++) {
            builtLength = CommandRun.write(run, builtLength, window.call(seq + i).body, 0,
                    length(seq + i));
        }
        request.kind(ClientRequest.COMMANDS, 0).body(run, 0, builtLength);
    }
}
