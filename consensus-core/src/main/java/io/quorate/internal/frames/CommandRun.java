package io.quorate.internal.frames;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Several commands in one request or one log entry frame. In a {@code ClientRequest.COMMANDS} they
 * all belong to one session, and sequence number and correlation rise by one with each. So do the
 * indexes and sequence numbers in an {@code EntryFrame}.
 * <pre>
 *  0        4                           8 x n
 *  +--------+---------------------------+--------+------------ ...
 *  | length | command ... and padding   | length | command
 *  +--------+---------------------------+--------+------------ ...
 * </pre>
 */
public final class CommandRun {
    /** The length of the header before each command, in bytes. */
    public static final int HEAD_LENGTH = 4;
    private static final int ALIGNMENT = 8;

    private CommandRun() {
    }

    /** The length that a command takes, with header and padding. */
    public static int lengthOf(final int commandLength) {
        return BitUtil.align(HEAD_LENGTH + commandLength, ALIGNMENT);
    }

    /**
     * Writes a command where {@link #lengthOf} bytes are free; returns where the next one starts.
     */
    public static int write(final MutableDirectBuffer run, final int at,
            final DirectBuffer command, final int offset, final int length) {
        final int next = at + lengthOf(length);
        run.putLong(next - ALIGNMENT, 0L);               // padding; the command may overwrite it
        run.putInt(at, length, LITTLE_ENDIAN);
        run.putBytes(at + HEAD_LENGTH, command, offset, length);
        return next;
    }

    /** Whether the bytes are one or more complete commands. Call this before reading them. */
    public static boolean isWhole(final DirectBuffer run, final int from, final int length) {
        int left = length;
        while (left >= HEAD_LENGTH) {
            final int command = run.getInt(from + length - left, LITTLE_ENDIAN);
            if (command < 0 || command > left - HEAD_LENGTH) {
                return false;
            }
            left -= lengthOf(command);
        }
        return left == 0 && length > 0;
    }

    /** The length of the command at {@code at}. */
    public static int commandLength(final DirectBuffer run, final int at) {
        return run.getInt(at, LITTLE_ENDIAN);
    }

    /** Where the bytes of the command at {@code at} start. */
    public static int commandOffset(final int at) {
        return at + HEAD_LENGTH;
    }

    /** Where the next command starts. */
    public static int next(final DirectBuffer run, final int at) {
        return at + lengthOf(commandLength(run, at));
    }
}
