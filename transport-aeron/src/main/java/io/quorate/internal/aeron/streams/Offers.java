package io.quorate.internal.aeron.streams;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import org.agrona.DirectBuffer;

/**
 * Offers frames to Aeron. An offer that finds its Aeron term full only begins the next term, so it
 * is repeated once, and then succeeds. The methods return the result of Aeron's last offer.
 */
public final class Offers {
    private Offers() {
    }

    /** Offers the first {@code length} bytes of {@code frame}. */
    public static long offer(final ExclusivePublication to, final DirectBuffer frame,
            final int length) {
        final long position = to.offer(frame, 0, length);
        return position == Publication.ADMIN_ACTION ? to.offer(frame, 0, length) : position;
    }

    /** Offers a head and a body as one frame. */
    public static long offer(final ExclusivePublication to, final DirectBuffer head,
            final int headLength, final DirectBuffer body, final int offset, final int length) {
        final long position = to.offer(head, 0, headLength, body, offset, length);
        return position == Publication.ADMIN_ACTION
                ? to.offer(head, 0, headLength, body, offset, length) : position;
    }
}
